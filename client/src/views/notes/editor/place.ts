import type { Editor } from "@tiptap/core";
import type { Node } from "@tiptap/pm/model";
import type { Transaction } from "@tiptap/pm/state";
import {
  absolutePositionToRelativePosition,
  type ProsemirrorBinding,
  relativePositionToAbsolutePosition,
  type SyncPluginState,
  ySyncPluginKey,
} from "@tiptap/y-tiptap";
import type * as Y from "yjs";

interface Changed {
  readonly transaction: Transaction;
  readonly appendedTransactions: readonly Transaction[];
}

/** Tracks a position in the editor across local and remote edits, until `leave` is called. */
export class TrackedPosition {
  readonly #editor: Editor;
  readonly #side: -1 | 1;
  #at: number;
  /** The position as a Yjs relative position, because remote changes have no usable step maps. */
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

  /** @param side whether it stays before (-1) or after (1) text inserted exactly at it. */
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
export function placeForFiles(editor: Editor, at: number): TrackedPosition {
  const $at = editor.state.doc.resolve(at);
  const { parent, parentOffset, depth } = $at;
  // A toggle's first line cannot be split.
  if (parent.type.name === "detailsSummary")
    return new TrackedPosition(editor, $at.after(depth - 1), 1);
  const endsLine = parent.isTextblock && parentOffset > 0 && parentOffset === parent.content.size;
  return new TrackedPosition(editor, endsLine ? $at.after() : at, 1);
}

export const bindingOf = ({ state }: Editor): ProsemirrorBinding =>
  (ySyncPluginKey.getState(state) as SyncPluginState).binding;

/** Resolves a Yjs relative position. Returns null if its block is no longer shown. */
export function placeInEditor(editor: Editor, inNote: unknown): number | null {
  const { doc, type, mapping } = bindingOf(editor);
  return relativePositionToAbsolutePosition(doc, type, inNote as Y.RelativePosition, mapping);
}

/** Estimates a position in a block that a peer deleted, from the document's unchanged ends. */
export function besideChange(before: Node, after: Node, at: number): number {
  const start = before.content.findDiffStart(after.content);
  const end = before.content.findDiffEnd(after.content);
  if (start === null || end === null || at <= start) return at;
  return at >= end.a ? at + end.b - end.a : Math.max(start, Math.min(at, end.b));
}
