/**
 * Builds the reply to a peer's gossip message. It contains the signed presence updates (presence updates)
 * that the peer lacks, and version numbers (mentions) where it is unclear which side is newer (van
 * Renesse et al., LADIS 2008; see gossip/gossip.ts). The size is limited, and the presence updates that are
 * most outdated on the peer come first.
 */
import {
  bucketOf,
  type Gossip,
  joinedPrint,
  type Mention,
  mentionBytesMax,
} from "../gossip/gossip.ts";
import { type PresenceUpdate, presenceUpdateBytesMax } from "../gossip/presence-update.ts";
import type { Random } from "../env.ts";
import type { ReplicaId } from "../id/id.ts";
import { ephemeralPlainBytesMax } from "../sync/encrypted-ephemeral.ts";
import type { News } from "./news.ts";
import { type Presence, presenceTimes } from "./presence.ts";

const bytesMax = 4_096;
/** The size limit for a peer that knows few replicas, close to the maximum message size. */
const newcomerBytesMax = 12_000;
/** The maximum message size, less some room for fingerprints and counts. */
const wholeBytesMax = ephemeralPlainBytesMax - 400;
/** The limit on mentions. A bucket (a range of replica ids) is always mentioned in full. */
const mentionsMax = 200;

/** Whether many of the peer's buckets are empty, which gives a fingerprint of 0. */
export const knowsFew = (prints: readonly number[]): boolean =>
  prints.filter((print) => print === 0).length > prints.length / 4;

/** Whether the peer knows only itself, because it has just connected. */
export const knowsNobody = (prints: readonly number[]): boolean =>
  prints.length > 1 && prints.filter((print) => print !== 0).length <= 1;

export class Reply {
  readonly #presence: Presence;
  readonly #self: ReplicaId;
  /** The replicas whose presence updates the peer lacks, and how many versions it is behind. */
  readonly #lacking = new Map<ReplicaId, number>();
  readonly #mentioned = new Set<ReplicaId>();
  #whole: readonly number[] = [];
  #bytesMax = bytesMax;

  constructor(presence: Presence, self: ReplicaId) {
    this.#presence = presence;
    this.#self = self;
  }

  mention(replica: ReplicaId): void {
    this.#mentioned.add(replica);
  }

  /** Queues a replica's presence update. `known` is the peer's version, if it has one. */
  tell(replica: ReplicaId, known?: Mention): void {
    const presenceUpdate = this.#presence.presenceUpdateOf(replica);
    const isClose = known !== undefined && known.incarnation === presenceUpdate?.incarnation;
    const lead = isClose ? presenceUpdate.version - known.version : Number.POSITIVE_INFINITY;
    this.#lacking.set(replica, lead);
  }

  /** Queues the presence updates that the peer omitted from the buckets that it listed in full. */
  complete(whole: readonly number[], mentioned: ReadonlySet<ReplicaId>): void {
    if (whole.length === 0) return;
    for (const replica of this.#here()) {
      if (!mentioned.has(replica) && whole.includes(bucketOf(replica))) this.tell(replica);
    }
  }

  /** Raises the size limit for a peer that has just connected. */
  welcome(): void {
    this.#bytesMax = newcomerBytesMax;
  }

  /**
   * Compares some of the buckets whose fingerprints differ. If the peer's bucket is empty, sends
   * the presence updates directly. Otherwise mentions every present replica in it.
   */
  compare(theirs: readonly number[], random: Random): void {
    const mine = this.#presence.prints;
    if (theirs.length !== mine.length) return;
    const differing = mine.flatMap((print, bucket) => (print === theirs[bucket] ? [] : [bucket]));
    // Start at a random bucket, so that a peer learns something different from each device.
    const start = Math.floor(random.fraction() * differing.length);
    const known = Map.groupBy(this.#here(), bucketOf);
    const whole: number[] = [];
    let bytes = 0;
    for (const bucket of [...differing.slice(start), ...differing.slice(0, start)]) {
      if (bytes > this.#bytesMax) break;
      const here = known.get(bucket) ?? [];
      const isNew = theirs[bucket] === 0;
      bytes += here.length * (isNew ? presenceUpdateBytesMax : mentionBytesMax);
      for (const replica of here) {
        if (isNew) this.tell(replica);
        else this.mention(replica);
      }
      if (!isNew) whole.push(bucket);
    }
    this.#whole = whole;
  }

  /** Adds the last-seen times of absent replicas, which a new peer cannot know. */
  recall(now: number): void {
    for (const replica of this.#presence.gone(now - presenceTimes.seenMs)) this.mention(replica);
  }

  /**
   * Adds changes that the peer did not mention. It must lack the recent ones, so they are sent in
   * full. Older ones are only mentioned.
   */
  addNews(news: News, mentioned: ReadonlySet<ReplicaId>): void {
    for (const [replica, isYoung] of news.all()) {
      if (mentioned.has(replica)) continue;
      const isHere = replica === this.#self || this.#presence.isHere(replica);
      if (isYoung && isHere) this.tell(replica);
      else this.mention(replica);
    }
  }

  /** @param to the recipient, which is never sent its own presence update. */
  finish(to: ReplicaId, now: number): Gossip {
    const presence = this.#presence;
    this.#lacking.delete(to);
    if (!presence.isHere(to)) this.mention(to);
    const presenceUpdates: PresenceUpdate[] = [];
    // This is the paper's "scuttle depth" ordering.
    const furthest = [...this.#lacking].sort(([, a], [, b]) => b - a);
    for (const [replica] of furthest.slice(
      0,
      Math.floor(this.#bytesMax / presenceUpdateBytesMax),
    )) {
      const presenceUpdate = presence.presenceUpdateOf(replica);
      if (presenceUpdate === undefined) continue;
      presenceUpdates.push(presenceUpdate);
      if (presence.isSilent(replica)) this.mention(replica);
    }
    const room = Math.floor(
      (wholeBytesMax - presenceUpdates.length * presenceUpdateBytesMax) / mentionBytesMax,
    );
    return {
      prints: [joinedPrint(presence.prints)],
      whole: this.#whole,
      mentions: [...this.#mentioned]
        .slice(0, Math.min(room, mentionsMax))
        .map((replica) => presence.mentionOf(replica, now)),
      presenceUpdates,
    };
  }

  #here(): readonly ReplicaId[] {
    return [...this.#presence.here(), this.#self];
  }
}
