/** Comment threads on a note, and their drafts. */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import type { CommentMark, CommentPlace } from "@skein/shared/note/comment-places.ts";
import type { Observable } from "../../platform/observable.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Message, OpenChannel, PostResult } from "./chat.ts";

/** One field. */
export type DraftName = "note" | `${"words" | "answer" | "edit"} ${string}`;

export const draftName = {
  note: "note",
  words: ({ from, to }: CommentPlace): DraftName => `words ${toHex(from)} ${toHex(to)}`,
  /** @param thread by its name, as `message`. */
  answer: (thread: string): DraftName => `answer ${thread}`,
  edit: (message: string): DraftName => `edit ${message}`,
} as const;

export interface CommentDrafts {
  /** Words on which somebody has begun to comment, the last ones first. */
  readonly places: Observable<readonly CommentPlace[]>;
  of(name: DraftName): string;
  /** @param place of those about words. */
  keep(name: DraftName, text: string, place?: CommentPlace): void;
  /** @param sent only if that is still all of it. */
  forget(name: DraftName, sent?: string): void;
}

export interface CommentThread {
  /** By which others name it; that of a comment which is not committed yet is its key. */
  readonly name: string;
  readonly mark: CommentMark;
  /** Oldest first; those without anything that is left to read are no threads. */
  readonly messages: readonly Message[];
}

export interface NoteComments {
  /** In the order in which they began. */
  readonly threads: Observable<readonly CommentThread[]>;
  readonly note: DocumentId;
  readonly channel: OpenChannel;
  readonly drafts: CommentDrafts;
  /** Begins a thread, about some words or (undefined) the whole note. */
  add(text: string, place: CommentPlace | undefined): Promise<PostResult>;
  answer({ name }: CommentThread, text: string): Promise<PostResult>;
  /** An own comment, by its key. */
  edit(key: string, text: string): Promise<PostResult>;
  resolve({ name }: CommentThread, isResolved: boolean): void;
  /** An own comment. Returns how to take that back, for some seconds; false when it is too late. */
  remove({ name, mark, messages }: CommentThread, key: string): () => boolean;
  close(): void;
}
