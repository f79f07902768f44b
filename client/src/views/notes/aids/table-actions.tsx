/** Table commands, offered in the table menu and in the `/` menu inside a table. */
import {
  ArrowDownNarrowWide,
  ArrowDownToLine,
  ArrowDownWideNarrow,
  ArrowLeftToLine,
  ArrowRightToLine,
  ArrowUpToLine,
  Columns2,
  Merge,
  PanelLeft,
  PanelTop,
  Rows2,
  Split,
  Trash2,
} from "lucide-react";
import type { Editor } from "@tiptap/core";
import { t } from "../../../language/t.ts";
import { showNotice } from "../../../ui/notices.tsx";
import type { BlockKind } from "./block-kinds.tsx";
import { sortTable } from "./sort-table.ts";

/** Each inner array is a section of the menu. */
// Untranslated: `words` has English keywords and the English name, which match in every language.
export const tableActions: readonly (readonly BlockKind[])[] = [
  [
    {
      name: t("Row below"),
      words: "add insert table row below",
      icon: <ArrowDownToLine aria-hidden />,
      put: (editor) => void editor.commands.addRowAfter(),
    },
    {
      name: t("Row above"),
      words: "add insert table row above",
      icon: <ArrowUpToLine aria-hidden />,
      put: (editor) => void editor.commands.addRowBefore(),
    },
    {
      name: t("Column to the right"),
      words: "add insert table after column to the right",
      icon: <ArrowRightToLine aria-hidden />,
      put: (editor) => addColumn(editor, "right"),
    },
    {
      name: t("Column to the left"),
      words: "add insert table before column to the left",
      icon: <ArrowLeftToLine aria-hidden />,
      put: (editor) => addColumn(editor, "left"),
    },
  ],
  [
    {
      name: t("Sort ascending"),
      words: "table order column sort ascending",
      icon: <ArrowDownNarrowWide aria-hidden />,
      put: (editor) => sort(editor, false),
    },
    {
      name: t("Sort descending"),
      words: "table order column sort descending",
      icon: <ArrowDownWideNarrow aria-hidden />,
      put: (editor) => sort(editor, true),
    },
  ],
  [
    {
      name: t("Header row"),
      words: "table heading first toggle header row",
      icon: <PanelTop aria-hidden />,
      put: (editor) => void editor.commands.toggleHeaderRow(),
    },
    {
      name: t("Header column"),
      words: "table heading first toggle header column",
      icon: <PanelLeft aria-hidden />,
      put: (editor) => void editor.commands.toggleHeaderColumn(),
    },
    {
      name: t("Merge selected cells"),
      words: "table join merge selected cells",
      icon: <Merge aria-hidden />,
      put: (editor) => void editor.commands.mergeCells(),
    },
    {
      name: t("Split cell"),
      words: "table unmerge split cell",
      icon: <Split aria-hidden />,
      put: (editor) => void editor.commands.splitCell(),
    },
  ],
  [
    {
      name: t("Delete row"),
      words: "remove table delete row",
      icon: <Rows2 aria-hidden />,
      put: (editor) => void editor.commands.deleteRow(),
    },
    {
      name: t("Delete column"),
      words: "remove table delete column",
      icon: <Columns2 aria-hidden />,
      put: (editor) => void editor.commands.deleteColumn(),
    },
    {
      name: t("Delete table"),
      words: "remove delete table",
      icon: <Trash2 aria-hidden />,
      put: (editor) => void editor.commands.deleteTable(),
    },
  ],
];

function sort(editor: Editor, isDescending: boolean): void {
  const problem = sortTable(editor, isDescending);
  if (problem !== undefined) showNotice(problem);
}

function addColumn({ view, state, commands }: Editor, side: "left" | "right"): void {
  const { node } = view.domAtPos(state.selection.from);
  const table = (node instanceof Element ? node : node.parentElement)?.closest("table");
  const end = table && getComputedStyle(table).direction === "rtl" ? "left" : "right";
  if (side === end) commands.addColumnAfter();
  else commands.addColumnBefore();
}
