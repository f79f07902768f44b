/** Protects unsent entries from a snapshot that contains what another copy of the device wrote. */
import type { Stamp } from "../../crdt/crdt.ts";
import type { ReplicaId } from "../../id/id.ts";
import type { LogHead, VerifiedBatch } from "../../log/store.ts";
import type { Manifest } from "./manifest.ts";
import { ambiguousLogs } from "./ambiguous-logs.ts";

export interface OwnLogState {
  readonly replica: ReplicaId;
  /** A peer is known to store the log up to this sequence number. */
  readonly storedTo: number;
}

/** The new position of an entry that was signed again. */
export interface Move {
  /** Undefined if the entry is erased. */
  readonly oldLamport: number | undefined;
  readonly seq: number;
  readonly lamport: number;
}

/** Unsent entries, signed again on top of a snapshot (rebase.ts). */
export interface Rebase {
  readonly replaces: LogHead;
  /** The snapshot has the replaced log up to here. */
  readonly sharedTo: number;
  readonly batches: readonly VerifiedBatch[];
  /** By the old seq. */
  readonly moves: ReadonlyMap<number, Move>;
  /** The Lamport time of the last entry. */
  readonly lamport: number;
}

/** The result of a rebase, as sent to the other tabs. */
export interface Rebased extends Pick<Rebase, "moves"> {
  /** The seq of the last new entry, or 0 without any. */
  readonly to: number;
}

/** Returns `stamp` itself unless its entry has moved. */
export function movedStamp(stamp: Stamp, signer: ReplicaId, moves: Rebase["moves"]): Stamp {
  const move = stamp.id.replica === signer ? moves.get(stamp.id.seq) : undefined;
  if (move === undefined || (move.oldLamport ?? stamp.lamport) !== stamp.lamport) return stamp;
  return { id: { ...stamp.id, seq: move.seq }, lamport: move.lamport };
}

/** A snapshot that ends beyond a log replaces all of it, and has no hash to compare it with. */
export function replacesUnsent(
  manifest: Manifest,
  heads: readonly LogHead[],
  { replica, storedTo }: OwnLogState,
): boolean {
  // Such a log is compared with the snapshot's branches instead.
  if (ambiguousLogs(manifest, heads).has(replica)) return false;
  const to = heads.find((head) => head.replica === replica)?.to ?? 0;
  return to > storedTo && manifest.logs.some((log) => log.replica === replica && log.seq > to);
}
