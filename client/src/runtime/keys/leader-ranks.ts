/**
 * Version 0.2.0 knows no ranks and obeys any owner. When a ruling is void here, for example a removal
 * that raced a promotion, the primary owner states the member's role again so that both versions agree.
 */
import type { MemberId } from "@skein/shared/id/id.ts";
import { addWorkSource, namesWhere } from "../core/pending-work.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { setRole } from "./member-changes.ts";

const delayMs = 1_000;

export class LeaderRanks {
  readonly #core: SpaceCore;
  readonly #isInSync: () => boolean;
  readonly #undo: readonly (() => void)[];
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** @param isInSync a device that is behind could restate a role that has changed since. */
  constructor(core: SpaceCore, isInSync: () => boolean) {
    this.#core = core;
    this.#isInSync = isInSync;
    this.#undo = [
      core.membership.subscribe(() => this.#schedule()),
      addWorkSource(core.device, () => ({
        pending: namesWhere({ "restating a role": this.#due() !== undefined && isInSync() }),
      })),
    ];
    this.#schedule();
  }

  close(): void {
    clearTimeout(this.#timer);
    for (const undo of this.#undo) undo();
  }

  #due(): MemberId | undefined {
    const { membership, me, hasLeft } = this.#core;
    const { ranks } = membership.get();
    return ranks?.primary === me && !hasLeft ? ranks.overruled[0] : undefined;
  }

  #schedule(): void {
    if (this.#timer !== undefined || this.#due() === undefined) return;
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      const id = this.#due();
      const member = id && this.#core.membership.get().members.get(id);
      if (member === undefined || !this.#isInSync()) return this.#schedule();
      // The log reports write errors, and the next membership change tries again.
      setRole(this.#core, member.id, member.role).catch(() => {});
    }, delayMs);
  }
}
