/**
 * Finds the log that a branch continues. When two copies of a device sign different entries at one
 * position, one side becomes a branch: a new log that inherits the history before that point.
 */
import { equalBytes } from "../bytes/bytes.ts";
import type { ReplicaId } from "../id/id.ts";
import { ownFirst } from "../log/branch.ts";
import type { LogHead } from "../log/store.ts";

type Hashes = (replica: ReplicaId, first: number, last: number) => Promise<readonly Uint8Array[]>;

/**
 * Returns the log that holds, as its own, the entry before `seq` (the branch's first), or the only
 * candidate if its hash was pruned. Undefined if it is not stored yet; `DamagedEntries` if
 * corrupted.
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
