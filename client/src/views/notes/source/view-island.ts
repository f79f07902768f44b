/** The place after a `base` block where React draws its view (aids/islands.tsx). */
import type { Editor } from "@tiptap/core";
import { Decoration, type EditorView } from "@tiptap/pm/view";
import { islandsOf } from "../../../model/note/islands.ts";
import { Cell } from "../../../platform/observable.ts";

let count = 0;

/** @param block the index among the note's `base` blocks. */
export function viewIsland(editor: Editor, at: number, block: number): Decoration {
  const islands = islandsOf(editor);
  const build = (view: EditorView, getPos: () => number | undefined): HTMLElement => {
    const dom = view.dom.ownerDocument.createElement("div");
    dom.className = "island-view";
    dom.dataset["block"] = String(block);
    const node = new Cell(view.state.schema.node("codeBlock"));
    islands.set([...islands.get(), { key: `view ${count++}`, dom, node, getPos }]);
    return dom;
  };
  // The key omits the block's text, so that changing a filter does not rebuild the view.
  return Decoration.widget(at, build, {
    key: `view ${block}`,
    side: -1,
    marks: [],
    ignoreSelection: true,
    stopEvent: () => true,
    destroy: (dom) => islands.set(islands.get().filter((island) => island.dom !== dom)),
  });
}

/** Whether the event comes from the controls of a view, to which the editor's keys do not apply. */
export const isInView = ({ target }: Event): boolean =>
  target instanceof Element && target.closest(".island-view") !== null;
