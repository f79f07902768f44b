import type { NoteTree } from "@skein/shared/catalog/note-tree.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";

/** The list that has this note as a row. */
export function listHolding(tree: NoteTree, note: DocumentId): DocumentId | undefined {
  const parent = tree.parentOf(note);
  return parent && tree.get(parent)?.kind === "page" ? parent : undefined;
}
