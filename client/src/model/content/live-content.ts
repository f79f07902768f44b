/**
 * Reads a Yjs fragment of any schema as `Content`, a cached immutable tree of "pieces" (elements
 * and texts), and updates the fragment to match new content.
 */
import * as Y from "yjs";
import { isCell } from "@skein/shared/note/elements.ts";
import { affectedBy, arrangementOf } from "@skein/shared/note/lines.ts";
import {
  type Content,
  Element,
  isSame,
  normalized,
  type Piece,
  type Run,
  Text,
  textOf,
} from "./content.ts";
import { rewordedInPlace } from "./reworded-lines.ts";
import { emptyCellContent } from "./tables.ts";
import { type Part, writeContent, type WriteOptions } from "./write-content.ts";

/** Deeper than any real nesting, and within the stack limit. */
const depthMax = 60;

export class LiveContent {
  readonly #fragment: Y.XmlFragment;
  /** The cached pieces of Yjs types that have not changed since they were read. */
  #pieces = new WeakMap<object, Piece | "nothing">();
  #content: Content | undefined;
  #arrangement: unknown;
  readonly #forget = (_: unknown, transaction: Y.Transaction): void => {
    this.#content = undefined;
    for (const type of affectedBy(transaction)) this.#pieces.delete(type);
  };

  constructor(fragment: Y.XmlFragment) {
    this.#fragment = fragment;
    fragment.observeDeep(this.#forget);
  }

  get content(): Content {
    const arrangement = arrangementOf(this.#fragment);
    if (arrangement !== this.#arrangement) {
      this.#arrangement = arrangement;
      this.#pieces = new WeakMap();
      this.#content = undefined;
    }
    this.#content ??= this.#children(this.#fragment, 0);
    return this.#content;
  }

  /** Updates the fragment to `content`. Not for a transaction that has already changed it. */
  put(content: Content, origin: unknown, options?: WriteOptions): void {
    if (options?.movesLines) {
      this.put(rewordedInPlace(this.content, content), origin, { ...options, movesLines: false });
      // The caller's transaction has not ended, so no observer has cleared the cache.
      if (this.#fragment.doc?._transaction)
        [this.#pieces, this.#content] = [new WeakMap(), undefined];
    }
    if (isSame(this.content, content)) return;
    const { doc } = this.#fragment;
    // Untranslated: an error for programs.
    if (doc === null) throw new Error("The fragment is not attached to a Yjs document.");
    doc.transact(() => {
      writeContent(this.#fragment, content, (type) => this.#parts(type), options);
    }, origin);
  }

  close(): void {
    this.#fragment.unobserveDeep(this.#forget);
  }

  #children(type: Y.XmlFragment, depth: number): Content {
    if (depth > depthMax) return [];
    const children = normalized(this.#parts(type, depth).map(({ piece }) => piece));
    // Fill an empty cell as the editor does. Other editors would delete a cell without a block.
    return children.length === 0 && isCell(type) ? emptyCellContent : children;
  }

  /** Returns the children, skipping types that rich-text editors do not create. */
  #parts(type: Y.XmlFragment, depth = 0): readonly Part[] {
    return (type.toArray() as unknown[]).flatMap((child, index) => {
      if (!(child instanceof Y.XmlElement || child instanceof Y.XmlText)) return [];
      const piece = this.#piece(child as Y.XmlElement | Y.XmlText, depth);
      return piece === undefined ? [] : [{ type: child as Y.XmlElement | Y.XmlText, index, piece }];
    });
  }

  #piece(type: Y.XmlElement | Y.XmlText, depth: number): Piece | undefined {
    let piece = this.#pieces.get(type);
    if (piece === undefined) {
      piece =
        (type instanceof Y.XmlText
          ? textIn(type)
          : new Element(type.nodeName, attributesOf(type), this.#children(type, depth + 1))) ??
        "nothing";
      this.#pieces.set(type, piece);
    }
    return piece === "nothing" ? undefined : piece;
  }
}

function textIn(type: Y.XmlText): Text | undefined {
  const delta = type.toDelta() as { readonly insert: unknown; readonly attributes?: object }[];
  const runs: Run[] = [];
  for (const { insert, attributes } of delta) {
    // Embeds belong to other kinds of editors.
    if (typeof insert !== "string") return undefined;
    runs.push({ text: insert, marks: { ...attributes } });
  }
  return textOf(runs) ?? new Text([]);
}

const attributesOf = (type: Y.XmlElement): Record<string, unknown> =>
  Object.fromEntries(
    Object.entries(type.getAttributes() as Record<string, unknown>).filter(
      ([, value]) => value !== null && value !== undefined,
    ),
  );
