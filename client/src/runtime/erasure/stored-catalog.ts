/**
 * Reads the catalog, the space's list of notes and channels, from the database, for an owner's
 * checks before erasing notes. The tab's own view stays stale when a refresh fails.
 */
import { noteOfTexts } from "@skein/shared/catalog/item-fields.ts";
import type { OpId } from "@skein/shared/crdt/crdt.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { commentsOn } from "@skein/shared/note/comments-channel.ts";
import { NoteTree } from "@skein/shared/catalog/note-tree.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { readCatalog } from "../catalog/catalog-engine.ts";

interface StoredCatalog {
  readonly tree: NoteTree;
  /**
   * The ids that hold messages. Any editor can list one of them as a note, and erasing that would
   * erase the messages.
   */
  readonly channels: ReadonlySet<DocumentId>;
}

export async function readStoredCatalog(core: SpaceCore): Promise<StoredCatalog> {
  const { queries, suite } = core.device;
  const withMessages = await queries.channels(core.tag);
  const { catalog } = await readCatalog(core);
  const { view, damage } = catalog;
  catalog.close();
  if (damage !== undefined) throw new Error(`the catalog cannot be read: ${damage}`);
  return {
    tree: new NoteTree(view.notes),
    channels: new Set([
      ...withMessages.keys(),
      ...view.channels.map(({ id }) => id),
      ...view.notes.map(({ id }) => commentsOn(suite, id)),
    ]),
  };
}

/** The operations that hold a note's titles, icons and tags. */
export async function textOperationsOf(
  { device, tag, documents }: SpaceCore,
  note: DocumentId,
): Promise<OpId[]> {
  const { updates } = await device.models.document(tag, documents.catalogFields);
  return updates.filter((update) => noteOfTexts(update) === note).map(({ id }) => id);
}

/** Leaves out deleted notes, and the ids of channels and built-in documents. */
export async function restorableAmong(
  core: SpaceCore,
  ids: readonly DocumentId[],
): Promise<DocumentId[]> {
  const { channels } = await readStoredCatalog(core);
  const excluded = new Set([
    ...channels,
    ...Object.values<DocumentId>({ ...core.documents }),
    ...core.rules.deletions.notesAt("confirm", "erase"),
  ]);
  return [...new Set(ids)].filter((id) => !excluded.has(id));
}
