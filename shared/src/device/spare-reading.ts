/** Reads the spare copies that protect a device's unsent log entries against disk corruption. */
import { equalBytes } from "../bytes/bytes.ts";
import { isMalformed } from "../bytes/malformed.ts";
import type { ReplicaId, SpaceTag } from "../id/id.ts";
import { ifBranch } from "../log/branch.ts";
import { bodyBytes, type Entry, type Batch, batchEntriesMax } from "../log/entry.ts";
import type { VerifyingSuite } from "../log/suite.ts";
import { limits } from "../protocol/limits.ts";
import { partOf } from "./key.ts";
import type { Reading } from "./kv.ts";
import { type StoredBatch, unpackBatch } from "./log-segments.ts";
import { headRow, signerOfRow } from "./segment-rows.ts";
import { spareLabel, type SpareRow } from "./spares.ts";
import { stores } from "./stores.ts";

/**
 * Reads consecutive intact spare copies of entries `first`..`last`, as many as fit in one batch.
 * Undefined if there is none for `first`. The transaction must include `heads` and `spares`.
 */
export async function readSpares(
  tx: Reading,
  suite: VerifyingSuite,
  space: SpaceTag,
  replica: ReplicaId,
  first: number,
  last: number,
): Promise<Batch | undefined> {
  const head = await headRow(tx, space, replica);
  if (head === undefined) return undefined;
  const signer = signerOfRow({ replica, head });
  const entries: Entry[] = [];
  let signature: Uint8Array | undefined;
  let bytes = 0;
  for (const { key, value } of await tx.range(stores.spares, {
    from: [space, signer, first],
    before: [space, signer, last + 1],
    limit: batchEntriesMax,
  })) {
    const seq = first + entries.length;
    if (partOf<number>(key, 2) !== seq) break;
    const batch = spareOf(suite, seq, value as SpareRow);
    if (batch === undefined) break;
    bytes += bodyBytes(batch);
    if (entries.length + batch.entries.length > batchEntriesMax || bytes > limits.batchBytesMax)
      break;
    entries.push(...batch.entries);
    ({ signature } = batch);
  }
  return signature && { replica, first, entries, signature, ...ifBranch(head.branch) };
}

function spareOf(suite: VerifyingSuite, first: number, row: SpareRow): StoredBatch | undefined {
  if (!equalBytes(suite.hash(spareLabel, row.bytes), row.check)) return undefined;
  const batch = unpackBatch(first, row.bytes);
  return isMalformed(batch) ? undefined : batch;
}
