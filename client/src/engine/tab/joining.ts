/**
 * Joins existing spaces, by an invite or from the list of spaces and keys that the user's devices
 * share in their personal settings.
 */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { InvitePreview, InviteRefusal } from "../api/invites.ts";
import type { Engine } from "../engine.ts";
import type { FoundInvite } from "../invites/invites.ts";

export class Joining {
  readonly #engine: Engine;

  constructor(engine: Engine) {
    this.#engine = engine;
  }

  async readInvite(link: string): Promise<InvitePreview | InviteRefusal> {
    const found = await this.#find(link);
    return "preview" in found ? found.preview : found;
  }

  async join(link: string): Promise<SpaceTag | InviteRefusal> {
    // This throws without an identity, so it comes before the invite is used up.
    const identity = this.#engine.account.current;
    const { acceptInvite } = await import("../invites/invites.ts");
    const found = await this.#find(link);
    const { device, held } = this.#engine;
    return "preview" in found ? acceptInvite(device, held, identity, found) : found;
  }

  /** Sends a join request, for a link that needs approval. An owner answers when next online. */
  async ask(link: string): Promise<"asked" | InviteRefusal> {
    const { ask } = await import("../invites/asked.ts");
    const found = await this.#find(link);
    if (!("preview" in found)) return found;
    return ask(this.#engine.device, this.#engine.held.personalSpace()[1], found);
  }

  /** Cancels a pending join request, or deletes a finished one. */
  async forgetAsked(id: string): Promise<void> {
    await this.#engine.held.personalSpace()[1].set(id, "");
  }

  /** Undoes `putAway`. False if the user has left the space on another device. */
  async bringBack(tag: SpaceTag): Promise<boolean> {
    const { listedIn, recordOf } = await import("../devices/space-list.ts");
    const space = listedIn(this.#engine.held.personalSpace()[1], tag);
    if (space === "unknown" || space?.state !== "in") return false;
    await this.#engine.held.entry.enterOwn(tag, recordOf(this.#engine.device, space));
    return true;
  }

  async #find(link: string): Promise<FoundInvite | InviteRefusal> {
    const { findInvite } = await import("../invites/invites.ts");
    const cores = this.#engine.held.all.get().map(({ core }) => core);
    return findInvite(this.#engine.device, cores, link);
  }
}
