/** View options that are set in a note's menu and applied by its editor. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { Cell, type Observable } from "../../platform/observable.ts";
import { justReadKey } from "../../platform/place-keys.ts";
import { RememberedIds } from "../../ui/remembered-ids.ts";

/** The note in which author highlighting is on. */
export const authorsShownIn = new Cell<DocumentId | undefined>(undefined);

/** The notes put in reading view to avoid accidental edits. Stored in this browser. */
const readingViewIds = new RememberedIds(justReadKey);

export const inReadingView: Observable<ReadonlySet<string>> = readingViewIds.ids;

/** The notes in which the user has chosen to edit since this page loaded. */
export const chosenToEdit = new Cell<ReadonlySet<DocumentId>>(new Set());

export function setReadingView(note: DocumentId, isJustRead: boolean): void {
  if (!isJustRead) chosenToEdit.set(new Set(chosenToEdit.get()).add(note));
  readingViewIds.set(note, isJustRead);
}
