/**
 * The interface to a device's storage, shared by all its tabs: logs and registers (`LogStore`), the
 * state of causal delivery, and the read models that views render. The logs are the source of
 * truth, and the delivery state and read models can be rebuilt from them.
 *
 * Invariants (tests cite the numbers):
 * 1. An own entry is committed with strict durability before any of it leaves the device.
 * 2. The read models contain the effects of exactly the entries under `applied.vector`. Both change
 *    in one transaction that checks the leader's epoch and the state's version.
 * 3. A leader whose epoch is not the newest changes nothing.
 * 4. Entries are applied in causal order. `applied.vector` never goes back, except to a snapshot's
 *    (`install`), or to the start (`takeApart`, `rewind`). Later entries are then applied again.
 * 5. Snapshot parts that have not arrived are reported as pending. `fill` stores them with the same
 *    result as if they had been there from the start.
 */
import type { DocumentId, ReplicaId, SpaceTag } from "../id/id.ts";
import type { RepairableStore } from "../log/damage.ts";
import type { Branch } from "../log/branch.ts";
import type { Batch } from "../log/entry.ts";
import type {
  Appended,
  LogHead,
  LogStore,
  Split,
  SplitOff,
  StoredRegister,
  VerifiedBatch,
} from "../log/store.ts";
import type { Installation } from "./snapshot/installation.ts";
import type { PendingPart } from "./snapshot/pending-rows.ts";

export interface Dependency {
  readonly replica: ReplicaId;
  readonly seq: number;
}

/** The progress of causal delivery in a space. */
export interface AppliedState {
  /** Incremented on every change. A transaction that expects another version has no effect. */
  readonly version: number;
  readonly vector: ReadonlyMap<ReplicaId, number>;
  /**
   * The applied entries that no other applied entry depends on. A new own entry depends on them.
   * While entries are reapplied, it also includes the earlier frontier.
   */
  readonly frontier: readonly Dependency[];
  /** Greatest Lamport time applied. */
  readonly lamport: number;
}

export interface Operation {
  readonly kind: number;
  readonly payload: Uint8Array;
}

/** A decrypted entry whose dependencies are applied. Void and erased entries have no operations. */
export interface ReadyEntry {
  readonly replica: ReplicaId;
  readonly seq: number;
  readonly hash: Uint8Array;
  readonly lamport: number;
  readonly deps: readonly Dependency[];
  /** The dependencies as stated, if a fork moved one to another log of the same signer. */
  readonly named?: readonly Dependency[];
  readonly document: DocumentId | undefined;
  readonly operations: readonly Operation[];
  /** The nonces of the writer sessions that it refers to, for deriving CRDT peer ids. */
  readonly nonces: WriterNonces;
  /** Seq of the entry that opened its writer session. */
  readonly openedAt: number;
  /** When this device applied it: for display. */
  readonly appliedAtMs: number;
  /** Set if the log forked (its signer wrote conflicting entries) and this side was split off. */
  readonly branch?: Branch;
}

/** Session nonces of one log by the seq of the entry that opened the session. */
export type WriterNonces = ReadonlyMap<number, Uint8Array>;

/** The state that the next own entry builds on, read in one transaction. */
export interface WriterBase {
  /** Undefined before the first own entry. */
  readonly head: LogHead | undefined;
  /** Lamport time of the newest own entry. */
  readonly lamport: number;
  /** Set if the log has forked. Own entries continue in that log; do not use this base. */
  readonly next?: ReplicaId;
  /** The dependencies that own entries have stated so far, and the newest own entry itself. */
  readonly named: ReadonlyMap<ReplicaId, number>;
  readonly applied: AppliedState;
  /** Set if the leader knew this base without a read. It holds only while that tab leads. */
  readonly leaderEpoch?: number;
}

/** Entries to apply, in causal order, and the states before and after them. */
export interface ApplyStep {
  readonly leaderEpoch: number;
  readonly before: AppliedState;
  readonly entries: readonly ReadyEntry[];
  readonly after: AppliedState;
}

export interface AppliedAppend {
  readonly outcomes: readonly Appended[];
  /** Undefined if a batch does not continue its log. Nothing is applied then. */
  readonly application: Application | undefined;
}

export type OwnAppend =
  /** `application` is the outcome of the step, if one was given. */
  | { readonly kind: "appended"; readonly head: LogHead; readonly application?: Application }
  /** Another tab appended first. Read the base again and encrypt again. */
  | { readonly kind: "moved" }
  /** The log has forked, and this device's entries are now that branch. Continue there. */
  | { readonly kind: "branched"; readonly into: ReplicaId };

/** `moved`: the state changed, so read it again. `fenced`: another tab leads. Neither writes. */
export type Application = "applied" | "fenced" | "moved";

/** `refused`: the data does not match the manifest. It has no effect. */
export type FillOutcome = Application | "refused";
/** `forked`: one of the manifest's heads differs from the stored entry. It has no effect. */
export type InstallOutcome = FillOutcome | "forked";

/** `stuck`: entries that would have to be reapplied are no longer stored. */
export type SplitOutcome = SplitOff | { readonly kind: "fenced" | "stuck" };

export interface DeviceStore extends LogStore, RepairableStore {
  /** Makes the caller the leader, durably. Returns the epoch that its transactions must pass. */
  takeLeadership(): Promise<number>;

