/** Lists the archived or trashed notes as rows, each folder before its contents. A list stands for its rows. */
import type { CatalogNote } from "@skein/shared/catalog/catalog-view.ts";
import type { NoteFlag, NoteTree } from "@skein/shared/catalog/note-tree.ts";

export interface FlaggedRow {
  readonly note: CatalogNote;
  readonly depth: number;
}

export function flaggedRows(tree: NoteTree, flag: NoteFlag): FlaggedRow[] {
  // A note that is both archived and trashed is listed only in the trash.
  const isAway = ({ id }: CatalogNote) =>
    tree.is(flag, id) && (flag === "trashed" || !tree.is("trashed", id));
  const isTop = (note: CatalogNote) => {
    const parent = tree.parentOf(note.id);
    return isAway(note) && (parent === undefined || !tree.is(flag, parent));
  };
  const open: FlaggedRow[] = tree.notes.filter(isTop).map((note) => ({ note, depth: 0 }));
  open.reverse();
  const rows: FlaggedRow[] = [];
  for (let next = open.pop(); next !== undefined; next = open.pop()) {
    const { depth } = next;
    rows.push(next);
    if (next.note.kind === "page") continue;
    const children = tree.childrenOf(next.note.id).filter(isAway).toReversed();
    for (const note of children) open.push({ note, depth: depth + 1 });
  }
  return rows;
}
