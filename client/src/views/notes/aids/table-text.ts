/** Reads a table as a rectangle of text. */
import type { Node } from "@tiptap/pm/model";
import { TableMap } from "@tiptap/pm/tables";
import type { Cells } from "../../../model/lists/files/csv.ts";
import { blocksIn } from "./plain-text.ts";

/** A merged cell's text is in its first position. */
export function tableCells(table: Node): Cells {
  const { map, width, height } = TableMap.get(table);
  const seen = new Set([0]);
  const texts = map.map((offset) => {
    const cell = seen.has(offset) ? null : table.nodeAt(offset);
    seen.add(offset);
    return cell ? blocksIn(cell.content, "\n") : "";
  });
  return Array.from({ length: height }, (_, row) => texts.slice(row * width, (row + 1) * width));
}

export const isHeaderRow = (row: Node): boolean =>
  row.children.every(({ type }) => type.name === "tableHeader");

/** Whether the table has links, files or other content that its text would lose. */
export function hasMoreThanText(table: Node): boolean {
  let hasMore = false;
  table.descendants(({ isLeaf, isText, text, type, marks }) => {
    hasMore ||= isLeaf && !isText && type.name !== "hardBreak";
    hasMore ||= marks.some(({ attrs }) => "href" in attrs && attrs["href"] !== text);
  });
  return hasMore;
}
