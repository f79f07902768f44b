/**
 * Writes a `seen` operation when this device has applied more of a removed member's entries than
 * the remover had. Otherwise it would show entries forever that others never see (docs/protocol.md
 * section 4.2). All devices learn of a removal at once and one such operation is enough, so each
 * waits a random time, during which another may write it.
 */
import { isRevokedLog } from "@skein/shared/space/membership-revocation.ts";
import { unsaidSight } from "@skein/shared/space/membership-sight.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { Timer } from "../../platform/scheduler.ts";

const waitMsMin = 500;
const waitMsForEachDevice = 50;

export class SeenEntriesReporter {
  readonly #core: SpaceCore;
  readonly #unsubscribers: readonly (() => void)[];
  readonly #waiting: Timer;

  constructor(core: SpaceCore) {
    this.#core = core;
    this.#waiting = core.device.scheduler.timer("confirming a removal");
    const check = () => this.#schedule();
    this.#unsubscribers = [core.membership.subscribe(check), core.vector.subscribe(check)];
    check();
  }

  close(): void {
    this.#waiting.cancel();
    for (const undo of this.#unsubscribers) undo();
  }

  #schedule(): void {
    if (this.#waiting.isSet || this.#unreported().length === 0) return;
    const devices = this.#core.membership.get().memberByReplica.size;
    const spread = 1 + this.#core.device.env.random.fraction();
    this.#waiting.start(spread * (waitMsMin + waitMsForEachDevice * devices), () => this.#report());
  }

  #report(): void {
    const logs = this.#unreported();
    if (logs.length === 0) return;
    // The log reports its own write failures.
    this.#core.appendMembership({ kind: "seen", logs }).catch(() => {});
  }

  /**
   * The applied positions that no operation covers yet. Empty for a revoked device, or a member who
   * may not write, whose claim would be ignored.
   */
  #unreported() {
    const membership = this.#core.membership.get();
    const me = membership.members.get(this.#core.me);
    const mayWrite = me !== undefined && me.role !== "reader" && !me.hasLeft;
    const isRevoked = isRevokedLog(membership, this.#core.replica);
    return mayWrite && !isRevoked ? unsaidSight(membership, this.#core.vector.get()) : [];
  }
}
