/**
 * Reports how far the user has read in this tab to the leader tab, which stores and syncs it. After
 * a change of leader, it repeats what is not stored yet.
 */
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import type { ReadMarks } from "./read-marks.ts";
import type { Space } from "../../engine/space.ts";

export class ReadReporter {
  readonly close: () => void;
  readonly #space: Space;
  readonly #marks: ReadMarks;

  constructor(space: Space, marks: ReadMarks) {
    this.#space = space;
    this.#marks = marks;
    this.close = space.link.onLed(space.tag, () =>
      marks.unkept.forEach((document) => this.#reportMark(document)),
    );
  }

  read(document: DocumentId, vector: ReadonlyMap<ReplicaId, number>): void {
    if (this.#marks.saw(document, vector)) this.#reportMark(document);
  }

  #reportMark(document: DocumentId): void {
    const vector = this.#marks.mark(document);
    this.#space.link.wish({ kind: "read", space: this.#space.tag, document, vector });
  }
}
