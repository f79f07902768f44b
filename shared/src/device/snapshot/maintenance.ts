/**
 * Runs a space's snapshot maintenance while the device is idle, one job at a time. It publishes a
 * snapshot if no other device has, verifies (witnesses) others' snapshots by replay, and renews the
 * leases that keep them on relays. An owner's device also commands relays to prune old entries.
 *
 *     idle ──due──▶ publishing | witnessing | renewing | ordering ──done or failed──▶ idle
 */
import type { VersionVector } from "../../clock/version-vector.ts";
import type { OpId } from "../../crdt/crdt.ts";
import type { Suite } from "../../crypto/suite.ts";
import type { Env } from "../../env.ts";
import type { BlobId, ReplicaId, SpaceTag } from "../../id/id.ts";
import type { PruneRow } from "../../log/prune-command.ts";
import type { Session } from "../../sync/session.ts";
import type { RegisterValues } from "../register-topics.ts";
import type { OwnRegisterStore } from "../own-register-store.ts";
import type { CheckpointPorts, CheckpointRules } from "./checkpoint-builder.ts";
import type { DoneErasure, ErasedDocuments } from "./erasures.ts";
import type { SnapshotNotice } from "./notice.ts";
import { type MemberOf, type Offer, offersOf } from "./offers.ts";
import type { SnapshotPolicy } from "./policy.ts";
import type { SnapshotStore } from "./stored-snapshots.ts";
import type { SnapshotSource } from "./source.ts";
import { LocalCheckpoints } from "./local-checkpoints.ts";
import { Witnessing } from "./witnessing.ts";
import { DocumentHistory, type DocumentPorts } from "./document-history.ts";
import { trimLogs, trimmable, type TrimmingOptions } from "./log-trimming.ts";
import { Leases } from "./leases.ts";
import { Pruning } from "./pruning.ts";
import { Publishing } from "./publishing.ts";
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
  /** Whether a replay may be wrong for now, because erased entries are being restored. */
  readonly isPaused?: boolean | undefined;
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
  /** Signs a prune command and sends it to every connected relay. */
  command(number: number, snapshot: Uint8Array, rows: readonly PruneRow[]): Promise<boolean>;
  /** Has the relay delete blobs, as an owner. False if it has not. */
  deleteBlobs?(ids: readonly BlobId[]): Promise<boolean> | undefined;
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
  readonly registerStore: OwnRegisterStore;
  readonly shelf: SnapshotStore;
  readonly source: SnapshotSource;
  readonly policy: SnapshotPolicy;
  readonly rules?: CheckpointRules | undefined;
  readonly documents?: DocumentPorts | undefined;
  readonly host: SnapshotMaintenanceHost;
}

type Job = "measure" | "check" | "publish" | "witness" | "renew" | "command" | "trim" | "reclaim";

export class SnapshotMaintenance {
  readonly #options: SnapshotMaintenanceOptions;
  #closed = false;
  #busy = false;
  #canReplay = true;
  /** Someone was invited, so a due snapshot does not wait for the device to be idle. */
  #isInvited = false;
  /** Set by each renewal: once per connection, and daily. */
  #mayReclaim = false;
  /**
   * When each job may start, chosen at random once it is due. Jobs back off separately, so a full
   * relay does not block witnessing.
   */
  readonly #atMs = new Map<Job, number>();
  #checkAtMs = Number.NEGATIVE_INFINITY;
  /** Jobs whose last attempt failed. They are not hurried. */
  readonly #failed = new Set<Job>();
  readonly #history: DocumentHistory;
  readonly #trimming: TrimmingOptions;
  readonly #publishing: Publishing;
  readonly #pruning: Pruning;
  readonly #witnessing: Witnessing;
  readonly #leases: Leases;
  readonly #stale: StaleSnapshots;

  constructor(options: SnapshotMaintenanceOptions) {
    this.#options = options;
    const common = { ...options, isClosed: () => this.#closed, offers: () => this.#offers() };
    const checkpoints = new LocalCheckpoints(common);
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
    const shared = { ...common, history: this.#history, leases: this.#leases };
    this.#publishing = new Publishing({
      ...shared,
      checkpoints,
      witnessing: this.#witnessing,
      coveredEntries: () => this.#usableOffers()[0]?.entries ?? 0,
      requestIntervalMs: slowRetryFactor * options.policy.againAfterMs,
    });
    this.#pruning = new Pruning({ ...shared, connected: () => this.#connected() });
    this.#stale = new StaleSnapshots({
      ...common,
      checkpoints,
      leases: this.#leases,
      manifests: new WeakMap(),
      connected: () => this.#connected(),
      publish: () => this.#publishing.publish(),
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
  publishUpTo(id: OpId): Promise<void> {
    return this.#publishing.require(id);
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
    const { registerStore, host } = this.#options;
    registerStore.setNotice({ ...registerStore.notice, published: undefined });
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
    const { host } = this.#options;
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
        return host.mayWrite && this.#canReplay && this.#publishing.isDue(nowMs);
      case "witness":
        return this.#canReplay && this.#witnessing.toWitness() !== undefined;
      case "renew":
        return this.#leases.isDue(nowMs);
      case "command":
        return this.#pruning.isDue;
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
        return this.#ifReplayable(() => this.#publishing.publish());
      case "witness":
        return this.#ifReplayable(() => this.#witnessing.witness());
      case "renew":
        // A relay ignores a command while an earlier one is pending.
        this.#pruning.reconsider();
        this.#mayReclaim = true;
        return this.#leases.renew();
      case "command":
        return this.#pruning.command();
    }
  }

  async #ifReplayable(job: () => Promise<boolean>): Promise<boolean> {
    this.#canReplay = (await this.#options.host.canReplay?.()) ?? true;
    return !this.#canReplay || job();
  }

  // Current offers

  #notices(): ReadonlyMap<ReplicaId, SnapshotNotice> {
    const { board, registerStore, self } = this.#options;
    return new Map([...board.notices, [self, registerStore.notice]]);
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

  /** An owner measures from its own snapshot, because it prunes only by that. */
  #measuredOffer(): Offer | undefined {
    const { self, host } = this.#options;
    return this.#usableOffers().find(({ author }) => author === self || !host.isOwner);
  }

  #connected(): Session[] {
    return [...this.#options.host.sessions].filter(
      (session) => session.withRelay && session.isFollowing && !session.isClosed,
    );
  }

  // Leases

  renewOffered(relay: Session): Promise<boolean> {
    return this.#leases.renewOffered(relay);
  }

  async #reclaim(): Promise<boolean> {
    this.#mayReclaim = false;
    const [relay] = this.#connected();
    if (relay !== undefined) await this.#options.documents?.reclaim(relay);
    return true;
  }
}

/** Idleness has no event, so it is polled, at most this often. */
const pollIntervalMsMin = 1_000;

/** Multiplies the retry delay for work that is done for other devices and is not urgent. */
const slowRetryFactor = 10;

const jobs: readonly Job[] = ["check", "renew", "witness", "publish", "command", "trim", "reclaim"];

/** The jobs that a program with connected documents finishes before it closes. */
const hurriedJobs: readonly Job[] = ["measure", "renew", "publish", "command", "trim"];

/** Visits to a document can last seconds. More devices need a longer delay to avoid duplicates. */
const documentSpreadMsPerLog = 500;
