/**
 * Keeps remote edits from undoing a caret move. The browser reports a selection change slightly
 * late, and ProseMirror restores its last known selection whenever the text changes. So the editor
 * is made to read the selection before each Yjs transaction.
 */
import { Extension } from "@tiptap/core";
import { Plugin } from "@tiptap/pm/state";
import type { EditorView } from "@tiptap/pm/view";
import type * as Y from "yjs";

// Untranslated: key codes.
const imeKeys: ReadonlySet<string> = new Set(["Process", "Unidentified", "Dead"]);

/** Makes the editor read the browser's current selection. */
export function settleCaret(editor: HTMLElement): void {
  editor.ownerDocument.dispatchEvent(new Event("selectionchange"));
}

/** Just after focusing, ProseMirror undoes a move to the start, even one made with the Home key. */
function trustNextMove(view: EditorView): void {
  (view as unknown as { input: { lastFocus: number } }).input.lastFocus = 0;
}

export const SettledCaret = Extension.create<{ readonly doc: Y.Doc | null }>({
  name: "settledCaret",
  // Listens before the binding does.
  priority: 1_001,
  addOptions: () => ({ doc: null }),
  addProseMirrorPlugins() {
    const { doc } = this.options;
    return [
      new Plugin({
        props: {
          // Key commands read the selection too. Typed characters go to the browser's own caret.
          handleDOMEvents: {
            keydown: (view, { key, isComposing, ctrlKey, metaKey, altKey }) => {
              const isCommand = key.length > 1 || ctrlKey || metaKey || altKey;
              if (!isCommand || isComposing || imeKeys.has(key)) return false;
              settleCaret(view.dom);
              trustNextMove(view);
              return false;
            },
          },
        },
        view: ({ dom }) => {
          const settle = (): void => {
            // Until ProseMirror has handled the focus, the browser's caret is at the start.
            if (dom.classList.contains("ProseMirror-focused")) settleCaret(dom);
          };
          doc?.on("beforeAllTransactions", settle);
          return { destroy: () => doc?.off("beforeAllTransactions", settle) };
        },
      }),
    ];
  },
});
