/**
 * Reports how far the user has read in this tab to the leader tab, which stores and syncs it. After
 * a change of leader, it repeats what is not stored yet.
 */
import type { DocumentId, ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import type { LeaderLink } from "../../engine/core/leader-link.ts";
import type { ReadMarks } from "./read-marks.ts";

export class ReadReporter {
  readonly close: () => void;
  readonly #tag: SpaceTag;
  readonly #link: LeaderLink;
  readonly #marks: ReadMarks;

  constructor(tag: SpaceTag, link: LeaderLink, marks: ReadMarks) {
    this.#tag = tag;
    this.#link = link;
    this.#marks = marks;
    this.close = link.onLed(tag, () =>
      marks.unkept.forEach((document) => this.#reportMark(document)),
    );
  }

  read(document: DocumentId, vector: ReadonlyMap<ReplicaId, number>): void {
    if (this.#marks.saw(document, vector)) this.#reportMark(document);
  }

  #reportMark(document: DocumentId): void {
    const vector = this.#marks.mark(document);
    this.#link.wish({ kind: "read", space: this.#tag, document, vector });
  }
}
