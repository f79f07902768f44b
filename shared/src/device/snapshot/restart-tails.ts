/**
 * Resets documents' tails (their uncompacted updates, tail-rows.ts) when a space snapshot is
 * installed. Each tail then starts after the document's CRDT snapshot, which may arrive later than
 * the updates that follow it.
 */
import type { VersionVector } from "../../clock/version-vector.ts";
import type { DocumentId, SpaceTag } from "../../id/id.ts";
import { beginningWith } from "../key.ts";
import type { Writing } from "../kv.ts";
import { stores } from "../stores.ts";
import { type DocumentRow, documentRow, type Snapshot } from "../tail-rows.ts";

/**
 * Deletes all tails and document snapshots. Update numbers skip ahead, so `updatesAfter` tells a
 * tab with an open document to reload it.
 * @param expected documents whose snapshot may arrive later. Each gets an update number for it.
 */
export async function restartTails(
  tx: Writing,
  space: SpaceTag,
  expected: readonly DocumentId[] = [],
): Promise<void> {
  const { from, before } = beginningWith(space);
  const rows = await tx.range(stores.documents, { from, before });
  tx.deleteRange(stores.tails, from, before);
  tx.deleteRange(stores.snapshots, from, before);
  for (const document of expected) tx.put(stores.documents, [space, document], restartedRow(0));
  for (const { key, value } of rows) {
    const { last } = value as DocumentRow;
    tx.put(stores.documents, key, restartedRow(last));
  }
}

/** Like `restartTails`, for one document. */
export async function restartTail(
  tx: Writing,
  space: SpaceTag,
  document: DocumentId,
): Promise<void> {
  const { last } = await documentRow(tx, space, document);
  const { from, before } = beginningWith(space, document);
  tx.deleteRange(stores.tails, from, before);
  tx.delete(stores.snapshots, [space, document]);
  tx.put(stores.documents, [space, document], restartedRow(last));
}

const restartedRow = (last: number): DocumentRow => ({
  last: last + 1,
  snapshot: last + 1,
  bytes: 0,
  newest: 0,
});

/** Stores the snapshot at the start of the tail, and keeps the updates appended since. */
export async function putSnapshot(
  tx: Writing,
  space: SpaceTag,
  document: DocumentId,
  bytes: Uint8Array,
  vector: VersionVector,
): Promise<void> {
  const { snapshot: upTo } = await documentRow(tx, space, document);
  const snapshot: Snapshot = { bytes, upTo, vector };
  tx.put(stores.snapshots, [space, document], snapshot);
}
