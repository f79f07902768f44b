/**
 * The interface between the intake, which verifies and stores received batches of log
 * entries, and their source, usually a session. The source is told each batch's outcome. If a key
 * signs two entries at one position (a fork), one side becomes a separate log, a branch.
 */
import type { ReplicaId } from "../id/id.ts";
import type { Branch } from "../log/branch.ts";
import type { Batch } from "../log/entry.ts";

/** The entry just before a log's first one. Before entry 1, `seq` is 0 and the hash is zeros. */
export interface LogStart {
  readonly seq: number;
  readonly hash: Uint8Array;
}

/** A session, or anything else that supplies entries. */
export interface BatchSource {
  /**
   * Whether the source had reported the same entry as ours at `seq` when the batch arrived. Always
   * true for 0. A batch received before the latest report may be from another branch.
   * @param listings the value of `listingsOf` when the batch arrived.
   */
  agreesAt(replica: ReplicaId, seq: number, listings: number): boolean;
  /** How many times the source has reported its head of the log. */
  listingsOf(replica: ReplicaId): number;
  /**
   * Whether the source has proven the log's key and is known to have our entry at `seq` (trivially
   * so for 0). If so, a batch that continues from there comes from its author.
   */
  vouchesFor(replica: ReplicaId, seq: number, listings: number): boolean;
  /** The batch is certainly invalid. The local log ends at `heldTo`. */
  batchRefused(replica: ReplicaId, heldTo: number, detail: string): void;
  /** The batch does not continue the local log, but may be valid. Check for a fork. */
  batchDiverges(replica: ReplicaId, heldTo: number): void;
  /** The source has a different entry at `seq`, with the hash `theirHash`. */
  batchForks(replica: ReplicaId, seq: number, theirHash: Uint8Array): void;
  /** There is a gap before the batch, starting at entry `from`. */
  batchMissing(replica: ReplicaId, from: number): void;
  /** The batch belongs to a branch that is a separate log here. It is dropped without penalty. */
  batchOfBranch(replica: ReplicaId, branch: Branch): void;
  /** Where the source's copy starts, for a branch that is not stored here yet. */
  startOf(replica: ReplicaId): LogStart | undefined;
  /** The batch was dropped, although it is not invalid. */
  batchIgnored(replica: ReplicaId, seq: number): void;
  /** Local entries up to `seq` are pruned or corrupted, so it is not compared. No penalty. */
  batchNotCompared(replica: ReplicaId, seq: number): void;
  /** All entries up to `seq` are committed locally. */
  batchHeld(replica: ReplicaId, seq: number): void;
  /** Like `batchHeld`, for a batch that was already stored when it arrived. */
  batchRepeated(replica: ReplicaId, seq: number): void;
}

/** A received batch that is not verified yet. */
export interface Arrival {
  readonly source: BatchSource;
  readonly batch: Batch;
  readonly publicKey: Uint8Array;
  /** The source's `listingsOf` when the batch arrived. */
  readonly listings: number;
}
