/**
 * Runs a space's snapshot maintenance while the device is idle, one job at a time. It publishes a
 * snapshot if no other device has, verifies (witnesses) others' snapshots by replay, and renews the
 * leases that keep them on relays. An owner's device also orders relays to prune old entries.
 *
 *     idle ──due──▶ publishing | witnessing | renewing | ordering ──done or failed──▶ idle
 *
 * Invariants:
 * 1. A published snapshot was replayed from entries (checkpoint-builder.ts), and a relay has all
 *    its chunks before the notice that offers it is sent.
 * 2. A device confirms only what it has replayed itself, from the first entry or from a snapshot
 *    that more than one member vouches for.
 * 3. A prune order cites only its author's own snapshot, refused by no device. Another device has
 *    confirmed it, unless the space has only connected documents and the author holds every entry.
 */
import { isMalformed } from "../../bytes/malformed.ts";
import { covers, entriesWithin, type VersionVector } from "../../clock/version-vector.ts";
import type { OpId } from "../../crdt/crdt.ts";
import { objectKeyBytes, sealObject } from "../../crypto/sealed-object.ts";
import type { Suite } from "../../crypto/suite.ts";
import type { Env } from "../../env.ts";
import type { ReplicaId, SpaceTag } from "../../id/id.ts";
import { ifBranch } from "../../log/branch.ts";
import type { TruncationRow } from "../../log/truncation.ts";
import type { Session } from "../../sync/session.ts";
import type { RegisterValues } from "../register-topics.ts";
import type { OwnRegisterStore } from "../own-register-store.ts";
import type { CheckpointPorts, CheckpointRules } from "./checkpoint-builder.ts";
import type { DoneErasure, ErasedDocuments } from "./erasures.ts";
import {
  canonicalDigest,
  decodeManifest,
  encodeManifest,
  entriesIn,
  manifestBytesMax,
  vectorOf,
} from "./manifest.ts";
import {
  largeHistoryMark,
  type MemberOf,
  type Offer,
  offersOf,
  type SnapshotNotice,
  withVerdict,
} from "./notice.ts";
import type { SnapshotPolicy } from "./policy.ts";
import type { HeldSnapshot, SnapshotStore } from "./stored-snapshots.ts";
import type { SnapshotSource } from "./source.ts";
import { LocalCheckpoints } from "./local-checkpoints.ts";
import { Witnessing } from "./witnessing.ts";
import { DocumentHistory, type DocumentPorts } from "./document-history.ts";
import { trimLogs, trimmable, type TrimmingOptions } from "./log-trimming.ts";
import { Leases } from "./leases.ts";
import { StaleSnapshots } from "./stale-snapshots.ts";

/** Why a job failed, for diagnostics. */
export type SnapshotMaintenanceProblem =
  /** Replaying the entries here gives a different state than `author` published. */
  | { readonly kind: "disputed"; readonly author: ReplicaId; readonly digest: Uint8Array }
  | { readonly kind: "no checkpoint"; readonly reason: string }
  /** A relay refused a chunk. */
  | { readonly kind: "not kept"; readonly code: number };

export interface SnapshotMaintenanceHost {
  /** Whether no entries are being applied and the user is inactive. */
  readonly isIdle: boolean;
  readonly applied: VersionVector;
  readonly sessions: Iterable<Session>;
  readonly mayWrite: boolean;
  readonly isOwner: boolean;
  readonly memberOf: MemberOf;
  /** The messages that this device has erased. */
  erasures?(): Promise<readonly DoneErasure[]>;
  readonly erasedDocuments?: ErasedDocuments | undefined;
  canReplay?(): Promise<boolean> | undefined;
  /** Loads the CRDT engines on first use. */
  checkpointPorts(): Promise<CheckpointPorts>;
  /** Signs a prune order and sends it to every connected relay. */
  order(number: number, snapshot: Uint8Array, rows: readonly TruncationRow[]): Promise<boolean>;
  /** Called after publishing or renewing, so that related data can be published or renewed too. */
  onKept(job: "published" | "renewed"): void;
  onTrouble(trouble: SnapshotMaintenanceProblem): void;
  /** Called on a storage error or a bug. The job is retried. */
  onFailed(error: unknown): void;
  /** Called when the own notice or the wake time may have changed. */
  onChanged(): void;
}

export interface SnapshotMaintenanceOptions {
  readonly env: Env;
  readonly suite: Suite;
  readonly space: SpaceTag;
  readonly self: ReplicaId;
  readonly board: RegisterValues;
  readonly desk: OwnRegisterStore;
  readonly shelf: SnapshotStore;
  readonly source: SnapshotSource;
  readonly policy: SnapshotPolicy;
  readonly rules?: CheckpointRules | undefined;
  readonly documents?: DocumentPorts | undefined;
  readonly host: SnapshotMaintenanceHost;
}

