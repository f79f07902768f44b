import type { Editor } from "@tiptap/core";
import type { Node } from "@tiptap/pm/model";
import type { Transaction } from "@tiptap/pm/state";
import {
  absolutePositionToRelativePosition,
  relativePositionToAbsolutePosition,
  ySyncPluginKey,
} from "@tiptap/y-tiptap";
import type * as Y from "yjs";

interface Binding {
  readonly doc: Y.Doc;
  readonly type: Y.XmlFragment;
  readonly mapping: never;
}

interface Changed {
  readonly transaction: Transaction;
  readonly appendedTransactions: readonly Transaction[];
}

/** A place in a note that stays where it was meant while people write on. */
export class Place {
  readonly #editor: Editor;
  readonly #side: -1 | 1;
  #at: number;
  /** By the letter or block beside it: the steps of others' changes say nothing. */
  #inNote: unknown;
  readonly #follow = ({ transaction, appendedTransactions }: Changed) => {
    if (!transaction.docChanged) return;
    if (transaction.getMeta(ySyncPluginKey) === undefined) {
      for (const { mapping } of [transaction, ...appendedTransactions]) {
        this.#at = mapping.map(this.#at, this.#side);
      }
    } else {
      this.#at =
        placeInEditor(this.#editor, this.#inNote) ??
        besideChange(transaction.before, transaction.doc, this.#at);
    }
    this.#hold();
  };

  /** @param side of what is written just there the place comes before (-1) or behind (1). */
  constructor(editor: Editor, at: number, side: -1 | 1) {
    this.#editor = editor;
    this.#at = at;
    this.#side = side;
    this.#hold();
    editor.on("transaction", this.#follow);
  }

  get now(): number {
    return Math.min(this.#at, this.#editor.state.doc.content.size);
  }

  leave(): void {
    this.#editor.off("transaction", this.#follow);
  }

  #hold(): void {
    const { type, mapping } = bindingOf(this.#editor);
    this.#inNote = absolutePositionToRelativePosition(this.now, type, mapping);
  }
}

/** Where files go. Files chosen at the end of a line land after it, so the place must too, or their order reverses. */
export function placeForFiles(editor: Editor, at: number): Place {
  const $at = editor.state.doc.resolve(at);
  const { parent, parentOffset, depth } = $at;
  // A toggle's first line cannot be split.
  if (parent.type.name === "detailsSummary") return new Place(editor, $at.after(depth - 1), 1);
  const endsLine = parent.isTextblock && parentOffset > 0 && parentOffset === parent.content.size;
  return new Place(editor, endsLine ? $at.after() : at, 1);
}

const bindingOf = ({ state }: Editor): Binding =>
  (ySyncPluginKey.getState(state) as { readonly binding: Binding }).binding;

/** Of a relative position of Yjs; null where its block is not shown any more. */
export function placeInEditor(editor: Editor, inNote: unknown): number | null {
  const { doc, type, mapping } = bindingOf(editor);
  return relativePositionToAbsolutePosition(doc, type, inNote, mapping);
}

/**
 * Where a place is that others have taken away with its block. What is the same before their changes or behind them
 * has moved with its end of the text.
 */
export function besideChange(before: Node, after: Node, at: number): number {
  const start = before.content.findDiffStart(after.content);
  const end = before.content.findDiffEnd(after.content);
  if (start === null || end === null || at <= start) return at;
  return at >= end.a ? at + end.b - end.a : Math.max(start, Math.min(at, end.b));
}
