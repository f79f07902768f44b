/**
 * Moves, copies and deletes the blocks with the caret or selection: of a list its items. What moves is the
 * neighbour, to the other side: so the caret stays where it is.
 */
import type { Editor } from "@tiptap/core";
import { Fragment, type Node, type NodeRange } from "@tiptap/pm/model";

export type BlockMove = "up" | "down" | "duplicate" | "delete";

const isItem = ({ type }: Node): boolean => type.name === "listItem" || type.name === "taskItem";

/** False if there is nowhere to move it. */
export function moveBlocks(editor: Editor, move: BlockMove): boolean {
  const { state, view } = editor;
  const { $from, $to } = state.selection;
  for (let range = $from.blockRange($to, whole); range !== null; range = outside(range)) {
    const { start, end, parent, startIndex, endIndex } = range;
    const { tr } = state;
    if (move === "delete") {
      // What may not be empty goes with the last that stood in it.
      if (parent.canReplace(startIndex, endIndex)) tr.delete(start, end);
      else if (range.depth > 0) continue;
      else tr.delete(start, end);
    } else if (move === "duplicate") {
      // Nodes of their own: what is written into the note goes by which nodes are still the same (write-blocks.ts).
      const { content } = state.doc.slice(start, end);
      tr.insert(end, Fragment.fromJSON(state.schema, content.toJSON()));
    } else {
      const neighbour = parent.maybeChild(move === "up" ? startIndex - 1 : endIndex);
      // In a list, a callout or a cell it ends at its edge; then that moves as a whole.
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

/** Parents whose children are blocks by themselves: an item without its list is none. */
const whole = (parent: Node): boolean =>
  !isItem(parent) && !["details", "table", "tableRow"].includes(parent.type.name);

function outside({ $from, $to, depth }: NodeRange): NodeRange | null {
  if (depth === 0) return null;
  const { doc } = $from;
  const $before = doc.resolve($from.before(depth));
  const $after = doc.resolve($to.after(depth));
  return $before.blockRange($after, whole);
}
