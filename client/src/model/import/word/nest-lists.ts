/** Word stores a list as paragraphs that each have a depth. A note nests lists. */
import type { SavedNode } from "../../export/space-file.ts";
import type { ListItem } from "./paragraph-roles.ts";

export interface Block {
  readonly nodes: readonly SavedNode[];
  readonly item?: ListItem;
  /** Present if the item is a task. */
  readonly isChecked?: boolean;
}

interface OpenList {
  readonly type: string;
  readonly items: SavedNode[];
  last: ListItem;
  /** The blocks of the last item. */
  content: SavedNode[];
}

export function nestLists(blocks: readonly Block[]): SavedNode[] {
  const top: SavedNode[] = [];
  let open: OpenList[] = [];
  for (const { nodes, item, isChecked: checked } of blocks) {
    if (item === undefined) {
      if (nodes.length > 0) open = [];
      top.push(...nodes);
      continue;
    }
    const { depth, number } = item;
    const plainType = number === undefined ? "bulletList" : "orderedList";
    const type = checked === undefined ? plainType : "taskList";
    const isContinued = ({ last, type: lastType }: OpenList) =>
      last.depth === depth &&
      lastType === type &&
      last.type === item.type &&
      (number === undefined || last.number === number - 1);
    open = open.filter((list) => list.last.depth < depth || isContinued(list));
    let list = open.at(-1);
    if (list?.last.depth !== depth) {
      const items: SavedNode[] = [];
      const attrs = { start: number ?? null, type: item.type ?? null };
      (list?.content ?? top).push({ type, ...(number !== undefined && { attrs }), content: items });
      list = { type, items, last: item, content: [] };
      open.push(list);
    }
    // An item must begin with a paragraph.
    list.content = nodes[0]?.type === "paragraph" ? [...nodes] : [{ type: "paragraph" }, ...nodes];
    list.last = item;
    list.items.push(
      checked === undefined
        ? { type: "listItem", content: list.content }
        : { type: "taskItem", attrs: { checked }, content: list.content },
    );
  }
  return top;
}
