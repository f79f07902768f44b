/** In the leader tab, reconciles this device's log with what relays and peers hold of it. */
import { type AlreadySentRange, readAlreadySentRange } from "@skein/shared/device/unsent-marker.ts";
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import type { Replica } from "@skein/shared/replica.ts";
import type { Listed } from "@skein/shared/sync/comparison.ts";
import type { Effects } from "@skein/shared/sync/effects.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import type { LeaderFeature } from "../../engine/core/leader-feature.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { Handing } from "./handing.ts";

interface LeaderOutboxOptions {
  readonly core: SpaceCore;
  readonly replica: Replica;
  readonly handing: Handing;
  readonly effects: Effects;
  readonly onRestored: (entries: readonly ReadyEntry[]) => void;
}

export class LeaderOutbox implements LeaderFeature {
  readonly #options: LeaderOutboxOptions;

  constructor(options: LeaderOutboxOptions) {
    this.#options = options;
  }

  beforeLending(): Promise<void> | undefined {
    return this.#options.handing.begin();
  }

  whileDisconnected(): void {
    this.#options.handing.look();
  }

  /** Requests entries that were cancelled here but had already been sent: see erasure.ts. */
  onListed(session: Session, listed: Listed): void {
    const { replica, handing, effects } = this.#options;
    const hasAll = listed.kind === "equal" ? listed.what === "heads" : listed.kind === "heads";
    if (!hasAll || !session.isFollowing) return;
    const compared = (doubt: AlreadySentRange | undefined): void => {
      if (doubt === undefined || !session.mayLend(doubt.log, doubt.to)) return;
      replica.exchange.askAgain(session, doubt.log, doubt.from, doubt.to);
    };
    // After a storage error, the next comparison tries again.
    effects.start(handing.compared(), compared, () => {});
  }

  /** Restores those entries once they arrive. After a failure, the next comparison tries again. */
  onHoles(): void {
    this.#restore().catch(() => {});
  }

  async #restore(): Promise<void> {
    const { core, onRestored } = this.#options;
    const doubt = await readAlreadySentRange(core.device.kv, core.tag);
    if (doubt === undefined) return;
    const { restoreCancelledEntries } = await import("./restore-cancelled.ts");
    const entries = await restoreCancelledEntries(core, doubt);
    if (entries.length > 0) onRestored(entries);
  }
}
