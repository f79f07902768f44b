/**
 * Queues the presence changes that peers may not have yet. Each change is forwarded to a few peers
 * immediately, and then mentioned in O(log n) probes, which reaches nearly all of n replicas.
 */
import { type Mention, mentionBytesMax } from "../gossip/gossip.ts";
import { type PresenceUpdate, presenceUpdateBytesMax } from "../gossip/presence-update.ts";
import type { ReplicaId } from "../id/id.ts";
import type { Presence } from "./presence.ts";

/** The size limit for the changes in one message. The rest waits for the next. */
const newsBytesMax = 1_400;

export class News {
  readonly #presence: Presence;
  /** For each replica, the number of further probes that will mention it. */
  readonly #left = new Map<ReplicaId, number>();
  readonly #toForward = new Set<ReplicaId>();

  constructor(presence: Presence) {
    this.#presence = presence;
  }

  get isNone(): boolean {
    return this.#left.size === 0;
  }

  get isUrgent(): boolean {
    return this.#toForward.size > 0;
  }

  /** @param isUrgent whether to forward the change, because its sender did not broadcast it. */
  add(replica: ReplicaId, isUrgent: boolean): void {
    this.#left.delete(replica);
    this.#left.set(replica, this.#probes);
    if (isUrgent) this.#toForward.add(replica);
  }

  /** The changes for one probe, newest first, as version numbers without content ("mentions"). */
  mentions(now: number): Mention[] {
    const mentions: Mention[] = [];
    for (const [replica, left] of [...this.#left].sort(([, a], [, b]) => b - a)) {
      if (mentions.length < newsBytesMax / mentionBytesMax) {
        mentions.push(this.#presence.mentionOf(replica, now));
      }
      // Changes that did not fit also count down. Comparison finds any that expire unsent.
      if (left > 1) this.#left.set(replica, left - 1);
      else this.#left.delete(replica);
    }
    return mentions;
  }

  stopMentioning(): void {
    this.#left.clear();
  }

  /** Yields every queued change, and whether it is recent. */
  *all(): Iterable<readonly [replica: ReplicaId, isYoung: boolean]> {
    for (const [replica, left] of this.#left) yield [replica, left > this.#probes / 2];
  }

  /** Dequeues as many changes to forward as fit in one message. */
  take(now: number): {
    readonly presenceUpdates: readonly PresenceUpdate[];
    readonly mentions: readonly Mention[];
  } {
    const presenceUpdates: PresenceUpdate[] = [];
    const mentions: Mention[] = [];
    let bytes = 0;
    for (const replica of this.#toForward) {
      if (bytes > newsBytesMax - presenceUpdateBytesMax) break;
      this.#toForward.delete(replica);
      const presenceUpdate = this.#presence.presenceUpdateOf(replica);
      if (presenceUpdate === undefined) continue;
      const isSilent = this.#presence.isSilent(replica);
      if (isSilent) mentions.push(this.#presence.mentionOf(replica, now));
      else presenceUpdates.push(presenceUpdate);
      bytes += isSilent ? mentionBytesMax : presenceUpdateBytesMax;
    }
    return { presenceUpdates, mentions };
  }

  get #probes(): number {
    return Math.max(6, Math.ceil(Math.log2(this.#presence.hereCount + 1)));
  }
}
