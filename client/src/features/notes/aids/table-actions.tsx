/** Table commands, offered in the table menu and in the `/` menu inside a table. */
import {
  ArrowDownToLine,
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
import type { BlockKind } from "./block-kinds.tsx";

/** Each inner array is a section of the menu. */
export const tableActions: readonly (readonly BlockKind[])[] = [
  [
    {
      name: "Row below",
      words: "add insert table",
      icon: <ArrowDownToLine aria-hidden />,
      put: (editor) => void editor.commands.addRowAfter(),
    },
    {
      name: "Row above",
      words: "add insert table",
      icon: <ArrowUpToLine aria-hidden />,
      put: (editor) => void editor.commands.addRowBefore(),
    },
    {
      name: "Column to the right",
      words: "add insert table after",
      icon: <ArrowRightToLine aria-hidden />,
      put: (editor) => void editor.commands.addColumnAfter(),
    },
    {
      name: "Column to the left",
      words: "add insert table before",
      icon: <ArrowLeftToLine aria-hidden />,
      put: (editor) => void editor.commands.addColumnBefore(),
    },
  ],
  [
    {
      name: "Header row",
      words: "table heading first toggle",
      icon: <PanelTop aria-hidden />,
      put: (editor) => void editor.commands.toggleHeaderRow(),
    },
    {
      name: "Header column",
      words: "table heading first toggle",
      icon: <PanelLeft aria-hidden />,
      put: (editor) => void editor.commands.toggleHeaderColumn(),
    },
    {
      name: "Merge selected cells",
      words: "table join",
      icon: <Merge aria-hidden />,
      put: (editor) => void editor.commands.mergeCells(),
    },
    {
      name: "Split cell",
      words: "table unmerge",
      icon: <Split aria-hidden />,
      put: (editor) => void editor.commands.splitCell(),
    },
  ],
  [
    {
      name: "Delete row",
      words: "remove table",
      icon: <Rows2 aria-hidden />,
      put: (editor) => void editor.commands.deleteRow(),
    },
    {
      name: "Delete column",
      words: "remove table",
      icon: <Columns2 aria-hidden />,
      put: (editor) => void editor.commands.deleteColumn(),
    },
    {
      name: "Delete table",
      words: "remove",
      icon: <Trash2 aria-hidden />,
      put: (editor) => void editor.commands.deleteTable(),
    },
  ],
];
