/** Saves the text of a note whose erased entries cannot be restored. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { SpaceCatalog } from "../catalog/catalog.ts";
import { duplicateNote } from "../notes/duplicate-note.ts";
import type { OpenNotes } from "../notes/open-notes.ts";

export interface NotesContext {
  readonly core: SpaceCore;
  readonly catalog: SpaceCatalog;
  readonly openNotes: OpenNotes;
}

/** Lists a copy after the note. Undefined if it has content that this version cannot copy. */
export async function copyNote(
  { core, catalog, openNotes }: NotesContext,
  note: DocumentId,
): Promise<DocumentId | undefined> {
  const tree = catalog.tree.get();
  const row = tree.get(note);
  if (row === undefined) return undefined;
  const copy = catalog.newNoteId();
  if (row.kind !== "folder") {
    const open = await openNotes.carry(copy);
    try {
      if ((await duplicateNote(openNotes, note, async () => copy)) === undefined) return undefined;
      await open.commit?.();
    } finally {
      await open.close();
    }
  }
  const parent = tree.parentOf(note);
  const plan = {
    ...row,
    id: copy,
    parent,
    place: { after: note },
    createdBy: row.createdBy ?? core.me,
  };
  await catalog.editNotes((engine, timeMs) =>
    engine.despiteLocks(() => engine.createNote(plan, timeMs)),
  );
  return copy;
}
