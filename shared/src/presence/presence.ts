/**
 * One device's view of who is present: each replica's newest signed update (a presence update), and whether
 * the replica still responds. It is a state-based CRDT that no server stores. The greatest
 * (incarnation, version) wins, and on a tie "silent" wins. The incarnation grows when a device
 * returns. Unchanged presence is not renewed; probes find unresponsive replicas (gossip/prober.ts).
 *
 *            presence update             silence           3 s without a newer presence update
 *   unknown ───────▶ here ──────────────▶ silent ────────────────────────────▶ shown as gone
 *                     ▲                     │
 *                     └─── newer presence update ◀───┘       A presence update of `left` is gone at once.
 *
 * The caller must check that each presence update is signed by its replica and that the replica is admitted.
 * Times come from the monotonic `Env.clock`.
 *
 * Invariants (tests cite the numbers):
 * 1. A replica is shown as present for at most `graceMs` after it is reported silent, and for at
 *    most `cutOffMs` after this device finds itself disconnected.
 * 2. Each presence update counts as new only once.
 * 3. Replayed old presence updates change nothing, even after a replica has gone silent.
 * 4. A device that receives a presence update about itself that it did not send, or is reported silent,
 *    starts a higher incarnation, at most once a second (voice.ts).
 * 5. Only a replica can raise its own version, and no peer can silence a replica that responds.
 */
import type { Random } from "../env.ts";
import type { DocumentId, ReplicaId } from "../id/id.ts";
import { bucketCount, bucketOf, type Mention, printOf } from "../gossip/gossip.ts";
import { Ring } from "../gossip/ring.ts";
import { comparePresenceUpdates, type PresenceUpdate } from "../gossip/presence-update.ts";
import { Voice, voiceTimes } from "./voice.ts";

export const presenceTimes = {
  /** How long a replica has to refute a report of its silence before it is shown as gone. */
  graceMs: 3_000,
  /** A report of silence reaches everyone within this time. An older one is checked by a probe. */
  staleMs: 15_000,
  /** Last-seen times older than this are neither sent nor accepted. */
  seenMs: 30 * 86_400_000,
  /** After this long without any peer, all presence is discarded. A relay restart takes less. */
  cutOffMs: 15_000,
} as const;

export interface DevicePresence {
  readonly replica: ReplicaId;
  readonly presence: "online" | "away" | "offline";
  /** The open document. Undefined if there is none or the device is offline. */
  readonly where: DocumentId | undefined;
  readonly typing: boolean;
  /** The local time of the last update. For an offline device, when it was last seen. */
  readonly heardAtMs: number;
  /** The replica that forwarded that information, or undefined if it came directly. */
  readonly via: ReplicaId | undefined;
}

export interface PresenceOptions {
  readonly self: ReplicaId;
  /** Should exceed that of the device's previous run, as the wall clock in ms does. */
  readonly incarnation: number;
  /** The limit on remembered replicas. Those gone the longest are evicted first. */
  readonly replicasMax: number;
  readonly random: Random;
}

/** How to react to a mention: a peer's unsigned report of a replica's version or silence. */
export type Reaction =
  /** `tell`: send our newer presence update. `ask`: request the peer's newer one. */
  | "tell"
  | "ask"
  /** `warn`: report that it is silent. `warned`: we just learned that. `doubt`: probe it. */
  | "warn"
  | "warned"
  | "doubt"
  /** A replica that was `lost` is still present. */
  | "found"
  | undefined;

/**
 * `here`: present, and included in gossip. `lost`: known before this device was disconnected; any
 * new sign of the replica restores it.
 */
type State = "here" | "silent" | "left" | "lost";

/** When information arrived, and through which replica. `via` is undefined if it came directly. */
interface Sighting {
  readonly atMs: number;
  readonly via: ReplicaId | undefined;
}

/** One replica's state. There may be thousands, so a message's presence updates share a `Sighting`. */
interface Neighbour {
  presenceUpdate: PresenceUpdate;
  state: State;
  /** When the presence update arrived. */
  heard: Sighting;
  /** The last sign of life, from any source. */
  sign: Sighting;
}

export class Presence {
  readonly voice: Voice;
  readonly #self: ReplicaId;
  readonly #replicasMax: number;
  readonly #neighbours = new Map<ReplicaId, Neighbour>();
  /** When others last saw the replicas that left before this device connected. */
  readonly #seenBefore = new Map<ReplicaId, Sighting>();
  readonly #here: Ring<ReplicaId>;
  /** When a silent replica becomes gone, or a present one stops being shown as typing. */
  readonly #expiresAt = new Map<ReplicaId, number>();
  /** The fingerprints of the other present replicas, by bucket. */
  readonly #prints = new Uint32Array(bucketCount);
  #cutOffAt = Number.POSITIVE_INFINITY;
  #isCutOff = false;

