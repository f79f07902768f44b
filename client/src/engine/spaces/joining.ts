/**
 * Joins existing spaces, by an invite or from the list of spaces and keys that the user's devices
 * share in their personal settings.
 */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { InvitePreview, InviteRefusal } from "../api/invites.ts";
import type { Device } from "../core/device.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { type EngineDirectory, personalSpace } from "../core/space-directory.ts";
import type { Account } from "../devices/account.ts";

export class Joining {
  readonly #device: Device;
  readonly #held: EngineDirectory;
  readonly #account: Account;

  constructor(device: Device, held: EngineDirectory, account: Account) {
    this.#device = device;
    this.#held = held;
    this.#account = account;
  }

  async readInvite(link: string): Promise<InvitePreview | InviteRefusal> {
    const { findInvite } = await import("../invites/invites.ts");
    const found = await findInvite(this.#device, this.#sharedCores, link);
    return "preview" in found ? found.preview : found;
  }

  async join(link: string): Promise<SpaceTag | InviteRefusal> {
    // This throws without an identity, so it comes before the invite is used up.
    const identity = this.#account.current;
    const { findInvite, acceptInvite } = await import("../invites/invites.ts");
    const found = await findInvite(this.#device, this.#sharedCores, link);
    return "preview" in found ? acceptInvite(this.#device, this.#held, identity, found) : found;
  }

  /** Sends a join request, for a link that needs approval. An owner answers when next online. */
  async ask(link: string): Promise<"asked" | InviteRefusal> {
    const { findInvite } = await import("../invites/invites.ts");
    const { ask } = await import("../invites/asked.ts");
    const found = await findInvite(this.#device, this.#sharedCores, link);
    if (!("preview" in found)) return found;
    return ask(this.#device, personalSpace(this.#held)[1], found);
  }

  /** Cancels a pending join request, or deletes a finished one. */
  async forgetAsked(id: string): Promise<void> {
    await personalSpace(this.#held)[1].set(id, "");
  }

  /** Undoes `putAway`. False if the user has left the space on another device. */
  async bringBack(tag: SpaceTag): Promise<boolean> {
    const { listedIn, recordOf } = await import("../devices/space-list.ts");
    const space = listedIn(personalSpace(this.#held)[1], tag);
    if (space === "unknown" || space?.state !== "in") return false;
    await this.#held.enterOwn(tag, recordOf(this.#device, space));
    return true;
  }

  get #sharedCores(): SpaceCore[] {
    return this.#held.all.get().map(({ core }) => core);
  }
}
