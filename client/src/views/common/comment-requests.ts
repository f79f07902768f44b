/** State shared by the note editor and the comments panel, which are far apart in the tree. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { Cell } from "../../platform/observable.ts";
import type { DraftPlace } from "../../runtime/comments/api.ts";

interface CommentedRange {
  readonly note: DocumentId;
  readonly place: DraftPlace;
  /** Returns the focus to the text. */
  readonly onDone?: () => void;
}

/** The text range on which the user is writing a comment or a suggestion. */
export const commentedRange = new Cell<CommentedRange | undefined>(undefined);

/** Set by the editor to start a comment on its selection. The panel calls it on opening. */
export const commentOnSelection = new Cell<(() => void) | undefined>(undefined);

/** Set by the editor to start a suggestion on its selection, if the user may make one. */
export const suggestOnSelection = new Cell<(() => void) | undefined>(undefined);

/** A request to reveal a thread in the text (`threadInText`) or the panel (`threadInList`). */
export type ThreadRequest = { readonly note: DocumentId; readonly name: string } | undefined;
export const threadInText = new Cell<ThreadRequest>(undefined);
export const threadInList = new Cell<ThreadRequest>(undefined);

/** The position of each thread in the open note. Undefined if its text was deleted. */
export const threadPlaces = new Cell<
  { readonly note: DocumentId; readonly at: ReadonlyMap<string, number | undefined> } | undefined
>(undefined);
