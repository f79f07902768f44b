/** Tracks forks and gaps in a space's logs for the sync status. */
import type { ReplicaId } from "@skein/shared/id/id.ts";
import type { Replica } from "@skein/shared/replica.ts";
import { ForkWatch } from "./leader-forks.ts";
import { HoleWatch } from "./leader-holes.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { SpaceStatus } from "../core/status.ts";
import type { LeaderService } from "../core/leader-service.ts";

export class LogDamage implements LeaderService {
  readonly #forks = new ForkWatch();
  readonly #holes = new HoleWatch();
  readonly #core: SpaceCore;
  readonly #replica: Replica;
  readonly #onChanged: () => void;
  #checkedAtMs = Number.NEGATIVE_INFINITY;
  /** The first sequence number of this device's log when a snapshot was last refused. */
  #refusedFrom: number | undefined;
  #wasStranded = false;

  constructor(core: SpaceCore, replica: Replica, onChanged: () => void) {
    this.#core = core;
    this.#replica = replica;
    this.#onChanged = onChanged;
  }

  get facts(): Pick<SpaceStatus, "forks" | "holes"> {
    const { exchange, applied } = this.#replica;
    const logs = exchange.holdings.logs.values();
    const forks = this.#forks.facts(logs, (log) => exchange.isForked(log), this.#now);
    const { replica } = this.#core;
    this.#wasStranded = this.#isStranded();
    return {
      forks: this.#wasStranded
        ? [
            ...forks.filter((fork) => fork.replica !== replica),
            { replica, healed: false, isStranded: true },
          ]
        : forks,
      holes: this.#holes.facts(exchange.holes, applied.vector),
    };
  }

  /**
   * Whether this device's unsent entries are stuck: the relay has pruned the position of the first,
   * and they cannot be rewritten on top of a snapshot.
   */
  #isStranded(): boolean {
    const { exchange, ownLog } = this.#replica;
    const head = exchange.holdings.head(ownLog);
    const relays = [...exchange.sessions].filter((each) => each.withRelay && each.isFollowing);
    if (head === undefined || relays.length === 0) return this.#wasStranded;
    if (head.from !== this.#refusedFrom) return false;
    return relays.every((relay) => {
      const prunedTo = relay.holdsFrom(ownLog) - 1;
      if (prunedTo > head.to) return true;
      const sentTo = Math.max(this.#core.sent.get().sentTo, head.from - 1);
      return relay.isForked(ownLog) && prunedTo > sentTo;
    });
  }

  /** A snapshot was not installed because it would have replaced unsent entries. */
  sawSnapshotRefused(): void {
    this.#refusedFrom = this.#replica.exchange.holdings.head(this.#replica.ownLog)?.from;
    this.sawFork(this.#core.replica);
  }

  sawFork(log: ReplicaId): void {
    this.#forks.saw(this.#core.signerOf(log), this.#now);
    this.#onChanged();
  }

  sawHoles(log: ReplicaId): void {
    this.#holes.saw(log, this.#replica.exchange.holes.has(log), this.#now);
    this.#onChanged();
  }

  wakeAtMs(): number {
    return Math.min(this.#holes.wakeAtMs(), this.#forks.wakeAtMs(this.#checkedAtMs));
  }

  tick(): void {
    const now = this.#now;
    if (this.#holes.tick(now)) this.#onChanged();
    const isForkDue = this.#forks.wakeAtMs(this.#checkedAtMs) <= now;
    this.#checkedAtMs = now;
    if (isForkDue) this.#onChanged();
  }

  get #now(): number {
    return this.#core.device.env.clock.now();
  }
}