  /** The nonce of the writer session that this entry starts, if it is stored and starts one. */
  sessionNonce(space: SpaceTag, replica: ReplicaId, seq: number): Promise<Uint8Array | undefined>;
  /** All sessions of a log, oldest first. */
  sessionNonces(space: SpaceTag, replica: ReplicaId): Promise<WriterNonces>;

  /** The log that this device writes to: its replica's log, or its branch after a fork. */
  ownLog(space: SpaceTag, replica: ReplicaId): Promise<ReplicaId>;
  writerBase(space: SpaceTag, replica: ReplicaId): Promise<WriterBase>;
  /**
   * Appends own entries and their spare copies in one strict commit. `lamport` and `named` are the
   * writer's state after the last entry.
   * @param step applies these entries in the same commit.
   */
  appendOwn(
    space: SpaceTag,
    base: WriterBase,
    batches: readonly VerifiedBatch[],
    lamport: number,
    named: ReadonlyMap<ReplicaId, number>,
    step?: ApplyStep,
  ): Promise<OwnAppend>;
  /** Appends received batches and applies their entries in one strict commit. */
  appendAndApply(
    space: SpaceTag,
    batches: readonly VerifiedBatch[],
    step: ApplyStep,
  ): Promise<AppliedAppend>;

  /**
   * Reads the spare copies of corrupted entries `first`..`last` as one batch. Only own entries have
   * spares, until `dropSpares`. Undefined if there is none for `first`.
   */
  readSpares(
    space: SpaceTag,
    replica: ReplicaId,
    first: number,
    last: number,
  ): Promise<Batch | undefined>;
  /** Deletes the signer's spares up to `seq` once a peer has them, with relaxed durability. */
  dropSpares(space: SpaceTag, signer: ReplicaId, seq: number): Promise<void>;

  /**
   * Stores an own register with strict durability. Returns `moved` if the stored one is at least as
   * new, so the version number is taken. Other devices' registers use `putRegisters`, which needs
   * no leader.
   */
  publish(space: SpaceTag, leaderEpoch: number, register: StoredRegister): Promise<Application>;

  /**
   * Stores receipts within a few seconds, with relaxed durability (`Kv.writeSoon`).
   * @param take is called by the transaction, maybe more than once, for the registers to store.
   */
  putReceipts(
    space: SpaceTag,
    leaderEpoch: number,
    take: () => readonly StoredRegister[],
  ): Promise<void>;

  applied(space: SpaceTag): Promise<AppliedState>;
  /** Whether parts of an installed snapshot are still to come (`fill`). */
  isPartial(space: SpaceTag): Promise<boolean>;
  /** Projects `entries` (causal order) into the read models and moves `before` to `after`. */
  apply(
    space: SpaceTag,
    leaderEpoch: number,
    before: AppliedState,
    entries: readonly ReadyEntry[],
    after: AppliedState,
  ): Promise<Application>;

  /**
   * Replaces a CRDT document's updates up to number `upTo` with a snapshot. Returns `moved` if the
   * stored snapshot covers at least as much.
   */
  replaceTail(
    space: SpaceTag,
    leaderEpoch: number,
    document: DocumentId,
    snapshot: Uint8Array,
    upTo: number,
  ): Promise<Application>;

  /** Caches the catalog for views, as a structured clone that includes the updates up to `upTo`. */
  putCatalog(
    space: SpaceTag,
    leaderEpoch: number,
    upTo: number,
    model: unknown,
  ): Promise<Application>;

  /**
   * Installs a snapshot with strict durability. It replaces the derived data with the manifest's,
   * and moves the applied state and the logs' bases to its vector. Later entries are kept, to be
   * applied on top. Objects that were not given become pending (`ReadModels.pending`, `fill`).
   * Rejects with `DamagedEntries` if a log is corrupted at its new base.
   */
  install(
    space: SpaceTag,
    leaderEpoch: number,
    before: AppliedState,
    installation: Installation,
  ): Promise<InstallOutcome>;

  /**
   * Splits a forked log (`LogStore.split`) with strict durability. If entries of the branch were
   * applied under the log's id, the same transaction clears all read models, so that the logs are
   * applied again. If logs are pruned, it starts from `foundation`: a snapshot that predates or
   * includes the branch. Without a suitable one it returns `stuck` and changes nothing.
   * @param isOwn whether this device writes to the log, and so continues in the branch (`ownLog`).
   */
  takeApart(
    space: SpaceTag,
    leaderEpoch: number,
    before: AppliedState,
    split: Split,
    isOwn: boolean,
    foundation?: Installation,
  ): Promise<SplitOutcome>;

  /**
   * Clears all read models with strict durability, so that the logs are applied again, and forgets
   * what was applied. If logs are pruned, it returns `stuck` unless `foundation` fits them.
   */
  rewind(
    space: SpaceTag,
    leaderEpoch: number,
    before: AppliedState,
    foundation?: Installation,
  ): Promise<Application | "stuck">;

  /** Stores a snapshot part, or returns `moved` if it is not pending. CRDT states are trusted. */
  fill(
    space: SpaceTag,
    leaderEpoch: number,
    part: Pick<PendingPart, "document" | "name">,
    bytes: Uint8Array,
    appliedAtMs: number,
  ): Promise<FillOutcome>;

  /** Applies the deferred operations that this version knows. Call it when a tab becomes leader. */
  replayDeferred(space: SpaceTag, leaderEpoch: number): Promise<Application>;
}
