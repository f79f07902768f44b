/** What the text of a note and the list of its comments tell each other: they stand in different parts of the app. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { CommentPlace } from "@skein/shared/note/comment-places.ts";
import { Cell } from "../../platform/observable.ts";

/** Words on which somebody wants to comment. */
export const commentedWords = new Cell<
  { readonly note: DocumentId; readonly place: CommentPlace } | undefined
>(undefined);

/** What is selected in the note that is open, for whoever comes to the list to comment on it. */
export const selectedWords = new Cell<(() => void) | undefined>(undefined);

/** A thread, by its name, that is to be seen in the text (from the list), or in the list (from the text). */
export type SoughtThread = { readonly note: DocumentId; readonly name: string } | undefined;
export const threadInText = new Cell<SoughtThread>(undefined);
export const threadInList = new Cell<SoughtThread>(undefined);

/** Where threads stand in the text that is shown; undefined for those whose words are gone. */
export const threadPlaces = new Cell<
  { readonly note: DocumentId; readonly at: ReadonlyMap<string, number | undefined> } | undefined
>(undefined);
