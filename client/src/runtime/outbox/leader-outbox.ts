/** In the leader tab, reconciles this device's log with what relays and peers hold of it. */
import { type AlreadySentRange, readAlreadySentRange } from "@skein/shared/device/unsent-marker.ts";
import type { Listed } from "@skein/shared/sync/comparison.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import type { LeaderFeature } from "../../engine/core/leader-feature.ts";
import type { Handing } from "./handing.ts";
import { restoreCancelledEntries } from "./restore-cancelled.ts";
import type { LedSpace } from "../../engine/leader/led-space.ts";

export class LeaderOutbox implements LeaderFeature {
  readonly #space: LedSpace;
  readonly #handing: Handing;

  constructor(space: LedSpace, handing: Handing) {
    this.#space = space;
    this.#handing = handing;
  }

  beforeLending(): Promise<void> | undefined {
    return this.#handing.begin();
  }

  whileDisconnected(isConnecting: boolean): void {
    this.#handing.look(isConnecting);
  }

  /** Requests entries that were cancelled here but had already been sent: see erasure.ts. */
  onListed(session: Session, listed: Listed): void {
    const { replica, effects } = this.#space.services;
    const hasAll = listed.kind === "equal" ? listed.what === "heads" : listed.kind === "heads";
    if (!hasAll || !session.isFollowing) return;
    const compared = (doubt: AlreadySentRange | undefined): void => {
      if (doubt === undefined || !session.mayLend(doubt.log, doubt.to)) return;
      replica.exchange.askAgain(session, doubt.log, doubt.from, doubt.to);
    };
    // After a storage error, the next comparison tries again.
    effects.start(this.#handing.compared(), compared, () => {});
  }

  /** Restores those entries once they arrive. After a failure, the next comparison tries again. */
  onHoles(): void {
    this.#restore().catch(() => {});
  }

  async #restore(): Promise<void> {
    const { core } = this.#space;
    const doubt = await readAlreadySentRange(core.device.kv, core.tag);
    if (doubt === undefined) return;
    const entries = await restoreCancelledEntries(core, doubt);
    if (entries.length > 0) this.#space.announce(entries);
  }
}
