/** How far the leading tab's replica is in sync with those it is connected to. */
import type { Replica } from "@skein/shared/replica.ts";
import type { SpaceCore } from "../core/space-core.ts";

export class SyncProgress {
  readonly #core: SpaceCore;
  readonly #replica: Replica;

  constructor(core: SpaceCore, replica: Replica) {
    this.#core = core;
    this.#replica = replica;
  }

  get hasRelay(): boolean {
    return [...this.#replica.exchange.sessions].some(({ withRelay }) => withRelay);
  }

  /** Somebody is there to fetch from. */
  get isMet(): boolean {
    return [...this.#replica.exchange.sessions].some((session) => session.isFollowing);
  }

  /** Somebody who is there holds what we hold. */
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

  /**
   * Entries that are held and not applied: on their way, some of them under keys that this device lacks, or of an
   * author nobody knows. Those that do not count, since somebody was removed, are neither.
   */
  backlog(): {
    readonly missing: number;
    /** Those of the missing that are applied in a moment, if no more keys and entries come. */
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
      else if (!this.#replica.isHeldBack(replica)) {
        missing += behind;
        if (!this.#replica.waitsForOthers(replica)) coming += behind;
      }
    }
    return { missing, coming, unknownDevices };
  }
}
