/**
 * Moves, duplicates and deletes the current or selected blocks or list items. A move puts the
 * neighbouring block on the other side, so the caret is not disturbed.
 */
import type { Editor } from "@tiptap/core";
import { Fragment, type Node, type NodeRange } from "@tiptap/pm/model";

export type BlockMove = "up" | "down" | "duplicate" | "delete";

const isItem = ({ type }: Node): boolean => type.name === "listItem" || type.name === "taskItem";

/** Returns false if the block cannot be moved. */
export function moveBlocks(editor: Editor, move: BlockMove): boolean {
  const { state, view } = editor;
  const { $from, $to } = state.selection;
  for (
    let range = $from.blockRange($to, hasMovableChildren);
    range !== null;
    range = outside(range)
  ) {
    const { start, end, parent, startIndex, endIndex } = range;
    const { tr } = state;
    if (move === "delete") {
      // If the parent may not be empty, delete the parent as well.
      if (parent.canReplace(startIndex, endIndex)) tr.delete(start, end);
      else if (range.depth > 0) continue;
      else tr.delete(start, end);
    } else if (move === "duplicate") {
      // Create new node objects, because write-blocks.ts detects changes by node identity.
      const { content } = state.doc.slice(start, end);
      tr.insert(end, Fragment.fromJSON(state.schema, content.toJSON()));
    } else {
      const neighbour = parent.maybeChild(move === "up" ? startIndex - 1 : endIndex);
      // At the edge of a list, callout or cell, move the container instead.
      if (neighbour === null) continue;
      const { nodeSize } = neighbour;
      if (move === "up") tr.delete(start - nodeSize, start).insert(end - nodeSize, neighbour);
      else tr.delete(end, end + nodeSize).insert(start, neighbour);
    }
    view.dispatch(tr.scrollIntoView());
    return true;
  }
  return false;
}

/** Whether children can move on their own: not those of list items, toggles, tables and rows. */
const hasMovableChildren = (parent: Node): boolean =>
  !isItem(parent) && !["details", "table", "tableRow"].includes(parent.type.name);

function outside({ $from, $to, depth }: NodeRange): NodeRange | null {
  if (depth === 0) return null;
  const { doc } = $from;
  const $before = doc.resolve($from.before(depth));
  const $after = doc.resolve($to.after(depth));
  return $before.blockRange($after, hasMovableChildren);
}
