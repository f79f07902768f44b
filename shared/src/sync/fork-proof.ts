/** Extends the run that proves a fork back to the last signed head before it. */
import { zeroHash } from "../log/chain.ts";
import type { ReplicaId } from "../id/id.ts";
import { bodyBytes, type Entry, lastSeq } from "../log/entry.ts";
import { DamagedEntries } from "../log/damage.ts";
import type { VerifiedRun } from "../log/store.ts";
import { limits } from "../protocol/limits.ts";
import type { Exchange } from "./exchange.ts";

type Logs = Pick<Exchange, "holdings" | "read" | "hashes">;

/**
 * Whoever holds a branch holds what shows that it is one: others take it for nothing less. What stays of
 * a log may end at an earlier head than the proof begins at: then it needs what both have in common in
 * between, at most a run. What cannot be read, or is more, comes from the other party with the rest.
 */
export async function reachingBack(logs: Logs, proof: VerifiedRun): Promise<VerifiedRun> {
  const { replica, first } = proof;
  const { from = first } = logs.holdings.head(replica) ?? {};
  const earliest = Math.max(from, lastSeq(proof) + 1 - limits.runEntriesMax);
  if (earliest >= first) return proof;
  try {
    const piece = await behindHead(logs, replica, earliest, first);
    if (piece === undefined) return proof;
    const entries = [...piece.entries, ...proof.entries];
    if (bodyBytes({ entries }) > limits.runBytesMax) return proof;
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

/** What stands between the last signed head before `end` and there; or from `earliest` on. */
async function behindHead(
  logs: Logs,
  replica: ReplicaId,
  earliest: number,
  end: number,
): Promise<{ readonly first: number; readonly entries: readonly Entry[] } | undefined> {
  // Mostly near: further back only if there is no head.
  for (let back = 16; ; back *= 4) {
    const start = Math.max(earliest, end - back);
    for (let next = start; next < end;) {
      // One stored run each, so that each ends at a head; where the first begins is known at `earliest` only.
      const run = await logs.read(replica, next, 1);
      if (run === undefined) return undefined;
      const last = lastSeq(run);
      const isBehindHead = next > start || start === earliest;
      if (last >= end && isBehindHead) {
        return { first: next, entries: run.entries.slice(0, end - next) };
      }
      if (last === end - 1) return undefined;
      next = last + 1;
    }
    if (start === earliest) return undefined;
  }
}
