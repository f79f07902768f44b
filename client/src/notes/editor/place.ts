import type { Editor } from "@tiptap/core";
import type { Node } from "@tiptap/pm/model";
import { TextSelection, type Transaction } from "@tiptap/pm/state";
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
      const { doc, type, mapping } = this.#binding;
      this.#at =
        relativePositionToAbsolutePosition(doc, type, this.#inNote, mapping) ??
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

  get #binding(): Binding {
    return (ySyncPluginKey.getState(this.#editor.state) as { readonly binding: Binding }).binding;
  }

  #hold(): void {
    const { type, mapping } = this.#binding;
    this.#inNote = absolutePositionToRelativePosition(this.now, type, mapping);
  }
}

/** What is selected now, wherever it is by then. */
function selectedIn(editor: Editor) {
  const { from, to, empty } = editor.state.selection;
  const [start, end] = [new Place(editor, from, 1), new Place(editor, to, empty ? 1 : -1)];
  return {
    now: () => ({ from: start.now, to: Math.max(start.now, end.now) }),
    leave: () => [start, end].forEach((place) => place.leave()),
  };
}

/** Has `put` find selected what is selected now, however long it takes. Whoever is elsewhere by then stays there. */
export async function inPlaceOfSelection<Thing>(
  editor: Editor,
  coming: Promise<Thing>,
  put: (thing: Thing) => void,
): Promise<void> {
  const meant = selectedIn(editor);
  const thing = await coming.finally(meant.leave);
  if (editor.isDestroyed) return;
  const { from, to } = meant.now();
  const { selection } = editor.state;
  if (selection.from === from && selection.to === to) return put(thing);
  const elsewhere = selectedIn(editor);
  select(editor, { from, to });
  put(thing);
  elsewhere.leave();
  select(editor, elsewhere.now());
}

function select({ state, view }: Editor, { from, to }: { from: number; to: number }): void {
  const { doc, tr } = state;
  view.dispatch(tr.setSelection(TextSelection.between(doc.resolve(from), doc.resolve(to))));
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