type Job = "measure" | "check" | "publish" | "witness" | "renew" | "order" | "trim" | "reclaim";

export class SnapshotMaintenance {
  readonly #options: SnapshotMaintenanceOptions;
  #closed = false;
  #busy = false;
  #canReplay = true;
  /** Someone was invited, so a due snapshot does not wait for the device to be idle. */
  #isInvited = false;
  /** A snapshot is due whatever the number of new entries. */
  #isRequired = false;
  /** Set by each renewal: once per connection, and daily. */
  #mayReclaim = false;
  /**
   * When each job may start, chosen at random once it is due. Jobs back off separately, so a full
   * relay does not block witnessing.
   */
  readonly #atMs = new Map<Job, number>();
  #checkAtMs = Number.NEGATIVE_INFINITY;
  #publishedAtMs = Number.NEGATIVE_INFINITY;
  #publishedEntries = 0;
  /** The number of entries that the last prune order covered. */
  #orderedTo = 0;
  /** The offer for which an early order was last considered. */
  #consideredEarly: string | undefined;
  /** Jobs whose last attempt failed. They are not hurried. */
  readonly #failed = new Set<Job>();
  readonly #history: DocumentHistory;
  readonly #trimming: TrimmingOptions;
  readonly #checkpoints: LocalCheckpoints;
  readonly #witnessing: Witnessing;
  readonly #leases: Leases;
  readonly #stale: StaleSnapshots;

