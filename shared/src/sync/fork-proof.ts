/**
 * A log forks when its key signs two entries at one position. The proof is the winning batch.
 * This extends it back to the last signed position ("head") before the fork.
 */
import { zeroHash } from "../log/chain.ts";
import type { ReplicaId } from "../id/id.ts";
import { bodyBytes, type Entry, lastSeq } from "../log/entry.ts";
import { DamagedEntries } from "../log/damage.ts";
import type { VerifiedBatch } from "../log/store.ts";
import { limits } from "../protocol/limits.ts";
import type { Exchange } from "./exchange.ts";

type Logs = Pick<Exchange, "holdings" | "read" | "hashes">;

/**
 * The losing side, a branch, must be stored with the proof, or peers refuse it. After the split the
 * log may end before the proof starts, so this prepends the shared entries in between, up to the
 * size of one batch. If they are unreadable or too large, they arrive later from the peer.
 */
export async function extendForkProof(logs: Logs, proof: VerifiedBatch): Promise<VerifiedBatch> {
  const { replica, first } = proof;
  const { from = first } = logs.holdings.head(replica) ?? {};
  const earliest = Math.max(from, lastSeq(proof) + 1 - limits.batchEntriesMax);
  if (earliest >= first) return proof;
  try {
    const piece = await entriesSinceLastHead(logs, replica, earliest, first);
    if (piece === undefined) return proof;
    const entries = [...piece.entries, ...proof.entries];
    if (bodyBytes({ entries }) > limits.batchBytesMax) return proof;
    const start = piece.first;
    const hashes = await logs.hashes(replica, Math.max(1, start - 1), first - 1);
    const previous = start === 1 ? zeroHash : hashes[0];
    const common = start === 1 ? hashes : hashes.slice(1);
    if (previous === undefined || common.length !== piece.entries.length) return proof;
    return { ...proof, first: start, entries, previous, hashes: [...common, ...proof.hashes] };
  } catch (error) {
    if (error instanceof DamagedEntries) return proof;
    throw error;
  }
}

/** Reads the entries from the last signed head up to `end`, but none before `earliest`. */
async function entriesSinceLastHead(
  logs: Logs,
  replica: ReplicaId,
  earliest: number,
  end: number,
): Promise<{ readonly first: number; readonly entries: readonly Entry[] } | undefined> {
  // A head is usually close, so widen the search only if none is found.
  for (let back = 16; ; back *= 4) {
    const start = Math.max(earliest, end - back);
    for (let next = start; next < end;) {
      // Each read ends at a head. The first may start mid-batch, so it counts only at `earliest`.
      const batch = await logs.read(replica, next, 1);
      if (batch === undefined) return undefined;
      const last = lastSeq(batch);
      const isBehindHead = next > start || start === earliest;
      if (last >= end && isBehindHead) {
        return { first: next, entries: batch.entries.slice(0, end - next) };
      }
      if (last === end - 1) return undefined;
      next = last + 1;
    }
    if (start === earliest) return undefined;
  }
}
