/**
 * When an edit moves or converts a text block, this makes the new Yjs block refer to the old text
 * instead of copying it, so that concurrent edits follow. A block is recognised by its text, if no
 * other block outside tables has the same.
 */
import * as Y from "yjs";
import { isTextBlock, setAttribute } from "@skein/shared/note/elements.ts";
import { takeOverLine } from "@skein/shared/note/lines.ts";
import { type Content, Element, isLine, keyOf, type Piece } from "./content.ts";
import { MovedTasks, type Stored } from "./moved-tasks.ts";

export const lineOf = (piece: Piece): string | undefined =>
  piece instanceof Element && isLine(piece.children) ? keyOf(piece.children) : undefined;

export const holdsBlocks = (piece: Piece): piece is Element =>
  piece instanceof Element && piece.name !== "table" && !isLine(piece.children);

export const leavesOf = (content: Content): Content =>
  content.flatMap((piece) => (holdsBlocks(piece) ? leavesOf(piece.children) : [piece]));

export class MovedLines<Part extends Stored> extends MovedTasks<Part> {
  readonly #blocks = new Map<string | undefined, Y.XmlElement>();
  readonly #references: (readonly [into: Y.XmlElement, from: Y.XmlElement])[] = [];
  /** A cache, because pairing looks up each piece many times. */
  readonly #sources = new Map<Piece, Y.XmlElement | undefined>();

  constructor(
    root: Y.XmlFragment,
    content: Content,
    partsOf: (type: Y.XmlFragment) => readonly Part[],
  ) {
    super(root, content, partsOf);
    const leavesIn = (type: Y.XmlFragment): Part[] =>
      partsOf(type).flatMap((part) =>
        holdsBlocks(part.piece) && part.piece.children.length > 0
          ? leavesIn(part.type as Y.XmlElement)
          : [part],
      );
    const wanted = Map.groupBy(leavesOf(content), lineOf);
    wanted.delete(undefined);
    for (const [line, [part, twin]] of Map.groupBy(leavesIn(root), ({ piece }) => lineOf(piece))) {
      const block = part?.type;
      if (isTextBlock(block) && !twin && wanted.get(line)?.length === 1)
        this.#blocks.set(line, block);
    }
  }

  override mayPair(a: Piece, b: Piece): boolean {
    return super.mayPair(a, b) && this.#sourceOf(a) === this.#sourceOf(b);
  }

  override placeholderFor(piece: Piece): Y.XmlElement | undefined {
    const source = this.#sourceOf(piece);
    if (source === undefined || !(piece instanceof Element)) return super.placeholderFor(piece);
    const block = new Y.XmlElement(piece.name);
    for (const [name, value] of Object.entries(piece.attributes)) {
      if (value !== null) setAttribute(block, name, value);
    }
    this.#references.push([block, source]);
    return block;
  }

  override deleteLater(part: Part): void {
    if (this.#sourceOf(part.piece) === undefined) super.deleteLater(part);
  }

  protected override deleteRest(transaction: Y.Transaction): void {
    for (const [into, from] of this.#references) takeOverLine(into, from);
    super.deleteRest(transaction);
  }

  #sourceOf(piece: Piece): Y.XmlElement | undefined {
    if (!this.#sources.has(piece)) this.#sources.set(piece, this.#blocks.get(lineOf(piece)));
    return this.#sources.get(piece);
  }
}
