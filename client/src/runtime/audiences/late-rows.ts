/** Finds the rows that were added to a list's original by a device that had not heard of its move. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { NoteRef } from "./note-ref.ts";

/** The original may already be deleted. Omits rows that are shared, which cannot move. */
export function lateRowsOf({ space, note }: NoteRef): NoteRef[] {
  const tree = space.catalog.tree.get();
  const { moves } = space.core.rules.deletions;
  // A restored original is an independent note.
  const wasMoved = (id: DocumentId): boolean => moves.get().some(({ original }) => original === id);
  const hasGuests = (id: DocumentId): boolean =>
    space.guestLinks.get()?.some((link) => link.note === id && link.state === "open") === true;
  return tree
    .childrenOf(tree.get(note) && note)
    .filter(({ parent, kind, trashed }) => parent === note && kind === "page" && !trashed)
    .filter(({ id, published }) => published === undefined && !hasGuests(id) && !wasMoved(id))
    .map(({ id }) => ({ space, note: id }));
}

export const takesRows = ({ space, note }: NoteRef): boolean => {
  const tree = space.catalog.tree.get();
  return (
    space.core.mayWrite &&
    tree.get(note) !== undefined &&
    !tree.is("trashed", note) &&
    !tree.is("locked", note)
  );
};
