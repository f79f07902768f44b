/** Comments on a note are messages in a hidden channel. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Feature } from "../../engine/feature.ts";
import type { Space } from "../../engine/space.ts";
import { derived, type Observable } from "../../platform/observable.ts";
import type { NoteRow } from "../notes/api.ts";
import { CommentedNotes } from "../notes/commented-notes.ts";
import { notesFeature } from "../notes/feature.ts";
import { NoteComments } from "./note-comments.ts";
import { postAssignment, postLeftAssignments } from "./post-assignment.ts";
import { recordAssignment, recordedAssignments } from "./assignment-records.ts";

declare module "../../engine/space.ts" {
  interface Space {
    readonly comments: SpaceComments;
  }
}

class SpaceComments {
  readonly channels: CommentedNotes;
  readonly #space: Space;

  constructor(space: Space) {
    this.#space = space;
    this.channels = new CommentedNotes(space.core.device.suite, space.catalog.notes);
    // After a failure they stay recorded, so the next page load tries again.
    this.#postLeftAssignments().catch(() => {});
  }

  async open(note: DocumentId): Promise<NoteComments> {
    const [open, channel] = await Promise.all([
      this.#space.notes.loaded.carry(note),
      this.#space.chat.open(this.channels.channelOf(note)),
    ]);
    return new NoteComments({ ...open, id: note }, channel);
  }

  unreadCount(note: DocumentId): Observable<number> {
    const channel = this.channels.channelOf(note);
    return derived([this.#space.reads.news], (news) => news.get(channel)?.count ?? 0);
  }

  /** The note whose comments are in this channel. */
  noteOf(channel: DocumentId): NoteRow | undefined {
    return this.channels.noteOf(channel);
  }

  /** Posts a comment that announces a task. If the page closes first, the next page posts it. */
  async postAssignment(note: DocumentId, comment: string): Promise<void> {
    const record = recordAssignment(this.#space.core, note, comment);
    return postAssignment(this.#space, note, comment, record);
  }

  async #postLeftAssignments(): Promise<void> {
    const { core } = this.#space;
    await Promise.all([core.ready, core.device.shown]);
    if (core.isClosed || recordedAssignments(core).length === 0) return;
    await postLeftAssignments(this.#space);
  }
}

export const commentsFeature: Feature = {
  name: "comments",
  needs: [notesFeature],
  space: (space) => ({ comments: new SpaceComments(space) }),
};
