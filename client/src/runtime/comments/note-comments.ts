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
import {
  linkSuggestion,
  type SuggestionState,
  suggestionStates,
} from "@skein/shared/note/suggestions.ts";
import { isSuggestionMessage } from "../../model/chat/suggestion-message.ts";
import type { Message, OpenChannel, PostResult } from "../chat/api.ts";
import type { OpenNote } from "../notes/api.ts";
import { Cell, derived, type Observable } from "../../platform/observable.ts";
import { CommentDrafts } from "./comment-drafts.ts";
import { type CommentThread, type DraftName, draftName } from "./api.ts";
import { getOrInsert } from "@skein/shared/bytes/maps.ts";

/** The note's document. Opening it for comments does not count as viewing the note. */
export type CommentedNote = Pick<OpenNote, "id" | "doc" | "readOnly" | "close">;

const unmarked: CommentMark = { place: undefined, isResolved: false };

interface Records {
  readonly marks: ReadonlyMap<string, CommentMark>;
  readonly suggestions: ReadonlyMap<string, SuggestionState>;
}

export class NoteComments {
  /** Oldest first, and then the suggestions. */
  readonly threads: Observable<readonly CommentThread[]>;
  readonly note: DocumentId;
  readonly doc: CommentedNote["doc"];
  /** Whether the note's text cannot be changed, as when it is locked. */
  readonly readOnly: Observable<boolean>;
  readonly channel: OpenChannel;
  readonly drafts: CommentDrafts;
  readonly #note: CommentedNote;
  readonly #undo: () => void;

  constructor(note: CommentedNote, channel: OpenChannel) {
    this.note = note.id;
    this.doc = note.doc;
    this.readOnly = note.readOnly;
    this.channel = channel;
    this.drafts = new CommentDrafts(channel);
    this.#note = note;
    const read = (): Records => ({
      marks: commentMarks(note.doc),
      suggestions: suggestionStates(note.doc),
    });
    const records = new Cell(read());
    this.#undo = watchComments(note.doc, () => records.set(read()));
    this.threads = derived([channel.messages, records], (messages, now) =>
      threadsOf(messages, now, (key) => channel.nameOf(key)),
    );
  }

  /** Starts a thread on a text range, or on the whole note if `place` is undefined. */
  async add(text: string, place: CommentPlace | undefined): Promise<PostResult> {
    const posted = await this.channel.post(text);
    if (place === undefined) return this.#clearDraftWhenCommitted(posted, draftName.note, text);
    const name = posted.kind === "posted" ? await this.#nameOf(posted.message) : undefined;
    if (name !== undefined) placeComment(this.doc, name, place);
    return this.#clearDraftWhenCommitted(posted, draftName.words(place), text);
  }

  async answer({ name, suggestion }: CommentThread, text: string): Promise<PostResult> {
    const parent = suggestion === undefined ? name : suggestion.messages[0];
    return this.#clearDraftWhenCommitted(
      await (parent === undefined ? this.startThread(name, text) : this.channel.post(text, parent)),
      draftName.answer(name),
      text,
    );
  }

  /** Posts the first message about a suggestion. Resolves once it is committed. */
  async startThread(suggestion: string, text: string): Promise<PostResult> {
    const posted = await this.channel.post(text);
    const name = posted.kind === "posted" ? await this.#nameOf(posted.message) : undefined;
    if (name !== undefined) linkSuggestion(this.doc, suggestion, name);
    return posted;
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
    resolveComment(this.doc, name, isResolved);
  }

  /**
   * Deletes one of the user's comments. Returns an undo function, which works for a few seconds and
   * then returns false.
   */
  remove({ name, mark, messages, suggestion }: CommentThread, key: string): () => boolean {
    const undoRemoval = this.channel.remove(key);
    const isLast =
      suggestion === undefined &&
      messages.every((message) => message.key === key || message.isDeleted);
    if (isLast) forgetComment(this.doc, name);
    return () => {
      const isBack = undoRemoval();
      if (isBack && isLast && mark.place !== undefined) {
        placeComment(this.doc, name, mark.place);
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
  { marks, suggestions }: Records,
  nameOf: (key: string) => string | undefined,
): readonly CommentThread[] {
  const threads = new Map<string, Message[]>();
  const roots = new Map<string, string>();
  for (const { name, messages: linked } of suggestions.values())
    for (const message of linked) roots.set(message, name);
  for (const message of messages) {
    const name = nameOf(message.key) ?? message.key;
    const above = message.answers?.message;
    const root = above === undefined ? (roots.get(name) ?? name) : (roots.get(above) ?? above);
    roots.set(name, root);
    getOrInsert(threads, root, () => []).push(message);
  }
  const suggested = Array.from(suggestions, ([name, suggestion]): CommentThread => {
    const all = threads.get(name) ?? [];
    const announcements = all.filter(
      ({ answers, text, isDeleted }) => !answers && (isDeleted || isSuggestionMessage(text)),
    );
    const mark = { place: marks.get(name)?.place, isResolved: suggestion.decision !== undefined };
    const written = all.filter((each) => !announcements.includes(each));
    return { name, mark, suggestion, announcements, messages: written };
  });
  const commented = [...threads]
    .filter(([name]) => !suggestions.has(name))
    .filter(([, thread]) => thread.some(({ isDeleted }) => !isDeleted))
    .filter(([name, thread]) => thread.length > 1 || marks.get(name)?.isRepeat !== true)
    .map(([name, thread]) => ({ name, mark: marks.get(name) ?? unmarked, messages: thread }));
  return [...commented, ...suggested];
}
