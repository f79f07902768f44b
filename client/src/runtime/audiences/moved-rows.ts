/** Finds the rows that move to another audience with their list, and refuses a move that would fail midway. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { shownTitle } from "../../model/note/note-labels.ts";
import type { NoteRef } from "./note-ref.ts";
import { SharingRefused } from "./sharing-api.ts";

/** Each moved note gets its own records, and its own job that forwards late edits. */
export const movedRowsMax = 500;

export interface MovedRow {
  readonly id: DocumentId;
  /** The list, or the row that it is in. */
  readonly parent: DocumentId;
  readonly archived: boolean;
}

/** Parents come before their children. Rows in the trash stay there. */
export function rowsMovingWith({ space, note }: NoteRef): MovedRow[] {
  const tree = space.catalog.tree.get();
  const shared = space.guestLinks.get()?.filter(({ state }) => state === "open") ?? [];
  const rows: MovedRow[] = [];
  const open = [{ holder: note, parent: note }];
  for (const { holder, parent } of open) {
    for (const { id, kind, title, trashed, archived, published } of tree.childrenOf(holder)) {
      if (trashed) continue;
      if (published !== undefined || shared.some((link) => link.note === id))
        throw new SharingRefused(
          t("The row “{title}” is published or has guest links. Stop sharing it first.", {
            title: shownTitle(title),
          }),
        );
      // A folder has no text to move, so its notes take its place.
      open.push({ holder: id, parent: kind === "page" ? id : parent });
      if (kind === "page") rows.push({ id, parent, archived });
    }
  }
  if (rows.length > movedRowsMax)
    throw new SharingRefused(
      t(
        "A list with more than {count} rows cannot change its audience. Export it as CSV and import it there.",
        { count: movedRowsMax },
      ),
    );
  return rows;
}
