/** Removes whole documents from a device's derived rows and logs. Repeating it is harmless. */
import type { PlacedFile } from "../chat/file.ts";
import type { DocumentId, ReplicaId, SpaceTag } from "../id/id.ts";
import type { VerifyingSuite } from "../log/suite.ts";
import { amendmentStores } from "./amendment-rows.ts";
import { deleteChunkRows } from "./chunk-rows.ts";
import type { DecryptedEntry } from "../device/delivery.ts";
import { putRelayErasure } from "./expiry-queue.ts";
import { erasureStores, eraseInSegment } from "./erasure.ts";
import { beginningWith } from "../device/key.ts";
import type { Kv, Writing } from "../device/kv.ts";
import { deleteRetainedEdits } from "../device/retained-edit-rows.ts";
import { stores } from "../device/stores.ts";
import { indexPartOf } from "./note-index-rows.ts";

export type EntryPosition = Pick<DecryptedEntry, "replica" | "seq" | "hash">;

/** Their keys start with [space, document]. */
const documentStores = [
  stores.documents,
  stores.tails,
  stores.snapshots,
  stores.versions,
  stores.operations,
  stores.deferred,
  stores.channels,
  stores.messages,
  ...amendmentStores,
  stores.files,
  stores.drafts,
  stores.draftFiles,
];
const documentsAtOnce = 64;

function deleteUnder(tx: Writing, store: string, ...prefix: [...string[], string]): void {
  const { from, before } = beginningWith(...prefix);
  tx.deleteRange(store, from, before);
}

export async function deleteDocumentRows(
  kv: Kv,
  space: SpaceTag,
  documents: readonly DocumentId[],
): Promise<void> {
  for (let at = 0; at < documents.length; at += documentsAtOnce) {
    await kv.write([...documentStores, stores.words], "relaxed", async (tx) => {
      // Releases up to 0.5.0 cached the text of all notes' tasks in this row.
      tx.delete(stores.words, [space, "tasks"]);
      for (const document of documents.slice(at, at + documentsAtOnce)) {
        tx.delete(stores.words, [space, "tasks", indexPartOf(document)]);
        for (const { value } of await tx.range(stores.files, beginningWith(space, document)))
          deleteChunkRows(tx, space, document, value as PlacedFile);
        for (const store of documentStores) deleteUnder(tx, store, space, document);
        deleteRetainedEdits(tx, space, document);
        for (const kind of ["note", "lease", "span", "stretch"])
          deleteUnder(tx, stores.words, space, kind, document);
      }
    });
  }
}

/**
 * Erases the entries that this device holds, and queues the relay's orders (body-drops.ts).
 * @param entries ascending within each log.
 */
export async function eraseEntries(
  kv: Kv,
  suite: VerifyingSuite,
  space: SpaceTag,
  entries: readonly EntryPosition[],
  mayCommand: (log: ReplicaId) => boolean,
): Promise<void> {
  for (const [replica, all] of Map.groupBy(entries, (entry) => entry.replica)) {
    if (mayCommand(replica)) await queueRelayErasure(kv, space, all);
    const hashes = new Map(all.map(({ seq, hash }) => [seq, hash]));
    for (const seq of hashes.keys()) {
      const erased = await kv.write(erasureStores, "relaxed", (tx) =>
        eraseInSegment(tx, suite, space, replica, seq, hashes),
      );
      for (const each of erased) hashes.delete(each);
    }
  }
}

export const queueRelayErasure = (
  kv: Kv,
  space: SpaceTag,
  entries: readonly EntryPosition[],
): Promise<void> =>
  kv.write([stores.expiries], "relaxed", async (tx) => {
    for (const entry of entries) putRelayErasure(tx, space, { ...entry, dueMs: 0 });
  });
