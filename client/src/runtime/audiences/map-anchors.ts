/** Translates comment anchors between two documents that have similar text but no common history. */
import * as Y from "yjs";
import type { CommentPlace } from "@skein/shared/note/comment-places.ts";
import { noteContent } from "@skein/shared/note/note-schema.ts";
import { textsIn, plainTextOfXml } from "../import/saved-comments.ts";

const contextCharactersMax = 200;

/**
 * If the anchored text occurs several times, the match with the most context in common wins. If it
 * does not occur, the comment keeps only its quote.
 */
export function anchorMapper(from: Y.Doc, to: Y.Doc): (place: CommentPlace) => CommentPlace {
  const [source, target] = [new FlatText(from), new FlatText(to)];
  const common = (here: number, there: number, step: 1 | -1): number => {
    let count = 0;
    while (
      count < contextCharactersMax &&
      source.text[here + step * count] === target.text[there + step * count]
    )
      count++;
    return count;
  };
  return (place) => {
    const [start, end] = [source.offsetOf(place.from), source.offsetOf(place.to)];
    const sought = start >= 0 && start < end ? source.text.slice(start, end) : "";
    let best = { from: -1, to: -1, score: -1 };
    for (let at = -1; sought !== "" && (at = target.text.indexOf(sought, at + 1)) >= 0;) {
      const score = common(start - 1, at - 1, -1) + common(end, at + sought.length, 1);
      if (score > best.score) best = { from: at, to: at + sought.length, score };
    }
    return { ...place, from: target.positionAt(best.from, 0), to: target.positionAt(best.to, -1) };
  };
}

/** A note's content as one string. The offset -1 stands for a position outside the text. */
class FlatText {
  readonly text: string = "";
  readonly #doc: Y.Doc;
  readonly #parts: { readonly type: Y.XmlText; readonly start: number }[] = [];

  constructor(doc: Y.Doc) {
    this.#doc = doc;
    for (const type of textsIn(noteContent(doc))) {
      this.#parts.push({ type, start: this.text.length });
      this.text += `${plainTextOfXml(type)}\n`;
    }
  }

  offsetOf(position: Uint8Array): number {
    try {
      const at = Y.createAbsolutePositionFromRelativePosition(
        Y.decodeRelativePosition(position),
        this.#doc,
      );
      const part = this.#parts.find(({ type }) => type === at?.type);
      return at && part ? part.start + at.index : -1;
    } catch {
      // Anchors are unchecked input.
      return -1;
    }
  }

  positionAt(offset: number, side: 0 | -1): Uint8Array {
    const part = this.#parts.findLast(({ start }) => start <= offset);
    return Y.encodeRelativePosition(
      part
        ? Y.createRelativePositionFromTypeIndex(part.type, offset - part.start, side)
        : Y.createRelativePositionFromTypeIndex(noteContent(this.#doc), 0),
    );
  }
}
