/** Sorts the table with the caret by the caret's column. */
import type { Editor } from "@tiptap/core";
import type { Node } from "@tiptap/pm/model";
import { TextSelection } from "@tiptap/pm/state";
import { isInTable, selectedRect } from "@tiptap/pm/tables";
import { t } from "../../../language/t.ts";
import { longestRise } from "../../../model/content/longest-rise.ts";
import { sortedOrder } from "../../../model/lists/files/sorted-order.ts";
import { isHeaderRow, tableCells } from "./table-text.ts";

/** Header rows stay on top. Returns a sentence if the table cannot be sorted. */
export function sortTable({ state, view }: Editor, isDescending: boolean): string | undefined {
  if (!isInTable(state)) return undefined;
  const { table, tableStart, left, top } = selectedRect(state);
  const first = table.children.findIndex((row) => !isHeaderRow(row));
  if (first < 0) return undefined;
  const isTied = table.children.some((row, index) =>
    row.children.some(({ attrs }) => attrs["rowspan"] > 1 && index + attrs["rowspan"] > first),
  );
  if (isTied) return t("Split the cells that span several rows before sorting.");
  const rows = table.children.slice(first);
  const keys = tableCells(table).map((row) => row[left] ?? "");
  const sorted = sortedOrder(keys.slice(first), isDescending);
  if (sorted.kind === "ambiguous")
    return t("{value} can be read in two ways. Turn the table into a list to choose the format.", {
      value: sorted.value,
    });
  const order = sorted.indexes;
  const starts = [tableStart + sizeOf(table.children.slice(0, first))];
  for (const { nodeSize } of rows) starts.push(Number(starts.at(-1)) + nodeSize);

  // Each move leaves a reference in the stored note, so rows that are in order stay.
  const staying = new Set(Array.from(longestRise(order), (at) => order[at]));
  const { tr } = state;
  for (const index of [...rows.keys()].reverse()) {
    if (!staying.has(index)) tr.delete(Number(starts[index]), Number(starts[index + 1]));
  }
  let at = Number(starts[0]);
  let caret = state.selection.from;
  for (const index of order) {
    const row = rows[index] as Node;
    if (!staying.has(index)) tr.insert(at, row);
    if (index === top - first) caret += at - Number(starts[index]);
    at += row.nodeSize;
  }
  view.dispatch(tr.setSelection(TextSelection.near(tr.doc.resolve(caret))));
  return undefined;
}

const sizeOf = (nodes: readonly Node[]): number =>
  nodes.reduce((sum, { nodeSize }) => sum + nodeSize, 0);
