/** Undo restores the selection from before a change, and redo the one from after it. */
import { type Editor, Extension } from "@tiptap/core";
import { type EditorState, Plugin, type Selection, TextSelection } from "@tiptap/pm/state";
import { ySyncPluginKey, yUndoPluginKey } from "@tiptap/y-tiptap";
import type * as Y from "yjs";
import { placeInEditor } from "./place.ts";

interface RelativeSelection {
  readonly anchor: unknown;
  readonly head: unknown;
}

interface Saved {
  /** Valid only if the document is the same again. */
  readonly exact: Selection;
  readonly relative: RelativeSelection | null;
}

interface StackEvent {
  readonly stackItem: object;
  readonly type: "undo" | "redo";
}

interface UndoState {
  readonly undoManager: Y.UndoManager;
  /** The selection before the last transaction. */
  readonly prevSel: RelativeSelection | null;
}

export const undoStateOf = (state: EditorState): UndoState =>
  yUndoPluginKey.getState(state) as UndoState;

export const UndoSelection = Extension.create({
  name: "undoSelection",
  // After the undo plugin, whose state it reads.
  priority: 1,
  addProseMirrorPlugins() {
    const { editor } = this;
    const saved = new WeakMap<object, Record<StackEvent["type"], Saved | undefined>>();
    let before: Saved | undefined;
    return [
      new Plugin<void>({
        state: {
          init: () => undefined,
          apply: (tr, _, old, state) => {
            if (!tr.docChanged || tr.getMeta("appendedTransaction") !== undefined) return;
            before = { exact: old.selection, relative: undoStateOf(state).prevSel };
          },
        },
        view: (view) => {
          const { undoManager } = undoStateOf(view.state);
          const { binding } = ySyncPluginKey.getState(view.state) as {
            readonly binding: { beforeTransactionSelection: RelativeSelection | null };
          };
          const record = ({ stackItem }: StackEvent): void => {
            const popped = undoManager.currStackItem;
            const redo = {
              exact: view.state.selection,
              relative: binding.beforeTransactionSelection,
            };
            const undo = saved.get(stackItem)?.undo ?? before;
            saved.set(stackItem, (popped && saved.get(popped)) ?? { undo, redo });
          };
          // The undo plugin destroys the manager, and these listeners with it.
          undoManager.on("stack-item-added", record);
          undoManager.on("stack-item-updated", record);
          undoManager.on("stack-item-popped", ({ stackItem, type }: StackEvent) => {
            const selection = saved.get(stackItem)?.[type];
            if (selection !== undefined) restore(editor, selection);
          });
          return {};
        },
      }),
    ];
  },
});

function restore(editor: Editor, { exact, relative }: Saved): void {
  const { doc, tr } = editor.state;
  if (doc.eq(exact.$from.doc)) tr.setSelection(exact.getBookmark().resolve(doc));
  else if (relative !== null) {
    const [anchor, head] = [
      placeInEditor(editor, relative.anchor),
      placeInEditor(editor, relative.head),
    ];
    if (anchor === null || head === null || Math.max(anchor, head) > doc.content.size) return;
    tr.setSelection(TextSelection.between(doc.resolve(anchor), doc.resolve(head)));
  }
  editor.view.dispatch(tr.scrollIntoView());
}
