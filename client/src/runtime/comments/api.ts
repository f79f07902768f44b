/**
 * The views' interface to a note's comment threads and drafts. A comment is a chat message: its key
 * identifies it in this tab, and once stored it has a name, the same on every device.
 */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import type { CommentMark, CommentPlace } from "@skein/shared/note/comment-places.ts";
import type { Observable } from "../../platform/observable.ts";
import type { Message } from "../chat/api.ts";
import type { Space } from "../../engine/space.ts";

/** Identifies an input: on the note, on a text range (`words`), a reply (`answer`) or an edit. */
export type DraftName = "note" | `${"words" | "answer" | "edit"} ${string}`;

export const draftName = {
  note: "note",
  words: ({ from, to }: CommentPlace): DraftName => `words ${toHex(from)} ${toHex(to)}`,
  /** @param thread the thread's name. `edit` likewise takes a message name. */
  answer: (thread: string): DraftName => `answer ${thread}`,
  edit: (message: string): DraftName => `edit ${message}`,
} as const;

export interface CommentDrafts {
  /** The text ranges that have a draft comment, newest first. */
  readonly places: Observable<readonly CommentPlace[]>;
  of(name: DraftName): string;
  /** Stores a draft. `place` is required for comments on a text range. */
  keep(name: DraftName, text: string, place?: CommentPlace): void;
  /** Deletes a draft. If `sent` is given, does so only if the draft still equals it. */
  forget(name: DraftName, sent?: string): void;
}

export interface CommentThread {
  /** The name of the first comment, or its key until it is stored. */
  readonly name: string;
  readonly mark: CommentMark;
  /** Oldest first. A thread with no readable message is omitted. */
  readonly messages: readonly Message[];
}

export type NoteComments = Awaited<ReturnType<Space["comments"]["open"]>>;