  constructor({ self, incarnation, replicasMax, random }: PresenceOptions) {
    this.#self = self;
    this.#here = new Ring(random);
    this.#replicasMax = replicasMax;
    this.voice = new Voice(self, incarnation);
  }

  /** The number of other replicas known to be present. */
  get hereCount(): number {
    return this.#here.size;
  }

  /** One fingerprint per bucket, including this device. See `Gossip`. */
  get prints(): readonly number[] {
    const prints = [...this.#prints];
    const own = this.voice.presenceUpdate;
    if (own !== undefined) {
      const bucket = bucketOf(own.replica);
      const print = printOf(own.replica, own.incarnation, own.version);
      prints[bucket] = ((prints[bucket] ?? 0) ^ print) >>> 0;
    }
    return prints;
  }

  isHere(replica: ReplicaId): boolean {
    return this.#neighbours.get(replica)?.state === "here";
  }

  isSilent(replica: ReplicaId): boolean {
    return this.#neighbours.get(replica)?.state === "silent";
  }

  /** The other present replicas, in no particular order. */
  here(): Iterable<ReplicaId> {
    return this.#here;
  }

  /** Returns the next present replica in a shuffled round-robin order. */
  next(): ReplicaId | undefined {
    return this.#here.next();
  }

  /** Returns a random present replica other than this one. */
  anybody(): ReplicaId | undefined {
    return this.#here.pick();
  }

  /** Returns the present replica with the next greater id, wrapping around. */
  after(replica: ReplicaId): ReplicaId | undefined {
    let [next, first]: (ReplicaId | undefined)[] = [];
    for (const here of this.#here) {
      if (first === undefined || here < first) first = here;
      if (here > replica && (next === undefined || here < next)) next = here;
    }
    return next ?? first;
  }

  /** Yields the replicas seen since `sinceMs` that no longer respond and may return. */
  *silent(sinceMs: number): Iterable<ReplicaId> {
    for (const [replica, { state, sign }] of this.#neighbours) {
      if (state !== "here" && state !== "left" && sign.atMs >= sinceMs) yield replica;
    }
  }

  /** Yields the replicas seen since `sinceMs` that have left or gone silent. */
  *gone(sinceMs: number): Iterable<ReplicaId> {
    for (const [replica, { state, sign }] of this.#neighbours) {
      if ((state === "silent" || state === "left") && sign.atMs >= sinceMs) yield replica;
    }
  }

  /** Returns a replica's newest presence update. It also works for this device. */
  presenceUpdateOf(replica: ReplicaId): PresenceUpdate | undefined {
    if (replica === this.#self) return this.voice.presenceUpdate;
    const neighbour = this.#neighbours.get(replica);
    return neighbour?.state === "lost" ? undefined : neighbour?.presenceUpdate;
  }

  /** Builds the mention of a replica for peers. An unknown replica gets version 0. */
  mentionOf(replica: ReplicaId, now: number): Mention {
    const presenceUpdate = this.presenceUpdateOf(replica);
    if (presenceUpdate === undefined)
      return { replica, incarnation: 0, version: 0, silentS: undefined };
    const { incarnation, version } = presenceUpdate;
    const neighbour = this.#neighbours.get(replica);
    const isGone = neighbour?.state === "silent" || neighbour?.state === "left";
    const silentS = isGone
      ? Math.max(0, Math.floor((now - neighbour.sign.atMs) / 1_000))
      : undefined;
    return { replica, incarnation, version, silentS };
  }

  /** Whether a presence update would change anything, so that its signature is worth checking. */
  isNews(presenceUpdate: PresenceUpdate): boolean {
    if (presenceUpdate.replica === this.#self) return this.voice.isForeign(presenceUpdate);
    const known = this.#neighbours.get(presenceUpdate.replica);
    if (known === undefined) return true;
    const newer = comparePresenceUpdates(presenceUpdate, known.presenceUpdate);
    return newer > 0 || (newer === 0 && known.state === "lost");
  }

  /** Returns the stored presence update of the same replica if it is newer. */
  newerThan(presenceUpdate: PresenceUpdate): PresenceUpdate | undefined {
    const known = this.#neighbours.get(presenceUpdate.replica)?.presenceUpdate;
    return known !== undefined && comparePresenceUpdates(presenceUpdate, known) < 0
      ? known
      : undefined;
  }

  /**
   * Merges verified presence updates.
   * @param from the sender, which may be their author or only a forwarder.
   * @returns the presence updates that were new.
   */
  hear(
    presenceUpdates: readonly PresenceUpdate[],
    from: ReplicaId,
    now: number,
  ): readonly PresenceUpdate[] {
    const fresh: PresenceUpdate[] = [];
    const direct: Sighting = { atMs: now, via: undefined };
    const forwarded: Sighting = { atMs: now, via: from };
    for (const presenceUpdate of presenceUpdates) {
      const { replica } = presenceUpdate;
      if (replica === this.#self) {
        this.voice.hear(presenceUpdate);
        continue;
      }
      const known = this.#neighbours.get(replica);
      const newer =
        known === undefined ? 1 : comparePresenceUpdates(presenceUpdate, known.presenceUpdate);
      if (known !== undefined && newer <= 0) {
        if (newer === 0 && known.state === "lost") {
          this.#setState(replica, known, "here", now);
          fresh.push(presenceUpdate);
        }
        continue;
      }
      const sighting = replica === from ? direct : forwarded;
      const neighbour: Neighbour = known ?? {
        presenceUpdate,
        state: "lost",
        heard: sighting,
        sign: sighting,
      };
      if (known === undefined) this.#neighbours.set(replica, neighbour);
      if (neighbour.state === "here") this.#toggleFingerprint(neighbour.presenceUpdate);
      neighbour.presenceUpdate = presenceUpdate;
      neighbour.heard = sighting;
      neighbour.sign = sighting;
      if (neighbour.state === "here") this.#toggleFingerprint(presenceUpdate);
      this.#setState(replica, neighbour, presenceUpdate.status === "left" ? "left" : "here", now);
      fresh.push(presenceUpdate);
    }
    if (this.#neighbours.size > this.#replicasMax) this.#forgetBeyondMax();
    return fresh;
  }

  /** Handles an unsigned report by `from` about a replica. */
  hearMention(mention: Mention, from: ReplicaId, now: number): Reaction {
    const { replica, silentS } = mention;
    const known = this.presenceUpdateOf(replica);
    if (known === undefined) {
      const lost = this.#neighbours.get(replica);
      if (
        lost !== undefined &&
        silentS === undefined &&
        compareNumbers(mention, lost.presenceUpdate) === 0
      ) {
        this.#setState(replica, lost, "here", now);
        return "found";
      }
      if (silentS !== undefined) {
        this.#sawBefore(replica, now - silentS * 1_000, from, now);
        return undefined;
      }
      return mention.incarnation + mention.version > 0 ? "ask" : undefined;
    }
    const newer = compareNumbers(mention, known);
    if (newer !== 0) return newer > 0 ? "ask" : "tell";
    if (replica === this.#self) {
      if (silentS !== undefined) this.voice.refute();
      return undefined;
    }
    const neighbour = this.#neighbours.get(replica);
    if (neighbour === undefined || neighbour.state === "left") return undefined;
    if (silentS === undefined) return neighbour.state === "silent" ? "warn" : undefined;
    if (neighbour.state !== "here") return undefined;
    if (silentS * 1_000 > presenceTimes.staleMs) return "doubt";
    // Clamp the reported time between the last known sign of life and now.
    const atMs = now - silentS * 1_000;
    if (atMs > neighbour.sign.atMs) neighbour.sign = { atMs, via: from };
    this.#setState(replica, neighbour, "silent", now);
    return "warned";
  }

  /**
   * Marks a replica as silent after probes since `sinceMs` failed. It is assumed to have been alive
   * until then.
   */
  fellSilent(replica: ReplicaId, sinceMs: number, now: number): void {
    const neighbour = this.#neighbours.get(replica);
    if (neighbour?.state !== "here") return;
    if (sinceMs > neighbour.sign.atMs) neighbour.sign = { ...neighbour.sign, atMs: sinceMs };
    this.#setState(replica, neighbour, "silent", now);
  }

  /** Records a message as a sign of life. Returns whether that made the replica present again. */
  gaveSign(replica: ReplicaId, now: number): boolean {
    const neighbour = this.#neighbours.get(replica);
    if (neighbour === undefined) return false;
    neighbour.sign = { atMs: now, via: undefined };
    if (neighbour.state !== "lost" || neighbour.presenceUpdate.status === "left") return false;
    this.#setState(replica, neighbour, "here", now);
    return true;
  }

  /** Called when no peer is reachable. If that lasts, all presence expires. */
  cutOff(now: number): void {
    this.#cutOffAt = Math.min(this.#cutOffAt, now + presenceTimes.cutOffMs);
  }

  /**
   * Called when a peer is reachable again. If presence had expired, returns how many replicas were
   * present; otherwise 0.
   */
  reconnected(now: number): number {
    const isLost = now >= this.#cutOffAt;
    this.#cutOffAt = Number.POSITIVE_INFINITY;
    this.#isCutOff = false;
    if (!isLost) return 0;
    const count = this.hereCount;
    for (const [replica, neighbour] of this.#neighbours) {
      if (neighbour.state !== "left") this.#setState(replica, neighbour, "lost", now);
    }
    return count;
  }

  /** When the displayed presence next expires. It may be in the past until `expire` is called. */
  get wakeAtMs(): number {
    let wake = this.#isCutOff ? Number.POSITIVE_INFINITY : this.#cutOffAt;
    for (const at of this.#expiresAt.values()) wake = Math.min(wake, at);
    return wake;
  }

  /** Returns whether any displayed presence has expired since the last call. */
  expire(now: number): boolean {
    let has = !this.#isCutOff && now >= this.#cutOffAt;
    if (has) this.#isCutOff = true;
    for (const [replica, at] of this.#expiresAt) {
      if (now < at) continue;
      this.#expiresAt.delete(replica);
      has = true;
    }
    return has;
  }

  /** Returns this device first, and then all other known devices. */
  devices(now: number): readonly DevicePresence[] {
    const { own } = this.voice;
    const first: DevicePresence = {
      replica: this.#self,
      presence: own.status,
      where: own.where,
      typing: own.typing,
      heardAtMs: now,
      via: undefined,
    };
    const isCutOff = now >= this.#cutOffAt;
    const others = Array.from(this.#neighbours, ([replica, neighbour]) =>
      isCutOff || this.#isGone(replica, neighbour, now)
        ? goneSince(replica, neighbour.sign)
        : viewOf(neighbour, now),
    );
    for (const [replica, sighting] of this.#seenBefore) {
      if (!this.#neighbours.has(replica)) others.push(goneSince(replica, sighting));
    }
    return [first, ...others];
  }

  /** Records only the last-seen time of an absent replica, since its presence update is not needed. */
  #sawBefore(replica: ReplicaId, atMs: number, via: ReplicaId, now: number): void {
    const known = this.#seenBefore.get(replica)?.atMs ?? now - presenceTimes.seenMs;
    if (atMs <= known || this.#neighbours.has(replica)) return;
    if (this.#seenBefore.size < this.#replicasMax) this.#seenBefore.set(replica, { atMs, via });
  }

  #isGone(replica: ReplicaId, { state }: Neighbour, now: number): boolean {
    if (state === "here") return false;
    return state !== "silent" || now >= (this.#expiresAt.get(replica) ?? now);
  }

  #setState(replica: ReplicaId, neighbour: Neighbour, state: State, now: number): void {
    const wasHere = neighbour.state === "here";
    neighbour.state = state;
    if (wasHere !== (state === "here")) {
      this.#toggleFingerprint(neighbour.presenceUpdate);
      if (wasHere) this.#here.remove(replica);
      else this.#here.add(replica);
    }
    this.#expiresAt.delete(replica);
    if (state === "silent") this.#expiresAt.set(replica, now + presenceTimes.graceMs);
    if (state === "here" && neighbour.presenceUpdate.typing) {
      this.#expiresAt.set(replica, neighbour.heard.atMs + voiceTimes.typingMs);
    }
  }

  /** Adds a presence update to its bucket's fingerprint or removes it, which is the same XOR. */
  #toggleFingerprint({ replica, incarnation, version }: PresenceUpdate): void {
    const bucket = bucketOf(replica);
    const print = printOf(replica, incarnation, version);
    this.#prints[bucket] = (this.#prints[bucket] ?? 0) ^ print;
  }

  #forgetBeyondMax(): void {
    const oldestFirst = [...this.#neighbours].sort(
      ([, a], [, b]) =>
        Number(a.state === "here") - Number(b.state === "here") || a.sign.atMs - b.sign.atMs,
    );
    // Evict an eighth at once, because sorting for each new replica would be slow.
    const kept = this.#replicasMax - Math.floor(this.#replicasMax / 8);
    const excess = this.#neighbours.size - kept;
    for (const [replica, neighbour] of oldestFirst.slice(0, excess)) {
      this.#setState(replica, neighbour, "lost", 0);
      this.#neighbours.delete(replica);
    }
  }
}

type Numbers = Pick<Mention, "incarnation" | "version">;
const compareNumbers = (a: Numbers, b: Numbers): number =>
  a.incarnation - b.incarnation || a.version - b.version;

const goneSince = (replica: ReplicaId, { atMs, via }: Sighting): DevicePresence => ({
  replica,
  heardAtMs: atMs,
  via,
  presence: "offline",
  where: undefined,
  typing: false,
});

function viewOf({ presenceUpdate, heard }: Neighbour, now: number): DevicePresence {
  const presence = presenceUpdate.status === "away" ? "away" : "online";
  const typing = presenceUpdate.typing && now < heard.atMs + voiceTimes.typingMs;
  const { replica, where } = presenceUpdate;
  return { replica, heardAtMs: heard.atMs, via: heard.via, presence, where, typing };
}
