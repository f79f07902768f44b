/**
 * Keeps the binding from writing what nobody typed. It compares the whole editor with the shared document
 * at every change of state, a mere click included, and writes the difference. The two may differ though
 * nobody typed: ProseMirror fills a note that somebody else emptied with a paragraph, and a reader would
 * write that paragraph by looking at it. Here it writes only when the editor's document is another one
 * than what it last showed, and a click costs no comparison. What it writes, blocks decide by the steps that were
 * taken (write-blocks.ts).
 */
import { Extension } from "@tiptap/core";
import { Plugin, Selection, type Transaction } from "@tiptap/pm/state";
import type { Node } from "@tiptap/pm/model";
import { StepMap } from "@tiptap/pm/transform";
import type { EditorView } from "@tiptap/pm/view";
import { getRelativeSelection, ySyncPluginKey, yUndoPluginKey } from "@tiptap/y-tiptap";
import * as Y from "yjs";
import { affectedBy, arrangementOf, isTakenAway } from "@skein/shared/note/lines.ts";
import { type Bound, writeBlocks } from "./write-blocks.ts";
import { writeLine } from "./write-line.ts";

type Draw = (events: Y.YEvent<Y.AbstractType<unknown>>[], transaction: Y.Transaction) => void;

interface Binding extends Bound {
  readonly doc: Y.Doc;
  /** Runs nothing while it runs: what is written here is not drawn again. */
  mux(run: () => void): void;
  /** Where the caret was before others' change, for the binding to put it there again. */
  beforeTransactionSelection: unknown;
  _observeFunction: Draw;
  _prosemirrorChanged(doc: Node): void;
}

interface SyncState {
  readonly binding: Binding;
  readonly isChangeOrigin: boolean;
}

/** Of the note's document, in the transaction that writes what somebody did in the editor. */
export const wroteEvent = "wrote" as never;

export const QuietBinding = Extension.create({
  name: "quietBinding",
  // After the binding's own plugin.
  priority: 1,
  addProseMirrorPlugins() {
    /** What led to a document that is not written yet. */
    const steps = new WeakMap<Node, Transaction>();
    /** What the note said, as the binding drew it. */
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
          const known = new KnownNodes(binding);
          drawInAnyCase(view, binding, known);
          undoNothingTwice(view);
          let shown = view.state.doc;
          binding._prosemirrorChanged = (doc) => {
            if (doc === shown) return;
            const maps: StepMap[] = [];
            let before = doc;
            while (before !== shown && before !== drawn) {
              const step = steps.get(before);
              if (step === undefined) {
                // It came from nowhere: what is the same has to be found.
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

/** What somebody has taken away already is no step of its own for who undoes. */
function undoNothingTwice(view: EditorView): void {
  const { undoManager } = yUndoPluginKey.getState(view.state) as { undoManager: Y.UndoManager };
  undoManager.deleteFilter = (item) => !isTakenAway(item);
}

/**
 * The binding draws what it does not know, and in a long note nearly all is known. It forgets what changed and what
 * holds that; where a line stands elsewhere than its letters, only the note itself can say what holds it.
 */
class KnownNodes {
  readonly #binding: Binding;
  #arrangement: unknown;
  /** By the editor, which may show what no note can say, such as a bold line break. */
  readonly #written = new Set<Y.XmlElement>();

  constructor(binding: Binding) {
    this.#binding = binding;
    this.#arrangement = arrangementOf(binding.type);
  }

  /** What somebody does here is drawn as the note has it with the next change of somebody else. */
  wrote(types: readonly Y.XmlElement[], { changed }: Y.Transaction): void {
    for (const type of types) this.#written.add(type);
    const isLetters = [...changed.keys()].every((type) => type instanceof Y.XmlText);
    if (!isLetters) this.#arrangement = null;
  }

  forget(transaction: Y.Transaction): void {
    const { type: content, mapping } = this.#binding;
    for (const type of this.#written) {
      const node = mapping.get(type) as Node | undefined;
      // Half a letter becomes another one when it is sent, and nobody is told.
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
 * The binding looks for the caret in what others have just written, and throws where the note has become shorter
 * than it thinks. The editor would then go on showing, and with the next key write, what was there before.
 */
function drawInAnyCase(view: EditorView, binding: Binding, known: KnownNodes): void {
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
