/**
 * Replaces how the Yjs binding writes, so that it writes only real edits. By default it diffs the
 * editor against the Yjs document on every state change, even a click. The two can differ without
 * an edit: ProseMirror fills an emptied note with a paragraph, which a reader would write just by
 * viewing it. Here the binding writes only when the editor's document has changed, and derives the
 * write from the editor's steps (write-blocks.ts).
 */
import { Extension, type Extensions } from "@tiptap/core";
import Collaboration from "@tiptap/extension-collaboration";
import { Plugin, Selection, type Transaction } from "@tiptap/pm/state";
import type { Node } from "@tiptap/pm/model";
import { StepMap } from "@tiptap/pm/transform";
import type { EditorView } from "@tiptap/pm/view";
import { getRelativeSelection, ySyncPluginKey, yUndoPluginKey } from "@tiptap/y-tiptap";
import * as Y from "yjs";
import { affectedBy, arrangementOf, isHiddenShell } from "@skein/shared/note/lines.ts";
import { type Bound, writeBlocks } from "./write-blocks.ts";
import { writeLine } from "./write-line.ts";

type Draw = (events: Y.YEvent<Y.AbstractType<unknown>>[], transaction: Y.Transaction) => void;

interface Binding extends Bound {
  readonly doc: Y.Doc;
  /** A mutex that skips nested calls, so that local writes are not rendered again. */
  mux(run: () => void): void;
  /** The selection before a remote change, which the binding restores afterwards. */
  beforeTransactionSelection: unknown;
  _observeFunction: Draw;
  _prosemirrorChanged(doc: Node): void;
}

interface SyncState {
  readonly binding: Binding;
  readonly isChangeOrigin: boolean;
}

/** Emitted on the Yjs document inside the transaction that writes a local edit. */
export const wroteEvent = "wrote" as never;

export const bindingTo = (fragment: Y.XmlFragment): Extensions => [
  Collaboration.configure({ fragment }),
  QuietBinding,
];

const QuietBinding = Extension.create({
  name: "quietBinding",
  // After the binding's own plugin.
  priority: 1,
  addProseMirrorPlugins() {
    /** The transaction that produced each document that is not written yet. */
    const steps = new WeakMap<Node, Transaction>();
    /** The last document that the binding rendered from Yjs. */
    let drawn: Node | undefined;
    return [
      new Plugin({
        state: {
          init: () => undefined,
          apply: (transaction) => {
            const sync = transaction.getMeta(ySyncPluginKey) as Partial<SyncState> | undefined;
            if (sync?.isChangeOrigin === true) drawn = transaction.doc;
            else if (transaction.docChanged) steps.set(transaction.doc, transaction);
          },
        },
        view: (view) => {
          const { binding } = ySyncPluginKey.getState(view.state) as SyncState;
          const known = new RenderCache(binding);
          renderDespiteLostCaret(view, binding, known);
          undoNothingTwice(view);
          let shown = view.state.doc;
          binding._prosemirrorChanged = (doc) => {
            if (doc === shown) return;
            const maps: StepMap[] = [];
            let before = doc;
            while (before !== shown && before !== drawn) {
              const step = steps.get(before);
              if (step === undefined) {
                // The steps are unknown, so treat the whole document as replaced.
                maps.unshift(new StepMap([0, shown.content.size, before.content.size]));
                before = shown;
                break;
              }
              maps.unshift(...step.mapping.maps);
              steps.delete(before);
              before = step.before;
            }
            if (before === doc) return;
            binding.doc.transact((transaction) => {
              const written =
                writeLine(binding, before, doc, maps) ?? writeBlocks(binding, before, doc, maps);
              known.wrote(written, transaction);
              binding.beforeTransactionSelection = getRelativeSelection(
                binding as never,
                view.state,
              );
              binding.doc.emit(wroteEvent, [transaction] as never);
            }, ySyncPluginKey);
            shown = doc;
          };
          return {
            update: () => {
              const sync = ySyncPluginKey.getState(view.state) as SyncState;
              if (sync.isChangeOrigin) shown = view.state.doc;
            },
          };
        },
      }),
    ];
  },
});

/** Makes undo skip content that someone has already removed, so that it uses up no step. */
function undoNothingTwice(view: EditorView): void {
  const { undoManager } = yUndoPluginKey.getState(view.state) as { undoManager: Y.UndoManager };
  undoManager.deleteFilter = (item) => !isHiddenShell(item);
}

/**
 * Invalidates the binding's cache of rendered nodes. The binding forgets changed types and their
 * parents by itself. But a moved line is shown somewhere other than where its text is stored, so
 * only the note's arrangement tells which blocks contain it.
 */
class RenderCache {
  readonly #binding: Binding;
  #arrangement: unknown;
  /** Locally written elements. They may show what cannot be stored, like a bold line break. */
  readonly #written = new Set<Y.XmlElement>();

  constructor(binding: Binding) {
    this.#binding = binding;
    this.#arrangement = arrangementOf(binding.type);
  }

  /** Remembers a local write, so that the next remote change re-renders it as it is stored. */
  wrote(types: readonly Y.XmlElement[], { changed }: Y.Transaction): void {
    for (const type of types) this.#written.add(type);
    const isOnlyText = [...changed.keys()].every((type) => type instanceof Y.XmlText);
    if (!isOnlyText) this.#arrangement = null;
  }

  forget(transaction: Y.Transaction): void {
    const { type: content, mapping } = this.#binding;
    for (const type of this.#written) {
      const node = mapping.get(type) as Node | undefined;
      // A lone surrogate is silently replaced when the update is encoded, so keep re-rendering it.
      if (node?.textContent.isWellFormed() !== false) this.#written.delete(type);
      for (const each of [type, ...type.toArray()]) mapping.delete(each);
    }
    const arrangement = arrangementOf(content);
    if (arrangement !== this.#arrangement) mapping.clear();
    this.#arrangement = arrangement;
    for (const type of affectedBy(transaction)) mapping.delete(type);
  }
}

/**
 * Retries a failed render without the selection. The binding throws when it restores the caret in a
 * note that has become shorter. The editor would then keep showing the old content, and write it
 * back on the next keystroke.
 */
function renderDespiteLostCaret(view: EditorView, binding: Binding, known: RenderCache): void {
  const draw = binding._observeFunction;
  binding.type.unobserveDeep(draw);
  binding._observeFunction = (events, transaction) => {
    const { from } = view.state.selection;
    binding.mux(() => known.forget(transaction));
    try {
      draw(events, transaction);
    } catch (error) {
      if (!(error instanceof RangeError) || binding.beforeTransactionSelection === null)
        throw error;
      binding.beforeTransactionSelection = null;
      draw(events, transaction);
      const { doc, tr } = view.state;
      const $near = doc.resolve(Math.min(from, doc.content.size));
      view.dispatch(tr.setSelection(Selection.near($near)));
    }
  };
  binding.type.observeDeep(binding._observeFunction);
}
