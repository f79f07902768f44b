/** The error of a change that a note's or folder's lock forbids. */
import type { CatalogNote } from "@skein/shared/catalog/catalog-view.ts";
import { lockHolder } from "@skein/shared/catalog/note-lock.ts";
import type { NoteTree } from "@skein/shared/catalog/note-tree.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { shownTitle } from "../../model/note/note-labels.ts";
import { Refusal } from "../../platform/refusal.ts";

export class NoteLocked extends Refusal {
  constructor({ title }: CatalogNote) {
    super(t("“{name}” is locked. Unlock it first.", { name: shownTitle(title) }));
  }
}

/** For work that must not start if it cannot finish. The catalog checks its own edits. */
export function checkUnlocked(tree: NoteTree, note: DocumentId | undefined): void {
  const holder = lockHolder(tree, note);
  if (holder !== undefined) throw new NoteLocked(holder);
}
