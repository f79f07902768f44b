/**
 * What an idle device does for the snapshots of a space, one thing at a time: makes the next one when
 * nobody else has, replays what others have published and says whether it came to the same, renews
 * the leases of what it holds, and, if its person owns the space, orders relays to let go of what a
 * confirmed snapshot covers.
 *
 *   idle ──due──▶ publishing | witnessing | renewing | ordering ──done, or tried in vain──▶ idle
 *
 * Invariants:
 *  1. What is published was replayed from entries (checkpoint.ts), and every piece of it was kept by a
 *     relay before the notice goes out.
 *  2. Nobody confirms what they did not replay themselves: from the first entry, or from a snapshot for
 *     which more than one person stands.
 *  3. An order names only a snapshot of its own author that another device has confirmed and none has
 *     refused.
 */
import { entriesWithin, type VersionVector } from "../../clock/version-vector.ts";
import { objectKeyBytes, sealObject } from "../../crypto/sealed-object.ts";
import type { Suite } from "../../crypto/suite.ts";
import type { Env } from "../../env.ts";
import type { ReplicaId, SpaceTag } from "../../id/id.ts";
import { ifBranch } from "../../log/branch.ts";
import type { TruncationRow } from "../../log/truncation.ts";
import type { Session } from "../../sync/session.ts";
import type { DoneErasure } from "../erasing.ts";
import type { RegisterBoard } from "../register-board.ts";
import type { RegisterDesk } from "../register-desk.ts";
import type { CheckpointPorts } from "./checkpoint.ts";
import type { ErasedDocuments } from "./erased-content.ts";
import {
  canonicalDigest,
  encodeManifest,
  entriesIn,
  manifestBytesMax,
  vectorOf,
} from "./manifest.ts";
import { type MemberOf, type Offer, offersOf, type SnapshotNotice } from "./notice.ts";
import type { SnapshotPolicy } from "./policy.ts";
import type { HeldSnapshot, SnapshotShelf } from "./shelf.ts";
import type { SnapshotSource } from "./source.ts";
import { LocalCheckpoints } from "./local-checkpoints.ts";
import { Witnessing } from "./witnessing.ts";
import { Leases } from "./leases.ts";
import { StaleSnapshots } from "./stale-snapshots.ts";

/** Why nothing came of it, for diagnostics. */
export type UpkeepTrouble =
  /** Entries of ours come to another state than what `author` has published. */
  | { readonly kind: "disputed"; readonly author: ReplicaId; readonly digest: Uint8Array }
  /** No checkpoint can be made. */
  | { readonly kind: "no checkpoint"; readonly reason: string }
  /** A relay did not take a piece. */
  | { readonly kind: "not kept"; readonly code: number };

export interface UpkeepHost {
  /** Everything that is known of is applied here, and nobody is at work on this device. */
  readonly isIdle: boolean;
  readonly applied: VersionVector;
  readonly sessions: Iterable<Session>;
  /** Whether this device's person may write; and whether they own the space. */
  readonly mayWrite: boolean;
  readonly isOwner: boolean;
  readonly memberOf: MemberOf;
  /** The messages that this device has erased. */
  erasures?(): Promise<readonly DoneErasure[]>;
  readonly erasedDocuments?: ErasedDocuments | undefined;
  /** Engines, loaded now that they are needed. */
  checkpointPorts(): Promise<CheckpointPorts>;
  /** Signs the order and sends it to every relay that is connected. */
  order(number: number, snapshot: Uint8Array, rows: readonly TruncationRow[]): Promise<boolean>;
  /** A snapshot of ours went out, or its leases were renewed: so may what goes with it. */
  onKept(job: "published" | "renewed"): void;
  onTrouble(trouble: UpkeepTrouble): void;
  /** The disk refused, or something is wrong with the code; it is tried again. */
  onFailed(error: unknown): void;
  /** A notice of ours may be due, or it wants to be called at another time. */
  onChanged(): void;
}

export interface UpkeepOptions {
  readonly env: Env;
  readonly suite: Suite;
  readonly space: SpaceTag;
  readonly self: ReplicaId;
  readonly board: RegisterBoard;
  readonly desk: RegisterDesk;
  readonly shelf: SnapshotShelf;
  readonly source: SnapshotSource;
  readonly policy: SnapshotPolicy;
  readonly host: UpkeepHost;
}

type Job = "check" | "publish" | "witness" | "renew" | "order";

