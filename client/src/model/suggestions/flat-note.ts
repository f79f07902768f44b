/**
 * A note's visible text as one string, with the Yjs types behind each offset. Lines are joined by a
 * line feed, and an inline element is one space. It is outdated after any change to the note.
 */
import * as Y from "yjs";
import type { CommentPlace } from "@skein/shared/note/comment-places.ts";
import { type Child, isElement, isTextBlock, typeIn } from "@skein/shared/note/elements.ts";
import { noteContent } from "@skein/shared/note/note-schema.ts";
import { type Run, sliced } from "../content/content.ts";
import { depthMax } from "../content/plain-text.ts";

export interface Span {
  readonly from: number;
  readonly to: number;
}

export interface FlatPart extends Span {
  readonly type: Child;
  readonly runs: readonly Run[];
}

export interface FlatLine extends Span {
  readonly block: Y.XmlElement;
  readonly parts: readonly FlatPart[];
}

export class FlatNote {
  readonly doc: Y.Doc;
  readonly lines: FlatLine[] = [];
  #text = "";
  readonly #spans = new Map<unknown, Span>();

  constructor(doc: Y.Doc) {
    this.doc = doc;
    this.#read(noteContent(doc), 0);
  }

  get text(): string {
    return this.#text.slice(0, -1);
  }

  isShown(type: unknown): boolean {
    return this.#spans.has(type);
  }

  lineAt(offset: number): FlatLine | undefined {
    return this.lines.find(({ to }) => offset <= to);
  }

  /** The text of a range with its formatting. A line feed has none. */
  runsIn(from: number, to: number): readonly Run[] {
    const lineFeed = { text: "\n", marks: {} };
    const all = this.lines.flatMap(({ parts }) => [...parts.flatMap(({ runs }) => runs), lineFeed]);
    return sliced(all, from, to);
  }

  /** Text that is no longer shown is at the start of whatever follows it. */
  offsetOf({ type, index }: Y.AbsolutePosition): number {
    const span = this.#spans.get(type);
    if (span !== undefined && type instanceof Y.XmlText) return span.from + index;
    if (span !== undefined) return index === 0 ? span.from : span.to;
    for (let item = type._item; item !== null; item = (item.parent as Child)._item) {
      for (let next = item.right; next !== null; next = next.right) {
        const following = this.#spans.get(typeIn(next));
        if (following !== undefined) return following.from;
      }
      const around = this.#spans.get(item.parent);
      if (around !== undefined) return around.to;
    }
    return this.text.length;
  }

  /** The position that is tied to the character after the offset (0) or before it (-1). */
  positionAt(offset: number, side: 0 | -1): Y.RelativePosition {
    const line = this.lineAt(offset);
    const texts = line?.parts.filter(({ type }) => type instanceof Y.XmlText) ?? [];
    const touching = texts.filter(({ from, to }) => from <= offset && offset <= to);
    const part = touching.at(side);
    if (part === undefined) {
      const block = line?.block ?? noteContent(this.doc);
      const isStart = line === undefined || offset < line.to || line.from === line.to;
      return Y.createRelativePositionFromTypeIndex(
        block,
        isStart ? 0 : block._length,
        isStart ? -1 : 0,
      );
    }
    // The end of a text is not a character, so it would not follow a split.
    const tie = offset === part.to ? -1 : offset === part.from ? 0 : side;
    return Y.createRelativePositionFromTypeIndex(part.type, offset - part.from, tie);
  }

  placeAt(from: number, to: number): CommentPlace {
    const quote = this.#text.slice(from, to);
    const hasTwin = this.#text.indexOf(quote) !== this.#text.lastIndexOf(quote);
    return {
      from: Y.encodeRelativePosition(this.positionAt(from, from < to ? 0 : -1)),
      to: Y.encodeRelativePosition(this.positionAt(to, -1)),
      quote,
      ...(hasTwin && { exact: true }),
    };
  }

  #read(type: Y.XmlFragment, depth: number): void {
    const from = this.#text.length;
    if (isTextBlock(type)) {
      const parts = (type.toArray() as Child[]).map((child) => this.#readPart(child));
      this.lines.push({ block: type, from, to: this.#text.length, parts });
      this.#text += "\n";
    } else if (depth < depthMax) {
      for (const child of type.toArray()) if (isElement(child)) this.#read(child, depth + 1);
    }
    this.#spans.set(type, { from, to: Math.max(from, this.#text.length - 1) });
  }

  #readPart(type: Child): FlatPart {
    const from = this.#text.length;
    const delta = (type instanceof Y.XmlText ? type.toDelta() : [{}]) as readonly {
      readonly insert?: unknown;
      readonly attributes?: Run["marks"];
    }[];
    const runs = delta.map(({ insert, attributes = {} }) => ({
      text: typeof insert === "string" ? insert : " ",
      marks: attributes,
    }));
    for (const { text } of runs) this.#text += text;
    const part = { type, runs, from, to: this.#text.length };
    this.#spans.set(type, part);
    return part;
  }
}
