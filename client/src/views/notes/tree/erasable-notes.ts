/** Chooses the notes that the trash offers to delete permanently. */
import type { NoteTree } from "@skein/shared/catalog/note-tree.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";

/**
 * Includes the rows of lists, which the trash does not show. A lock can cross a trashing, and then
 * protects its notes and the folders around them.
 */
export function erasableNotes(tree: NoteTree): ReadonlySet<DocumentId> {
  const trashed = tree.notes.map(({ id }) => id).filter((id) => tree.is("trashed", id));
  const erasable = new Set(trashed);
  for (const locked of trashed.filter((id) => tree.is("locked", id))) {
    let at: DocumentId | undefined = locked;
    while (at !== undefined && erasable.delete(at)) at = tree.parentOf(at);
  }
  return erasable;
}
