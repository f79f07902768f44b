/** Deletes the stored titles, tags and names of erased items. */
import { noteOfTexts } from "../catalog/item-fields.ts";
import { beginningWith } from "../device/key.ts";
import type { Kv } from "../device/kv.ts";
import type { KeptOperation } from "../device/operation-rows.ts";
import { restartTail } from "../device/snapshot/restart-tails.ts";
import { stores } from "../device/stores.ts";
import { appendUpdates, documentState } from "../device/tail-rows.ts";
import type { DocumentId, SpaceTag } from "../id/id.ts";
import type { CatalogDocuments } from "../log/known-document.ts";

/**
 * Deletes the titles, icons and tags of erased notes, and the first catalog if that is erased. Update
 * numbers keep growing, because they show whether the cached catalog is current.
 */
export async function deleteCatalogTexts(
  kv: Kv,
  space: SpaceTag,
  { catalogFields, firstCatalog }: CatalogDocuments,
  documents: readonly DocumentId[],
): Promise<void> {
  if (documents.length === 0) return;
  const erased = new Set<DocumentId | undefined>(documents);
  const scope = [stores.documents, stores.tails, stores.snapshots, stores.pending, stores.deferred];
  await kv.write(scope, "relaxed", async (tx) => {
    if (erased.has(firstCatalog)) await restartTail(tx, space, firstCatalog);
    // `skein/browser` parks them first.
    for (const { key, value } of await tx.range(
      stores.deferred,
      beginningWith(space, catalogFields),
    ))
      if (erased.has(noteOfTexts(value as KeptOperation))) tx.delete(stores.deferred, key);
    const { updates } = await documentState(tx, space, catalogFields);
    const left = updates.filter((update) => !erased.has(noteOfTexts(update)));
    if (left.length === updates.length) return;
    await restartTail(tx, space, catalogFields);
    if (left.length > 0) await appendUpdates(tx, space, catalogFields, left);
  });
}
