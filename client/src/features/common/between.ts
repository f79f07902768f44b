/**
 * State shared between the note editor and the comments panel, which are in different parts of the
 * component tree.
 */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { CommentPlace } from "@skein/shared/note/comment-places.ts";
import { Cell } from "../../platform/observable.ts";

/** The text range on which the user is writing a comment. */
export const commentedRange = new Cell<
  { readonly note: DocumentId; readonly place: CommentPlace } | undefined
>(undefined);

/**
 * A function, set by the editor, that starts a comment on its selection. The panel calls it when it
 * opens.
 */
export const commentOnSelection = new Cell<(() => void) | undefined>(undefined);

/**
 * A request to reveal a thread, by name: in the text (`threadInText`) or in the panel
 * (`threadInList`).
 */
export type ThreadRequest = { readonly note: DocumentId; readonly name: string } | undefined;
export const threadInText = new Cell<ThreadRequest>(undefined);
export const threadInList = new Cell<ThreadRequest>(undefined);

/**
 * The position of each thread in the open note. It is undefined if the commented text was deleted.
 */
export const threadPlaces = new Cell<
  { readonly note: DocumentId; readonly at: ReadonlyMap<string, number | undefined> } | undefined
>(undefined);

/** @public Former names, for programs written against earlier releases. */
export {
  commentedRange as commentedWords,
  commentOnSelection as selectedWords,
  type ThreadRequest as SoughtThread,
};
