/**
 * The views' interface to a note's comment threads and drafts. A comment is a chat message: its key
 * identifies it in this tab, and once stored it has a name, the same on every device.
 */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import type { CommentMark, CommentPlace } from "@skein/shared/note/comment-places.ts";
import type { SuggestionState } from "@skein/shared/note/suggestions.ts";
import type { Observable } from "../../platform/observable.ts";
import type { Message } from "../chat/api.ts";
import type { Space } from "../../engine/space.ts";

/** Identifies an input: on the note, on a range (`words`), a suggestion, a reply or an edit. */
export type DraftName = "note" | `${"words" | "suggest" | "answer" | "edit"} ${string}`;

export const draftName = {
  note: "note",
  words: ({ from, to }: CommentPlace): DraftName => `words ${toHex(from)} ${toHex(to)}`,
  suggest: ({ from, to }: CommentPlace): DraftName => `suggest ${toHex(from)} ${toHex(to)}`,
  /** @param thread the thread's name. `edit` likewise takes a message name. */
  answer: (thread: string): DraftName => `answer ${thread}`,
  edit: (message: string): DraftName => `edit ${message}`,
} as const;

/** A range on which the user writes a comment or, if `isSuggestion`, its new text. */
export interface DraftPlace extends CommentPlace {
  readonly isSuggestion?: boolean;
}

export interface CommentDrafts {
  /** The text ranges that have a draft, newest first. */
  readonly places: Observable<readonly DraftPlace[]>;
  of(name: DraftName): string;
  /** Stores a draft. `place` is required for comments on a text range. */
  keep(name: DraftName, text: string, place?: DraftPlace): void;
  /** Deletes a draft. If `sent` is given, does so only if the draft still equals it. */
  forget(name: DraftName, sent?: string): void;
}

export interface CommentThread {
  /** The suggestion's name, or else that of the first comment, or its key until it is stored. */
  readonly name: string;
  readonly mark: CommentMark;
  /** Oldest first. A thread with no readable message is omitted, unless it is a suggestion. */
  readonly messages: readonly Message[];
  /** `mark.isResolved` then tells whether it is decided. */
  readonly suggestion?: SuggestionState;
  /** The messages that only announce the suggestion. They are not in `messages`. */
  readonly announcements?: readonly Message[];
}

export type NoteComments = Awaited<ReturnType<Space["comments"]["open"]>>;
