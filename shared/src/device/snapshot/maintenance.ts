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
 * 3. A prune order cites only its author's own snapshot, confirmed by another device and refused by
 *    none.
 */
import { entriesWithin, type VersionVector } from "../../clock/version-vector.ts";
import { objectKeyBytes, sealObject } from "../../crypto/sealed-object.ts";
import type { Suite } from "../../crypto/suite.ts";
import type { Env } from "../../env.ts";
import type { ReplicaId, SpaceTag } from "../../id/id.ts";
import { ifBranch } from "../../log/branch.ts";
import type { TruncationRow } from "../../log/truncation.ts";
import type { Session } from "../../sync/session.ts";
import type { RegisterValues } from "../register-board.ts";
import type { OwnRegisterStore } from "../register-desk.ts";
import type { CheckpointPorts, CheckpointRules } from "./checkpoint-builder.ts";
import type { DoneErasure, ErasedDocuments } from "./erasures.ts";
import {
  canonicalDigest,
  encodeManifest,
  entriesIn,
  manifestBytesMax,
  vectorOf,
} from "./manifest.ts";
import { type MemberOf, type Offer, offersOf, type SnapshotNotice } from "./notice.ts";
import type { SnapshotPolicy } from "./policy.ts";
import type { HeldSnapshot, SnapshotStore } from "./shelf.ts";
import type { SnapshotSource } from "./source.ts";
import { LocalCheckpoints } from "./local-checkpoints.ts";
import { Witnessing } from "./witnessing.ts";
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
  readonly host: SnapshotMaintenanceHost;
}

type Job = "check" | "publish" | "witness" | "renew" | "order";

export class SnapshotMaintenance {
  readonly #options: SnapshotMaintenanceOptions;
  #closed = false;
  #busy = false;
  #canReplay = true;
  /**
   * When each job may start, chosen at random once it is due. Jobs back off separately, so a full
   * relay does not block witnessing.
   */
  readonly #atMs = new Map<Job, number>();
  #checkAtMs = Number.NEGATIVE_INFINITY;
  #publishedAtMs = Number.NEGATIVE_INFINITY;
  /** The number of entries that the last prune order covered. */
  #orderedTo = 0;
  readonly #checkpoints: LocalCheckpoints;
  readonly #witnessing: Witnessing;
  readonly #leases: Leases;
  readonly #stale: StaleSnapshots;

  constructor(options: SnapshotMaintenanceOptions) {
    this.#options = options;
    const common = { ...options, isClosed: () => this.#closed, offers: () => this.#offers() };
    const checkpoints = new LocalCheckpoints(common);
    this.#checkpoints = checkpoints;
    this.#witnessing = new Witnessing({
      ...common,
      checkpoints,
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

  /** Publishes a snapshot that is due as soon as the device is idle. */
  skipPublishDelay(): void {
    this.#atMs.set("publish", this.#options.env.clock.now());
    this.look();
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
    const isFree = this.#options.host.isIdle && this.#connected().length > 0;
    const job = isFree ? this.#due(now) : undefined;
    const nextMs = now + Math.max(pollIntervalMsMin, this.#options.policy.idleAfterMs);
    this.#checkAtMs = isFree ? Math.min(nextMs, ...this.#atMs.values()) : nextMs;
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
    if (!worked) this.#atMs.set(job, this.#retryAtMs());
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
          this.#canReplay &&
          (this.#unpublished() >= policy.publishEntries || this.#isAskedForMore(nowMs))
        );
      case "witness":
        return this.#canReplay && this.#witnessing.toWitness() !== undefined;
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
        return this.#ifReplayable(() => this.#publish());
      case "witness":
        return this.#ifReplayable(() => this.#witnessing.witness());
      case "renew":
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

  /** The number of applied entries that no usable snapshot covers. */
  #unpublished(): number {
    const { self, host } = this.#options;
    const covered = this.#offers().map((offer) => {
      // Count our own snapshot even if it is disputed, since the same one would be refused again.
      const isOurs = offer.author === self;
      const isUsable =
        isOurs || (offer.refusedBy.length === 0 && !this.#witnessing.isUseless(offer));
      return isUsable ? offer.entries : 0;
    });
    return entriesWithin(host.applied) - Math.max(0, ...covered);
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
    // Back off, or the entries that could not be replayed would make it due again at once.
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

  // Leases and pruning

  renewOffered(relay: Session): Promise<boolean> {
    return this.#leases.renewOffered(relay);
  }

  async #order(): Promise<boolean> {
    const { host, source } = this.#options;
    const offer = this.#confirmed();
    const manifest = offer && (await source.manifest(offer));
    if (offer === undefined || manifest === undefined || manifest === "void") return false;
    const rows = manifest.logs.map(({ publicKey, seq, hash, branch }) => ({
      publicKey,
      seq,
      hash,
      ...ifBranch(branch),
    }));
    // The entry count serves as the order's number, because one author's snapshots only grow.
    if (!(await host.order(offer.entries, offer.digest, rows))) return false;
    this.#orderedTo = offer.entries;
    return true;
  }
}

/** Idleness has no event, so it is polled, at most this often. */
const pollIntervalMsMin = 1_000;

/** Multiplies the retry delay for work that is done for other devices and is not urgent. */
const slowRetryFactor = 10;

const jobs: readonly Job[] = ["check", "renew", "witness", "publish", "order"];