export class Upkeep {
  readonly #options: UpkeepOptions;
  #closed = false;
  #busy = false;
  /**
   * When each job may begin; a time that is not set yet is drawn when the job is found due. One that was
   * tried in vain waits alone: what a relay has no room for keeps nobody from confirming.
   */
  readonly #atMs = new Map<Job, number>();
  #lookAtMs = Number.NEGATIVE_INFINITY;
  #publishedAtMs = Number.NEGATIVE_INFINITY;
  /** Entries that the last order let go of. */
  #orderedTo = 0;
  readonly #checkpoints: LocalCheckpoints;
  readonly #witnessing: Witnessing;
  readonly #leases: Leases;
  readonly #stale: StaleSnapshots;

  constructor(options: UpkeepOptions) {
    this.#options = options;
    const common = { ...options, isClosed: () => this.#closed, offers: () => this.#offers() };
    const checkpoints = new LocalCheckpoints(common);
    this.#checkpoints = checkpoints;
    this.#witnessing = new Witnessing({
      ...common,
      checkpoints,
      notices: () => this.#notices(),
      retryAtMs: () => this.#againAtMs(patience),
    });
    this.#leases = new Leases({ ...common, connected: () => this.#connected() });
    this.#stale = new StaleSnapshots({
      ...common,
      checkpoints,
      publish: () => this.#publish(),
      withdraw: () => this.withdraw(),
    });
  }

  close(): void {
    this.#closed = true;
  }

  /** A log was taken apart: a snapshot from before may have its branch under the log's id. */
  onSplit(): void {
    this.checkAgain();
  }

  /** The snapshots stored here may be out of date. */
  checkAgain(): void {
    this.#stale.checkAgain();
    this.look();
  }

  /** What was published is no longer kept here. */
  withdraw(): void {
    const { desk, host } = this.#options;
    desk.setNotice({ ...desk.notice, published: undefined });
    host.onChanged();
  }

  get busy(): boolean {
    return this.#busy;
  }

  wakeAtMs(): number {
    if (this.#closed || this.#busy) return Number.POSITIVE_INFINITY;
    return this.#lookAtMs;
  }

  /** Something may be due that was not. */
  look(): void {
    this.#lookAtMs = this.#options.env.clock.now();
  }

  /** Looks what is due. Resolves, and never rejects, when the job that was begun, if one was, is over. */
  async tick(): Promise<void> {
    const now = this.#options.env.clock.now();
    if (this.#closed || this.#busy) return;
    const isFree = this.#options.host.isIdle && this.#connected().length > 0;
    const job = isFree ? this.#due(now) : undefined;
    const nextMs = now + Math.max(lookEveryMsMin, this.#options.policy.idleAfterMs);
    this.#lookAtMs = isFree ? Math.min(nextMs, ...this.#atMs.values()) : nextMs;
    if (job === undefined) return;
    this.#busy = true;
    this.#atMs.delete(job);
    const { host } = this.#options;
    const worked = await this.#do(job).catch((error: unknown) => {
      host.onFailed(error);
      return false;
    });
    this.#busy = false;
    if (this.#closed) return;
    if (!worked) this.#atMs.set(job, this.#againAtMs());
    this.look();
    host.onChanged();
  }

  #due(nowMs: number): Job | undefined {
    for (const job of jobs) {
      if (!this.#isWanted(job, nowMs)) {
        this.#atMs.delete(job);
        continue;
      }
      const atMs = this.#atMs.get(job) ?? nowMs + this.#delayMs(job);
      this.#atMs.set(job, atMs);
      if (nowMs >= atMs) return job;
    }
    return undefined;
  }

  #againAtMs(times = 1): number {
    return this.#options.env.clock.now() + times * this.#options.policy.againAfterMs;
  }

  /** Several devices find the same thing due at the same moment: one of them is enough. */
  #delayMs(job: Job): number {
    const { env, policy } = this.#options;
    const isOwn = job === "renew" || job === "check";
    return isOwn ? 0 : Math.floor(env.random.fraction() * policy.spreadMs);
  }

  #isWanted(job: Job, nowMs: number): boolean {
    const { policy, host } = this.#options;
    switch (job) {
      case "check":
        return this.#stale.isDue;
      case "publish":
        return (
          host.mayWrite &&
          (this.#unpublished() >= policy.publishEntries || this.#isAskedForMore(nowMs))
        );
      case "witness":
        return this.#witnessing.toWitness() !== undefined;
      case "renew":
        return this.#leases.isDue(nowMs);
      case "order": {
        const offer = host.isOwner ? this.#confirmed() : undefined;
        return offer !== undefined && offer.entries - this.#orderedTo >= policy.truncateEntries;
      }
    }
  }

  #do(job: Job): Promise<boolean> {
    switch (job) {
      case "check":
        return this.#stale.check();
      case "publish":
        return this.#publish();
      case "witness":
        return this.#witnessing.witness();
      case "renew":
        return this.#leases.renew();
      case "order":
        return this.#order();
    }
  }

  // What there is

  #notices(): ReadonlyMap<ReplicaId, SnapshotNotice> {
    const { board, desk, self } = this.#options;
    return new Map([...board.notices, [self, desk.notice]]);
  }

  #offers(): Offer[] {
    return offersOf(this.#notices(), this.#options.host.memberOf);
  }

  /** Entries that are applied here and in no snapshot that anybody could load. */
  #unpublished(): number {
    const { self, host } = this.#options;
    const covered = this.#offers().map((offer) => {
      // Whoever refuses ours refuses the same once more: publishing it again changes nobody's mind.
      const isOurs = offer.author === self;
      const isUsable =
        isOurs || (offer.refusedBy.length === 0 && !this.#witnessing.isUseless(offer));
      return isUsable ? offer.entries : 0;
    });
    return entriesWithin(host.applied) - Math.max(0, ...covered);
  }

  /** Somebody can take in none of those there are, and ours would have more than it has. */
  #isAskedForMore(nowMs: number): boolean {
    const { board, desk, host } = this.#options;
    // Who asks for ever keeps nobody at work.
    if (nowMs < this.#publishedAtMs + patience * this.#options.policy.againAfterMs) return false;
    const isAsked = [...board.notices].some(
      ([replica, { wants }]) => wants && host.memberOf(replica) !== undefined,
    );
    return isAsked && entriesWithin(host.applied) > (desk.notice.published?.entries ?? 0);
  }

  #confirmed(): Offer | undefined {
    const { self } = this.#options;
    return this.#offers().find(
      ({ author, witnesses, isOwnWitness, refusedBy }) =>
        author === self && (witnesses.length > 0 || isOwnWitness) && refusedBy.length === 0,
    );
  }

  #connected(): Session[] {
    return [...this.#options.host.sessions].filter(
      (session) => session.withRelay && session.isFollowing && !session.isClosed,
    );
  }

  // Publishing

  async #publish(): Promise<boolean> {
    const { env, suite, desk, shelf, host, policy } = this.#options;
    const base = await this.#checkpoints.base();
    const made = await this.#checkpoints.replay(base, host.applied);
    if (made === undefined || this.#closed) return false;
    const vector = vectorOf(made);
    const left = entriesWithin(host.applied) - entriesWithin(vector);
    // What cannot be replayed now would be due again at once.
    if (left >= policy.publishEntries) return false;
    const manifest = encodeManifest(made);
    if (manifest.length > manifestBytesMax) {
      this.#checkpoints.cannot("its list of parts is too long");
      return false;
    }
    const root = await sealObject(suite, env.random.bytes(objectKeyBytes), manifest);
    await shelf.put(root.blobs);
    const held: HeldSnapshot = { manifest, root: root.ref.chunks };
    if (!(await this.#leases.bring(made, held.root))) return false;
    if (this.#closed || !(await this.#checkpoints.isOfOurLogs(made))) return false;
    await shelf.hold(held);
    await this.#checkpoints.sweep(made);
    const digest = canonicalDigest(suite, made);
    const published = { digest, root: root.ref, entries: entriesIn(made) };
    desk.setNotice({ ...desk.notice, published });
    this.#publishedAtMs = env.clock.now();
    host.onKept("published");
    host.onChanged();
    return true;
  }

  // Keeping alive

  /** See `Leases`. */
  renewOffered(relay: Session): Promise<boolean> {
    return this.#leases.renewOffered(relay);
  }

  async #order(): Promise<boolean> {
    const { host, source } = this.#options;
    const offer = this.#confirmed();
    const manifest = offer && (await source.manifest(offer));
    if (offer === undefined || manifest === undefined || manifest === "void") return false;
    const rows = manifest.logs.map(({ publicKey, seq, hash, branch }) => ({
      ...{ publicKey, seq, hash },
      ...ifBranch(branch),
    }));
    // Vectors of one author's snapshots only grow, and so do their sums.
    if (!(await host.order(offer.entries, offer.digest, rows))) return false;
    this.#orderedTo = offer.entries;
    return true;
  }
}

/** Nobody tells of time that somebody has to spare. */
const lookEveryMsMin = 1_000;

/** Nobody waits for what is asked of somebody else. */
const patience = 10;

const jobs: readonly Job[] = ["check", "renew", "witness", "publish", "order"];
