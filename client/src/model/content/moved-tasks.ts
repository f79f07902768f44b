/**
 * Moves a note's tasks to where new content has them, so that a concurrent tick follows. Content has
 * no ids: a task is recognised by its first line, if no other task has the same one.
 */
import * as Y from "yjs";
import { moveBlock } from "@skein/shared/note/lines.ts";
import { type Content, Element, type Piece } from "./content.ts";

export interface Stored {
  readonly type: Y.XmlElement | Y.XmlText;
  readonly piece: Piece;
}

const firstLineOf = (piece: Piece): string | undefined =>
  piece instanceof Element && piece.name === "taskItem" ? piece.children[0]?.key : undefined;

const mayHoldTasks = (piece: Piece): piece is Element =>
  piece instanceof Element && piece.name !== "table";

export class MovedTasks<Part extends Stored> {
  readonly #parts = new Map<string | undefined, Part>();
  readonly #moves: (readonly [placeholder: Y.XmlElement, part: Part, now: Piece])[] = [];
  readonly #deleted = new Set<Stored["type"]>();

  constructor(
    root: Y.XmlFragment,
    content: Content,
    partsOf: (type: Y.XmlFragment) => readonly Part[],
  ) {
    const piecesIn = (pieces: Content): Piece[] =>
      pieces.filter(mayHoldTasks).flatMap((piece) => [piece, ...piecesIn(piece.children)]);
    const partsIn = (type: Y.XmlFragment): Part[] =>
      partsOf(type).flatMap((part) =>
        mayHoldTasks(part.piece) && part.piece.children.length > 0
          ? [part, ...partsIn(part.type as Y.XmlElement)]
          : [],
      );
    const wanted = Map.groupBy(piecesIn(content), firstLineOf);
    wanted.delete(undefined);
    if (wanted.size === 0) return;
    for (const [line, [part, twin]] of Map.groupBy(partsIn(root), ({ piece }) =>
      firstLineOf(piece),
    )) {
      if (part && !twin && wanted.get(line)?.length === 1) this.#parts.set(line, part);
    }
  }

  /** False if either is a recognised task and the other is not that task. */
  mayPair(a: Piece, b: Piece): boolean {
    return this.#parts.get(firstLineOf(a)) === this.#parts.get(firstLineOf(b));
  }

  /** What to insert for a recognised task. `finish` replaces it. */
  placeholderFor(piece: Piece): Y.XmlElement | undefined {
    const part = this.#parts.get(firstLineOf(piece));
    if (part === undefined) return undefined;
    const placeholder = new Y.XmlElement("taskItem");
    this.#moves.push([placeholder, part, piece]);
    this.#deleted.add(placeholder);
    return placeholder;
  }

  /** A block is deleted only after the tasks have moved out of it. */
  deleteLater({ type, piece }: Part): void {
    if (!this.#parts.has(firstLineOf(piece))) this.#deleted.add(type);
  }

  /** @param update Writes a moved task's new content, which may move further tasks. */
  finish(transaction: Y.Transaction, update: (part: Part, now: Piece) => void): void {
    for (const [placeholder, part, now] of this.#moves) {
      moveBlock(part.type as Y.XmlElement, placeholder.parent as Y.XmlElement, placeholder);
      update(part, now);
    }
    this.deleteRest(transaction);
  }

  protected deleteRest(transaction: Y.Transaction): void {
    for (const type of this.#deleted) type._item?.delete(transaction);
  }
}