  constructor(options: SnapshotMaintenanceOptions) {
    this.#options = options;
    const common = { ...options, isClosed: () => this.#closed, offers: () => this.#offers() };
    const checkpoints = new LocalCheckpoints(common);
    this.#checkpoints = checkpoints;
    this.#history = new DocumentHistory(options);
    this.#trimming = { ...common, checkpoints, connected: () => this.#connected() };
    this.#witnessing = new Witnessing({
      ...common,
      checkpoints,
      hasOnlyDocuments: () => this.#history.share === "only",
      notices: () => this.#notices(),
      retryAtMs: () => this.#retryAtMs(slowRetryFactor),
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

  /** A forked log was split in two. An older snapshot may have entries under the wrong log's id. */
  onSplit(): void {
    this.checkAgain();
  }

  /** The snapshots stored here may be out of date. */
  checkAgain(): void {
    this.#stale.checkAgain();
    this.look();
  }

  /** Publishes a snapshot that is due now, for someone who was invited. */
  skipPublishDelay(): void {
    this.#isInvited = true;
    this.#atMs.set("publish", this.#options.env.clock.now());
    this.look();
  }

  /** Makes a snapshot due, unless the one that this device holds covers the operation. */
  async publishUpTo({ replica, seq }: OpId): Promise<void> {
    const { shelf, suite, space } = this.#options;
    const held = await shelf.held();
    const manifest = held && decodeManifest(suite, space, held.manifest);
    this.#isRequired =
      !manifest || isMalformed(manifest) || !covers(vectorOf(manifest), replica, seq);
  }

  onNotice(): void {
    this.#history.onOffersChanged();
    this.look();
  }

  /** A visit to a document may end before the next poll. Returns whether the wake time has changed. */
  onListed(): boolean {
    const isUrgent = this.#history.needsMeasuring || this.#history.share !== "none";
    if (isUrgent) this.look();
    return isUrgent;
  }

  /** Returns whether the wake time has changed. */
  onUpdates(bytes: number): boolean {
    const wasDue = this.#history.needsMeasuring;
    this.#history.onUpdates(bytes);
    if (wasDue || !this.#history.needsMeasuring) return false;
    this.look();
    return true;
  }

  hurry(): boolean {
    if (this.#closed || this.#connected().length === 0) return false;
    if (this.#busy) return true;
    const now = this.#options.env.clock.now();
    const job = hurriedJobs.find((each) => !this.#failed.has(each) && this.#isWanted(each, now));
    if (job !== undefined) void this.#run(job);
    return job !== undefined;
  }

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
    return this.#checkAtMs;
  }

  /** Schedules an immediate check for due jobs. */
  look(): void {
    this.#checkAtMs = this.#options.env.clock.now();
  }

  /** Runs one due job, if any. Resolves when it ends, and never rejects. */
  async tick(): Promise<void> {
    const now = this.#options.env.clock.now();
    if (this.#closed || this.#busy) return;
    // A program may write to its documents without a pause.
    const isIdle = this.#options.host.isIdle || this.#history.share === "only";
    const isConnected = this.#connected().length > 0;
    if (isConnected && this.#history.needsMeasuring) return this.#run("measure");
    const isUrgent = this.#isInvited && this.#isWanted("publish", now);
    const isFree = (isIdle || isUrgent) && isConnected;
    const job = isFree ? this.#due(now) : undefined;
    if (isFree && (job === undefined || job === "publish")) this.#isInvited = false;
    const nextMs = now + Math.max(pollIntervalMsMin, this.#options.policy.idleAfterMs);
    this.#checkAtMs = isFree ? Math.min(nextMs, ...this.#atMs.values()) : nextMs;
    if (job !== undefined) return this.#run(job);
  }

  async #run(job: Job): Promise<void> {
    this.#busy = true;
    this.#atMs.delete(job);
    const { host } = this.#options;
    const worked = await this.#do(job).catch((error: unknown) => {
      host.onFailed(error);
      return false;
    });
    this.#busy = false;
    if (this.#closed) return;
    if (worked) this.#failed.delete(job);
    else {
      this.#failed.add(job);
      this.#atMs.set(job, this.#retryAtMs(job === "trim" ? slowRetryFactor : 1));
    }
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

  #retryAtMs(times = 1): number {
    return this.#options.env.clock.now() + times * this.#options.policy.againAfterMs;
  }

  /** A random delay, because a shared job becomes due on all devices but is needed only once. */
  #delayMs(job: Job): number {
    const { env, policy, host } = this.#options;
    if (job === "renew" || job === "check" || job === "trim") return 0;
    const isUrgent = job !== "witness" && this.#history.share !== "none";
    const limitMs = isUrgent ? documentSpreadMsPerLog * host.applied.size : Infinity;
    return Math.floor(env.random.fraction() * Math.min(policy.spreadMs, limitMs));
  }

  #isWanted(job: Job, nowMs: number): boolean {
    const { policy, host } = this.#options;
    switch (job) {
      case "measure":
        return this.#history.needsMeasuring;
      case "reclaim":
        return this.#mayReclaim && host.mayWrite && this.#history.share === "only";
      case "trim":
        return this.#history.share === "only" && trimmable(this.#trimming).length > 0;
      case "check":
        return this.#stale.isDue;
      case "publish":
        return (
          host.mayWrite &&
          this.#canReplay &&
          (this.#isRequired ||
            this.#history.isLong ||
            this.#unpublished() >= policy.publishEntries ||
            this.#isAskedForMore(nowMs))
        );
      case "witness":
        return this.#canReplay && this.#witnessing.toWitness() !== undefined;
      case "renew":
        return this.#leases.isDue(nowMs);
      case "order": {
        const offer = host.isOwner ? this.#undisputed() : undefined;
        if (offer === undefined) return false;
        const isNew = this.#history.share !== "none" && stateOf(offer) !== this.#consideredEarly;
        return isNew || this.#isPruningDue(offer);
      }
    }
  }

  #do(job: Job): Promise<boolean> {
    switch (job) {
      case "measure":
        return this.#history.measure(this.#measuredOffer());
      case "reclaim":
        return this.#reclaim();
      case "trim":
        return trimLogs(this.#trimming);
      case "check":
        return this.#stale.check();
      case "publish":
        return this.#ifReplayable(() => this.#publish());
      case "witness":
        return this.#ifReplayable(() => this.#witnessing.witness());
      case "renew":
        // A relay ignores an order while an earlier one is pending.
        this.#consideredEarly = undefined;
        this.#mayReclaim = true;
        return this.#leases.renew();
      case "order":
        return this.#order();
    }
  }

  async #ifReplayable(job: () => Promise<boolean>): Promise<boolean> {
    this.#canReplay = (await this.#options.host.canReplay?.()) ?? true;
    return !this.#canReplay || job();
  }

  // Current offers

  #notices(): ReadonlyMap<ReplicaId, SnapshotNotice> {
    const { board, desk, self } = this.#options;
    return new Map([...board.notices, [self, desk.notice]]);
  }

  #offers(): Offer[] {
    return offersOf(this.#notices(), this.#options.host.memberOf);
  }

  /** Largest first. Our own counts even if it is disputed, since the same one would be refused again. */
  #usableOffers(): Offer[] {
    const isUsable = (offer: Offer): boolean =>
      offer.author === this.#options.self ||
      (offer.refusedBy.length === 0 && !this.#witnessing.isUseless(offer));
    return this.#offers()
      .filter(isUsable)
      .sort((a, b) => b.entries - a.entries);
  }

  /** The number of applied entries that no usable snapshot covers. */
  #unpublished(): number {
    return entriesWithin(this.#options.host.applied) - (this.#usableOffers()[0]?.entries ?? 0);
  }

  /** An owner measures from its own snapshot, because it prunes only by that. */
  #measuredOffer(): Offer | undefined {
    const { self, host } = this.#options;
    return this.#usableOffers().find(({ author }) => author === self || !host.isOwner);
  }

  /** Whether a member asks for a snapshot, and a new one would cover more than our last. */
  #isAskedForMore(nowMs: number): boolean {
    const { board, desk, host } = this.#options;
    // Rate-limit this, because a device could ask forever.
    if (nowMs < this.#publishedAtMs + slowRetryFactor * this.#options.policy.againAfterMs)
      return false;
    const isAsked = [...board.notices].some(
      ([replica, { wants }]) => wants && host.memberOf(replica) !== undefined,
    );
    return isAsked && entriesWithin(host.applied) > (desk.notice.published?.entries ?? 0);
  }

  /** This device's own offer, unless a member has refused it. */
  #undisputed(): Offer | undefined {
    const { self } = this.#options;
    return this.#offers().find(
      ({ author, refusedBy }) => author === self && refusedBy.length === 0,
    );
  }

