/**
 * Keeps members' roles the same on devices that still run app version 0.2.0. That version obeys any
 * owner, whereas this one ranks a primary owner above the others. When a removal or role change is
 * invalid here, for example because it raced a promotion, the primary owner's device writes the
 * member's role again.
 */
import type { MemberId } from "@skein/shared/id/id.ts";
import { addWorkSource, namesWhere } from "../core/pending-work.ts";
import type { EngineCore } from "../core/engine-core.ts";
import { setRole } from "./member-changes.ts";
import type { Timer } from "../../platform/scheduler.ts";
import { schedulerOf } from "../core/engine-device.ts";

const delayMs = 1_000;

export class LeaderRanks {
  readonly #core: EngineCore;
  readonly #isInSync: () => boolean;
  readonly #undo: readonly (() => void)[];
  readonly #timer: Timer;

  /** @param isInSync a device that is behind could restate a role that has changed since. */
  constructor(core: EngineCore, isInSync: () => boolean) {
    this.#core = core;
    this.#isInSync = isInSync;
    this.#timer = schedulerOf(core.device).timer();
    this.#undo = [
      core.membership.subscribe(() => this.#schedule()),
      addWorkSource(core.device, () => ({
        pending: namesWhere({ "restating a role": this.#due() !== undefined && isInSync() }),
      })),
    ];
    this.#schedule();
  }

  close(): void {
    this.#timer.cancel();
    for (const undo of this.#undo) undo();
  }

  #due(): MemberId | undefined {
    const { membership, me, hasLeft } = this.#core;
    const { ranks } = membership.get();
    return ranks?.primary === me && !hasLeft ? ranks.overruled[0] : undefined;
  }

  #schedule(): void {
    if (this.#timer.isSet || this.#due() === undefined) return;
    this.#timer.start(delayMs, () => {
      const id = this.#due();
      const member = id && this.#core.membership.get().members.get(id);
      if (member === undefined || !this.#isInSync()) return this.#schedule();
      // The log reports write errors, and the next membership change tries again.
      setRole(this.#core, member.id, member.role).catch(() => {});
    });
  }
}
