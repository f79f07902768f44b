/**
 * Maps between notes and their comment channels. A channel's id is derived from its note's id, so
 * the reverse lookup needs a table.
 */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { VerifyingSuite } from "@skein/shared/log/suite.ts";
import { commentsOn } from "@skein/shared/note/comments-channel.ts";
import type { ChannelNews } from "../chat/api.ts";
import type { NoteRow } from "./api.ts";
import type { Observable } from "../../platform/observable.ts";

export class CommentedNotes {
  readonly #suite: VerifyingSuite;
  readonly #notes: Observable<readonly NoteRow[]>;
  readonly #channels = new Map<DocumentId, DocumentId>();
  readonly #notesByChannel = new Map<DocumentId, DocumentId>();

  constructor(suite: VerifyingSuite, notes: Observable<readonly NoteRow[]>) {
    this.#suite = suite;
    this.#notes = notes;
  }

  channelOf(note: DocumentId): DocumentId {
    let channel = this.#channels.get(note);
    if (channel === undefined) {
      channel = commentsOn(this.#suite, note);
      this.#channels.set(note, channel);
      this.#notesByChannel.set(channel, note);
    }
    return channel;
  }

  noteOf(channel: DocumentId): NoteRow | undefined {
    const notes = this.#notes.get();
    if (!this.#notesByChannel.has(channel)) for (const { id } of notes) this.channelOf(id);
    const note = this.#notesByChannel.get(channel);
    return note && notes.find(({ id }) => id === note);
  }

  /** The ids of the trashed notes and of the `deleted` ones, and of their comment channels. */
  trashed(deleted: Iterable<DocumentId> = []): ReadonlySet<DocumentId> {
    const notes = this.#notes.get().flatMap(({ id, trashed }) => (trashed ? [id] : []));
    return new Set([...notes, ...deleted].flatMap((id) => [id, this.channelOf(id)]));
  }

  /** Adds the note to each comment channel's unread state. Omits notes in the trash. */
  newsOf(news: readonly ChannelNews[]): readonly ChannelNews[] {
    return news.flatMap((each) => {
      const note = this.noteOf(each.channel);
      return note === undefined || note.trashed ? [] : [{ ...each, note: note.id }];
    });
  }
}
