/**
 * Nodes that the app draws: a note that another one names, a picture, a file. What draws them comes after the
 * note (aids/islands.tsx); until then, and for a reader without a connection, their words stand there.
 */
import type { Editor, NodeViewRenderer } from "@tiptap/core";
import type { Node } from "@tiptap/pm/model";
import { Cell } from "../../platform/observable.ts";
import { getOrInsert } from "@skein/shared/bytes/maps.ts";

export interface Island {
  readonly key: string;
  readonly dom: HTMLElement;
  readonly node: Cell<Node>;
  /** Where it stands; undefined once it is gone. */
  readonly getPos: () => number | undefined;
}

let count = 0;
const byEditor = new WeakMap<Editor, Cell<readonly Island[]>>();

/** In no order. */
export function islandsOf(editor: Editor): Cell<readonly Island[]> {
  return getOrInsert(byEditor, editor, () => new Cell<readonly Island[]>([]));
}

/** @param words what stands there before it is drawn. */
export const islandView =
  (tag: "span" | "div", words: (node: Node) => string): NodeViewRenderer =>
  ({ editor, node, getPos }) => {
    const dom = document.createElement(tag);
    dom.className = `island island-${node.type.name}`;
    dom.contentEditable = "false";
    dom.textContent = words(node);
    const island: Island = { key: String(count++), dom, node: new Cell(node), getPos };
    const islands = islandsOf(editor);
    islands.set([...islands.get(), island]);
    return {
      dom,
      update(next) {
        if (next.type !== node.type) return false;
        island.node.set(next);
        return true;
      },
      ignoreMutation: () => true,
      // What is pressed or typed in it is its own business; that it is dragged is the editor's.
      stopEvent: ({ type, target }) =>
        !/^(?:drag|drop)/u.test(type) &&
        target instanceof Element &&
        target.closest("a, button, input, textarea") !== null,
      destroy: () => islands.set(islands.get().filter((each) => each !== island)),
    };
  };
