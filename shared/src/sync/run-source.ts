/**
 * The interface between the intake, which verifies and stores received runs (signed batches of log
 * entries), and their source, usually a session. The source is told each run's outcome. If a key
 * signs two entries at one position (a fork), one side becomes a separate log, a branch.
 */
import type { ReplicaId } from "../id/id.ts";
import type { Branch } from "../log/branch.ts";
import type { Run } from "../log/entry.ts";

/** The entry just before a log's first one. Before entry 1, `seq` is 0 and the hash is zeros. */
export interface LogStart {
  readonly seq: number;
  readonly hash: Uint8Array;
}

/** A session, or anything else that supplies entries. */
export interface RunSource {
  /**
   * Whether the source had reported the same entry as ours at `seq` when the run arrived. Always
   * true for 0. A run received before the latest report may be from another branch.
   * @param listings the value of `listingsOf` when the run arrived.
   */
  agreesAt(replica: ReplicaId, seq: number, listings: number): boolean;
  /** How many times the source has reported its head of the log. */
  listingsOf(replica: ReplicaId): number;
  /**
   * Whether the source has proven the log's key and is known to have our entry at `seq` (trivially
   * so for 0). If so, a run that continues from there comes from its author.
   */
  vouchesFor(replica: ReplicaId, seq: number, listings: number): boolean;
  /** The run is certainly invalid. The local log ends at `heldTo`. */
  runRefused(replica: ReplicaId, heldTo: number, detail: string): void;
  /** The run does not continue the local log, but may be valid. Check for a fork. */
  runDiverges(replica: ReplicaId, heldTo: number): void;
  /** The source has a different entry at `seq`, with the hash `theirHash`. */
  runForks(replica: ReplicaId, seq: number, theirHash: Uint8Array): void;
  /** There is a gap before the run, starting at entry `from`. */
  runMissing(replica: ReplicaId, from: number): void;
  /** The run belongs to a branch that is a separate log here. It is dropped without penalty. */
  runOfBranch(replica: ReplicaId, branch: Branch): void;
  /** Where the source's copy starts, for a branch that is not stored here yet. */
  startOf(replica: ReplicaId): LogStart | undefined;
  /** The run was dropped, although it is not invalid. */
  runIgnored(replica: ReplicaId, seq: number): void;
  /** Local entries up to `seq` are pruned or corrupted, so it is not compared. No penalty. */
  runNotCompared(replica: ReplicaId, seq: number): void;
  /** All entries up to `seq` are committed locally. */
  runHeld(replica: ReplicaId, seq: number): void;
  /** Like `runHeld`, for a run that was already stored when it arrived. */
  runRepeated(replica: ReplicaId, seq: number): void;
}

/** A received run that is not verified yet. */
export interface Arrival {
  readonly source: RunSource;
  readonly run: Run;
  readonly publicKey: Uint8Array;
  /** The source's `listingsOf` when the run arrived. */
  readonly listings: number;
}
