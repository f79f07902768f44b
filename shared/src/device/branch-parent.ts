/** Finds the log that a branch forked from, whose history and writer sessions it inherits. */
import { equalBytes } from "../bytes/bytes.ts";
import type { ReplicaId } from "../id/id.ts";
import { ownFirst } from "../log/branch.ts";
import type { LogHead } from "../log/store.ts";

type Hashes = (replica: ReplicaId, first: number, last: number) => Promise<readonly Uint8Array[]>;

/**
 * Returns the log that holds, as its own, the entry before `seq` (the branch's first entry). If
 * that entry was pruned and its hash is unknown, returns the only possible log. Returns undefined
 * if the entry is not stored yet, and rejects with `DamagedEntries` if it is corrupted.
 * @param siblings all logs signed with the branch's key.
 */
export async function parentOf(
  branch: ReplicaId,
  seq: number,
  siblings: Iterable<LogHead>,
  hashes: Hashes,
): Promise<ReplicaId | undefined> {
  const [own] = await hashes(branch, seq - 1, seq - 1);
  if (own === undefined) return undefined;
  const candidates: ReplicaId[] = [];
  for (const head of siblings) {
    if (head.replica === branch || ownFirst(head.branch) >= seq) continue;
    const [hash] = await hashes(head.replica, seq - 1, seq - 1);
    if (hash !== undefined && equalBytes(hash, own)) return head.replica;
    if (hash === undefined && head.from > seq - 1) candidates.push(head.replica);
  }
  return candidates.length === 1 ? candidates[0] : undefined;
}
