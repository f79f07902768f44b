/**
 * The comments on one note, while a view shows them. Comments are threads in a channel that belongs
 * to the note, anchored to ranges of its text.
 */
import type { DocumentId } from "@skein/shared/id/id.ts";
import {
  type CommentMark,
  commentMarks,
  type CommentPlace,
  forgetComment,
  placeComment,
  resolveComment,
  watchComments,
} from "@skein/shared/note/comment-places.ts";
import type { Message, OpenChannel, PostResult } from "../chat/api.ts";
import type { OpenNote } from "../notes/api.ts";
import { Cell, derived, type Observable } from "../../platform/observable.ts";
import { CommentDrafts } from "./comment-drafts.ts";
import { type CommentThread, type DraftName, draftName } from "./api.ts";
import { getOrInsert } from "@skein/shared/bytes/maps.ts";

/** The note's document. Opening it for comments does not count as viewing the note. */
export type CommentedNote = Pick<OpenNote, "id" | "doc" | "close">;

const unmarked: CommentMark = { place: undefined, isResolved: false };

export class NoteComments {
  /** Oldest first. */
  readonly threads: Observable<readonly CommentThread[]>;
  readonly note: DocumentId;
  readonly channel: OpenChannel;
  readonly drafts: CommentDrafts;
  readonly #note: CommentedNote;
  readonly #marks: Cell<ReadonlyMap<string, CommentMark>>;
  readonly #undo: () => void;

  constructor(note: CommentedNote, channel: OpenChannel) {
    this.note = note.id;
    this.channel = channel;
    this.drafts = new CommentDrafts(channel);
    this.#note = note;
    this.#marks = new Cell(commentMarks(note.doc));
    this.#undo = watchComments(note.doc, () => this.#marks.set(commentMarks(note.doc)));
    this.threads = derived([channel.messages, this.#marks], (messages, marks) =>
      threadsOf(messages, marks, (key) => channel.nameOf(key)),
    );
  }

  /** Starts a thread on a text range, or on the whole note if `place` is undefined. */
  async add(text: string, place: CommentPlace | undefined): Promise<PostResult> {
    const posted = await this.channel.post(text);
    if (place === undefined) return this.#clearDraftWhenCommitted(posted, draftName.note, text);
    const name = posted.kind === "posted" ? await this.#nameOf(posted.message) : undefined;
    if (name !== undefined) placeComment(this.#note.doc, name, place);
    return this.#clearDraftWhenCommitted(posted, draftName.words(place), text);
  }

  async answer({ name }: CommentThread, text: string): Promise<PostResult> {
    return this.#clearDraftWhenCommitted(
      await this.channel.post(text, name),
      draftName.answer(name),
      text,
    );
  }

  /** Edits one of the user's comments. */
  async edit(key: string, text: string): Promise<PostResult> {
    const name = this.channel.nameOf(key) ?? key;
    return this.#clearDraftWhenCommitted(
      await this.channel.edit(key, text),
      draftName.edit(name),
      text,
    );
  }

  resolve({ name }: CommentThread, isResolved: boolean): void {
    resolveComment(this.#note.doc, name, isResolved);
  }

  /**
   * Deletes one of the user's comments. Returns an undo function, which works for a few seconds and
   * then returns false.
   */
  remove({ name, mark, messages }: CommentThread, key: string): () => boolean {
    const undoRemoval = this.channel.remove(key);
    const isLast = messages.every((message) => message.key === key || message.isDeleted);
    if (isLast) forgetComment(this.#note.doc, name);
    return () => {
      const isBack = undoRemoval();
      if (isBack && isLast && mark.place !== undefined) {
        placeComment(this.#note.doc, name, mark.place);
      }
      return isBack;
    };
  }

  close(): void {
    this.#undo();
    this.channel.close();
    void this.#note.close();
  }

  /** Clears the draft only once the comment is committed, so a crash loses nothing. */
  #clearDraftWhenCommitted(result: PostResult, draft: DraftName, text: string): PostResult {
    if (result.kind === "posted") {
      void this.#nameOf(result.message).then(() => this.drafts.forget(draft, text));
    }
    return result;
  }

  /** Resolves with the comment's name (its id on all devices), which it gets when committed. */
  #nameOf(key: string): Promise<string | undefined> {
    const { messages } = this.channel;
    return new Promise((resolve) => {
      const look = () => {
        const name = this.channel.nameOf(key);
        if (name === undefined) return;
        undo();
        resolve(name);
      };
      const undo = messages.subscribe(look);
      look();
    });
  }
}

/** Groups messages into threads. A reply to a reply belongs to the root's thread. */
function threadsOf(
  messages: readonly Message[],
  marks: ReadonlyMap<string, CommentMark>,
  nameOf: (key: string) => string | undefined,
): readonly CommentThread[] {
  const threads = new Map<string, Message[]>();
  const roots = new Map<string, string>();
  for (const message of messages) {
    const name = nameOf(message.key) ?? message.key;
    const above = message.answers?.message;
    const root = above === undefined ? name : (roots.get(above) ?? above);
    roots.set(name, root);
    getOrInsert(threads, root, () => []).push(message);
  }
  return [...threads]
    .filter(([, thread]) => thread.some(({ isDeleted }) => !isDeleted))
    .filter(([name, thread]) => thread.length > 1 || marks.get(name)?.isRepeat !== true)
    .map(([name, thread]) => ({ name, mark: marks.get(name) ?? unmarked, messages: thread }));
}
