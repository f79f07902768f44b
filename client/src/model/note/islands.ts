/**
 * Node views that React renders: note links, images and files. The rendering code
 * (aids/islands.tsx) loads after the note. Until then, or if it cannot be loaded offline, they show
 * plain text.
 */
import type { Editor, NodeViewRenderer } from "@tiptap/core";
import type { Node } from "@tiptap/pm/model";
import { Cell } from "../../platform/observable.ts";
import { getOrInsert } from "@skein/shared/bytes/maps.ts";

export interface Island {
  readonly key: string;
  readonly dom: HTMLElement;
  readonly node: Cell<Node>;
  /** Returns the node's position, or undefined once it is deleted. */
  readonly getPos: () => number | undefined;
}

let count = 0;
const byEditor = new WeakMap<Editor, Cell<readonly Island[]>>();

/** Returns the editor's islands, in no particular order. */
export function islandsOf(editor: Editor): Cell<readonly Island[]> {
  return getOrInsert(byEditor, editor, () => new Cell<readonly Island[]>([]));
}

/** @param placeholder Returns the placeholder text, shown until React renders the node. */
export const islandView =
  (tag: "span" | "div", placeholder: (node: Node) => string): NodeViewRenderer =>
  ({ editor, node, getPos }) => {
    const dom = document.createElement(tag);
    dom.className = `island island-${node.type.name}`;
    dom.contentEditable = "false";
    dom.textContent = placeholder(node);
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
      // Controls inside the node handle their own events, except dragging.
      stopEvent: ({ type, target }) =>
        !/^(?:drag|drop)/u.test(type) &&
        target instanceof Element &&
        target.closest("a, button, input, textarea") !== null,
      destroy: () => islands.set(islands.get().filter((each) => each !== island)),
    };
  };
