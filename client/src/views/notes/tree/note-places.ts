/** Computes the destination of a note that is dragged onto another or moved by keyboard. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { CatalogNote } from "@skein/shared/catalog/catalog-view.ts";
import type { Place } from "@skein/shared/catalog/catalog.ts";
import type { NoteTree } from "@skein/shared/catalog/note-tree.ts";
import { direction } from "../../../language/t.ts";

export interface NotePlace {
  readonly parent: DocumentId | undefined;
  readonly place: Place;
}

export type Side = "before" | "in" | "after";

/** Returns undefined if the note would be moved into itself. */
export function placeBeside(
  tree: NoteTree,
  note: DocumentId,
  side: Side,
  other: DocumentId,
): NotePlace | undefined {
  if (tree.isWithin(other, note)) return undefined;
  if (side === "in") return { parent: other, place: "last" };
  const parent = tree.parentOf(other);
  if (side === "after") return { parent, place: { after: other } };
  const siblings = tree.childrenOf(parent).filter(({ id }) => id !== note);
  const above = siblings[siblings.findIndex(({ id }) => id === other) - 1];
  return { parent, place: above === undefined ? "first" : { after: above.id } };
}

/** ↑ and ↓ move among siblings, → into the folder above, and ← out of the current folder. */
export function placeByKey(tree: NoteTree, note: DocumentId, key: string): NotePlace | undefined {
  const parent = tree.parentOf(note);
  const siblings = tree.childrenOf(parent).filter(({ id }) => tree.isListed(id));
  const at = siblings.findIndex(({ id }) => id === note);
  const beside = (side: Side, other: CatalogNote | undefined) =>
    other && placeBeside(tree, note, side, other.id);
  switch (key) {
    case "ArrowUp":
      return beside("before", siblings[at - 1]);
    case "ArrowDown":
      return beside("after", siblings[at + 1]);
    case direction === "rtl" ? "ArrowLeft" : "ArrowRight":
      return beside(
        "in",
        siblings.slice(0, at).findLast(({ kind }) => kind === "folder"),
      );
    case direction === "rtl" ? "ArrowRight" : "ArrowLeft":
      return parent === undefined ? undefined : placeBeside(tree, note, "after", parent);
    default:
      return undefined;
  }
}

/** Returns the note's current place, for undoing a move. */
export function placeOfNote(tree: NoteTree, note: DocumentId): NotePlace {
  const parent = tree.parentOf(note);
  const siblings = tree.childrenOf(parent);
  const above = siblings[siblings.findIndex(({ id }) => id === note) - 1];
  return { parent, place: above === undefined ? "first" : { after: above.id } };
}
