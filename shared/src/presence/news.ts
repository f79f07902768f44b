/**
 * What is new of others, as far as others may not know it yet: passed on to a few at once, and mentioned in
 * as many probes as it takes until hardly anybody is left who has not heard, which grows with the logarithm
 * of how many are here.
 */
import { type Mention, mentionBytesMax } from "../gossip/gossip.ts";
import { type Rumour, rumourBytesMax } from "../gossip/rumour.ts";
import type { ReplicaId } from "../id/id.ts";
import type { Presence } from "./presence.ts";

/** Mentions and rumours of one message; more has to wait for the next. */
const newsBytesMax = 1_400;

export class News {
  readonly #presence: Presence;
  /** In how many more probes each is mentioned. */
  readonly #left = new Map<ReplicaId, number>();
  readonly #toPass = new Set<ReplicaId>();

  constructor(presence: Presence) {
    this.#presence = presence;
  }

  get isNone(): boolean {
    return this.#left.size === 0;
  }

  /** Whether some of it is still to be passed on. */
  get isUrgent(): boolean {
    return this.#toPass.size > 0;
  }

  /** @param isUrgent others have not been told by whoever said it. */
  add(replica: ReplicaId, isUrgent: boolean): void {
    this.#left.delete(replica);
    this.#left.set(replica, this.#probes);
    if (isUrgent) this.#toPass.add(replica);
  }

  /** For one probe, newest first. */
  mentions(now: number): Mention[] {
    const mentions: Mention[] = [];
    for (const [replica, left] of [...this.#left].sort(([, a], [, b]) => b - a)) {
      if (mentions.length < newsBytesMax / mentionBytesMax) {
        mentions.push(this.#presence.mentionOf(replica, now));
      }
      // Also what had no room: what is old by then is found by comparing.
      if (left > 1) this.#left.set(replica, left - 1);
      else this.#left.delete(replica);
    }
    return mentions;
  }

  stopMentioning(): void {
    this.#left.clear();
  }

  /** All of it. */
  *all(): Iterable<readonly [replica: ReplicaId, isYoung: boolean]> {
    for (const [replica, left] of this.#left) yield [replica, left > this.#probes / 2];
  }

  /** What fits one message of what is to be passed on. */
  take(now: number): {
    readonly rumours: readonly Rumour[];
    readonly mentions: readonly Mention[];
  } {
    const rumours: Rumour[] = [];
    const mentions: Mention[] = [];
    let bytes = 0;
    for (const replica of this.#toPass) {
      if (bytes > newsBytesMax - rumourBytesMax) break;
      this.#toPass.delete(replica);
      const rumour = this.#presence.rumourOf(replica);
      if (rumour === undefined) continue;
      const isSilent = this.#presence.isSilent(replica);
      if (isSilent) mentions.push(this.#presence.mentionOf(replica, now));
      else rumours.push(rumour);
      bytes += isSilent ? mentionBytesMax : rumourBytesMax;
    }
    return { rumours, mentions };
  }

  get #probes(): number {
    return Math.max(6, Math.ceil(Math.log2(this.#presence.hereCount + 1)));
  }
}
