/** What is asked for in the menu of a note, and shown by its editor. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { Cell, type Observable } from "../../platform/observable.ts";
import { justReadKey } from "../../platform/place-keys.ts";
import { RememberedIds } from "../../ui/remembered-ids.ts";

/** In which note the text shows who wrote it. */
export const authorsShownIn = new Cell<DocumentId | undefined>(undefined);

/** Notes that somebody reads who may write in them, and wants to touch nothing: remembered in this browser. */
const justReads = new RememberedIds(justReadKey);

export const justRead: Observable<ReadonlySet<string>> = justReads.ids;

export function readOnlyHere(note: DocumentId, isJustRead: boolean): void {
  justReads.set(note, isJustRead);
}
