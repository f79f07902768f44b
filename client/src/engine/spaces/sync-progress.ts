/** Reports how far the leader tab's replica is in sync with its connected relays and peers. */
import type { ReplicaId } from "@skein/shared/id/id.ts";
import type { Replica } from "@skein/shared/replica.ts";
import type { Listed } from "@skein/shared/sync/comparison.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import type { SpaceCore } from "../core/space-core.ts";

export class SyncProgress {
  readonly #core: SpaceCore;
  readonly #replica: Replica;
  /** The devices of which a relay has listed registers that were not here yet. */
  readonly #announced = new Set<ReplicaId>();

  constructor(core: SpaceCore, replica: Replica) {
    this.#core = core;
    this.#replica = replica;
  }

  get hasRelay(): boolean {
    return [...this.#replica.exchange.sessions].some(({ withRelay }) => withRelay);
  }

  /** Whether a relay or peer is connected and syncing. */
  get isMet(): boolean {
    return [...this.#replica.exchange.sessions].some((session) => session.isFollowing);
  }

  /** Whether some connected relay or peer has the same entries as this device. */
  get isLevel(): boolean {
    return [...this.#replica.exchange.sessions].some((session) => session.equal);
  }

  /** A relay holds the same entries, and they are applied here. */
  get equalsRelay(): boolean {
    const sessions = [...this.#replica.exchange.sessions];
    return (
      sessions.some((each) => each.withRelay && each.equal) &&
      this.backlog().missing === 0 &&
      !this.isIdentifyingAuthors
    );
  }

  /** A new log has no known author until its first entries are verified. */
  get isIdentifyingAuthors(): boolean {
    return !this.#replica.isAtRest && this.backlog().unknownDevices > 0;
  }

  onListed({ withRelay }: Session, listed: Listed): void {
    if (!withRelay || listed.kind !== "versions") return;
    for (const { replica, name } of listed.rows)
      if (!this.#replica.exchange.holdings.register(replica, name)) this.#announced.add(replica);
  }

  /**
   * Whether a device's member may be unknown. Equal logs do not rule that out, because a read-only
   * member joins in a register.
   */
  get hasStrangers(): boolean {
    return (
      this.backlog().unknownDevices > 0 ||
      [...this.#replica.exchange.sessions].some(
        (session) => session.withRelay && !session.hasComparedRegisters,
      ) ||
      [...this.#announced].some((replica) => this.#core.memberOf(replica) === undefined)
    );
  }

  /** Marks own entries as sent once a durable relay or peer has them. False if none is connected. */
  markSent(): boolean {
    const core = this.#core;
    const durable = [...this.#replica.exchange.sessions].filter(
      (session) => session.keeps && session.isFollowing,
    );
    const storedTo = Math.max(0, ...durable.map((session) => session.storedTo(core.log)));
    core.learnScope(this.#replica.scopeFacts, storedTo);
    if (durable.length > 0) core.ownLog.sentUpTo({ sentTo: storedTo, storedTo });
    return durable.length > 0;
  }

  /**
   * Counts entries that are stored but not applied. `missing` includes those encrypted with keys
   * that this device lacks. `unknownDevices` counts logs whose author is unknown. Entries that are
   * void because their author was removed are in neither.
   */
  backlog(): {
    readonly missing: number;
    /**
     * The missing entries that will be applied shortly, without waiting for more keys or entries.
     */
    readonly coming: number;
    readonly unknownDevices: number;
  } {
    const core = this.#core;
    const { vector } = this.#replica.applied;
    let [missing, coming, unknownDevices] = [0, 0, 0];
    for (const { replica, to } of this.#replica.exchange.holdings.logs.values()) {
      const behind = to - (vector.get(replica) ?? 0);
      if (behind === 0) continue;
      if (core.memberOf(replica) === undefined) unknownDevices++;
      else if (this.#replica.unknownEpochs.has(replica)) missing += behind;
      else if (!this.#replica.applier.isHeldBack(replica)) {
        missing += behind;
        if (!this.#replica.applier.waitsForOthers(replica)) coming += behind;
      }
    }
    return { missing, coming, unknownDevices };
  }
}