  #isPruningDue(offer: Offer): boolean {
    const { truncateEntries } = this.#options.policy;
    return isConfirmed(offer) && offer.entries - this.#orderedTo >= truncateEntries;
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
    // Back off, or the entries that could not be replayed would make it due again at once.
    if (left >= policy.publishEntries) return false;
    // Likewise, if it would not shorten the history.
    if (this.#history.isLong && entriesIn(made) === this.#publishedEntries) return false;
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
    const notice = { ...desk.notice, published };
    desk.setNotice(this.#history.isLong ? withVerdict(notice, largeHistoryMark) : notice);
    this.#witnessing.withdrawSuperseded();
    this.#history.onOffersChanged();
    this.#publishedEntries = published.entries;
    this.#isRequired = false;
    this.#publishedAtMs = env.clock.now();
    host.onKept("published");
    host.onChanged();
    return true;
  }

  // Leases and pruning

  renewOffered(relay: Session): Promise<boolean> {
    return this.#leases.renewOffered(relay);
  }

  async #reclaim(): Promise<boolean> {
    this.#mayReclaim = false;
    const [relay] = this.#connected();
    if (relay !== undefined) await this.#options.documents?.reclaim(relay);
    return true;
  }

  async #order(): Promise<boolean> {
    const { env, host, source } = this.#options;
    const offer = this.#undisputed();
    const manifest = offer && (await source.manifest(offer));
    if (offer === undefined || manifest === undefined || manifest === "void") return false;
    if (!this.#isPruningDue(offer) && !(await this.#history.mayPruneEarly(isConfirmed(offer)))) {
      this.#consideredEarly = stateOf(offer);
      return true;
    }
    // A relay that is being refilled gets the snapshot and the entries first.
    const isRefilling =
      this.#leases.isDue(env.clock.now()) ||
      this.#connected().some((relay) =>
        manifest.logs.some(({ replica, seq }) => relay.holdsTo(replica) < seq),
      );
    if (isRefilling && !isConfirmed(offer)) return false;
    const rows = manifest.logs.map(({ publicKey, seq, hash, branch }) => ({
      publicKey,
      seq,
      hash,
      ...ifBranch(branch),
    }));
    // The entry count serves as the order's number, because one author's snapshots only grow.
    if (!(await host.order(offer.entries, offer.digest, rows))) return false;
    this.#orderedTo = offer.entries;
    this.#consideredEarly = stateOf(offer);
    return true;
  }
}

const isConfirmed = ({ witnesses, isOwnWitness }: Offer): boolean =>
  witnesses.length > 0 || isOwnWitness;

const stateOf = (offer: Offer): string => `${offer.entries} ${isConfirmed(offer)}`;

/** Idleness has no event, so it is polled, at most this often. */
const pollIntervalMsMin = 1_000;

/** Multiplies the retry delay for work that is done for other devices and is not urgent. */
const slowRetryFactor = 10;

const jobs: readonly Job[] = ["check", "renew", "witness", "publish", "order", "trim", "reclaim"];

/** The jobs that a program with connected documents finishes before it closes. */
const hurriedJobs: readonly Job[] = ["measure", "renew", "publish", "order", "trim"];

/** Visits to a document can last seconds. More devices need a longer delay to avoid duplicates. */
const documentSpreadMsPerLog = 500;
