/** Pairs of concurrent edits to one note, and the result that both writers meant. */
import { moveBlocks } from "../../../client/src/views/notes/aids/move-blocks.ts";
import { line, type Node, table, tasks, type Writer } from "./headless-writer.ts";

export const note = [
  line("Stock"),
  table(["Item", "Count", "Price"], ["Nails", "40", "3.10"], ["Glue", "25", "6.50"]),
  line("Tools"),
  tasks("saw", "drill", "clamp"),
];

const commandsAt = (writer: Writer, word: string) => writer.after(word).editor.commands;

function addColumn(writer: Writer, left: string, name: string): void {
  commandsAt(writer, left).addColumnAfter();
  writer.press("Tab").type(name);
}

export const edits = {
  "delete Price": (writer) => commandsAt(writer, "Price").deleteColumn(),
  "delete Count": (writer) => commandsAt(writer, "Count").deleteColumn(),
  "delete Nails": (writer) => commandsAt(writer, "Nails").deleteRow(),
  "delete Nails, add Shop": (writer) => {
    commandsAt(writer, "Nails").deleteRow();
    addColumn(writer, "Item", "Shop");
  },
  "add Shop": (writer) => addColumn(writer, "Item", "Shop"),
  "add Unit": (writer) => addColumn(writer, "Count", "Unit"),
  "add Tape": (writer) =>
    writer
      .after("6.50")
      .press("Tab")
      .type("Tape")
      .press("Tab")
      .type("12")
      .press("Tab")
      .type("1.99"),
  "replace 6.50": (writer) => {
    const { to } = writer.after("6.50").editor.state.selection;
    writer.editor.commands.setTextSelection({ from: to - 4, to });
    writer.type("7");
  },
  "append boxes": (writer) => writer.after("40").type(" boxes"),
  "toggle the header": (writer) => commandsAt(writer, "Item").toggleHeaderRow(),
  "merge Item and Count": (writer) => {
    const cell = (word: string) => writer.after(word).editor.state.selection.$from.before(-1);
    const cells = { anchorCell: cell("Item"), headCell: cell("Count") };
    writer.editor.commands.setCellSelection(cells);
    writer.editor.commands.mergeCells();
  },
  "indent drill": (writer) => writer.after("drill").press("Tab"),
  "move drill up": (writer) => moveBlocks(writer.after("drill").editor, "up"),
  "split the list": (writer) => writer.after("saw").press("Enter").press("Enter").type("Later"),
  "tick saw": (writer) => writer.after("saw").tick(),
  "tick drill": (writer) => writer.after("drill").tick(),
  "tick clamp": (writer) => writer.after("clamp").tick(),
} satisfies Record<string, (writer: Writer) => unknown>;

export type EditName = keyof typeof edits;
type Case = readonly [one: EditName, other: EditName, result: string];

export const tableCases: readonly Case[] = [
  ["delete Price", "replace 6.50", "Item|Count| / Nails|40| / Glue|25|7"],
  ["delete Count", "append boxes", "Item||Price / Nails| boxes|3.10 / Glue||6.50"],
  [
    "add Shop",
    "add Tape",
    "Item|Shop|Count|Price / Nails||40|3.10 / Glue||25|6.50 / Tape||12|1.99",
  ],
  ["delete Count", "add Tape", "Item||Price / Nails||3.10 / Glue||6.50 / Tape|12|1.99"],
  ["add Shop", "add Unit", "Item|Shop|Count|Unit|Price / Nails||40||3.10 / Glue||25||6.50"],
  ["delete Count", "add Unit", "Item|Unit|Price / Nails||3.10 / Glue||6.50"],
  ["delete Count", "delete Price", "Item / Nails / Glue"],
  ["delete Nails", "append boxes", "Item|Count|Price / | boxes| / Glue|25|6.50"],
  ["delete Nails, add Shop", "append boxes", "Item|Shop|Count|Price / || boxes| / Glue||25|6.50"],
  [
    "toggle the header",
    "add Tape",
    "Item|Count|Price / Nails|40|3.10 / Glue|25|6.50 / Tape|12|1.99",
  ],
  ["toggle the header", "delete Count", "Item|Price / Nails|3.10 / Glue|6.50"],
  ["toggle the header", "toggle the header", "Item|Count|Price / Nails|40|3.10 / Glue|25|6.50"],
  [
    "merge Item and Count",
    "add Tape",
    "ItemCount|Price / Nails|40|3.10 / Glue|25|6.50 / Tape|12|1.99",
  ],
  ["merge Item and Count", "add Shop", "ItemCount|Shop||Price / Nails||40|3.10 / Glue||25|6.50"],
];

export const taskCases: readonly Case[] = [
  ["indent drill", "tick drill", "saw, >drill ✓, clamp"],
  ["move drill up", "tick drill", "drill ✓, saw, clamp"],
  ["move drill up", "tick saw", "drill, saw ✓, clamp"],
  ["split the list", "tick clamp", "saw, drill, clamp ✓"],
];

export function tableIn(doc: Node): string {
  const tables = doc.children.filter(({ type }) => type.name === "table");
  const rowText = (row: Node) => row.children.map(({ textContent }) => textContent).join("|");
  return tables.map(({ children }) => children.map(rowText).join(" / ")).join("\n");
}

export function tasksIn(doc: Node): string {
  const found: string[] = [];
  doc.descendants(({ type, attrs, firstChild }, at) => {
    if (type.name !== "taskItem") return;
    const indent = ">".repeat(doc.resolve(at).depth >> 1);
    found.push(`${indent}${firstChild?.textContent}${attrs["checked"] === true ? " ✓" : ""}`);
  });
  return found.join(", ");
}
