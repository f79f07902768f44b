import { expect, it } from "vitest";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { replaceTable } from "../../../client/src/views/notes/aids/replace-table.ts";
import { sortTable } from "../../../client/src/views/notes/aids/sort-table.ts";
import { line, table, Writer } from "./headless-writer.ts";
import { tableIn } from "./intent-cases.ts";

const rows = [
  ["Item", "Count"],
  ["Awl", "1"],
  ["Nails", "1,200.5"],
  ["Glue", "25"],
  ["Saw", "30"],
  ["Tape", "9"],
  ["Wax", ""],
];
const sorted = "Item|Count / Awl|1 / Tape|9 / Glue|25 / Saw|30 / Nails|1,200.5 / Wax|";

function pair(cells = rows) {
  const ana = new Writer(10).start(line("Stock"), table(...cells), line("End"));
  return [ana, new Writer(20, ana.save())] as const;
}

const sort = (writer: Writer, word: string, isDescending = false) =>
  sortTable(writer.after(word).editor, isDescending);

function merged(one: Writer, other: Writer): string {
  one.pull(other);
  other.pull(one);
  expect(one.shown.toJSON()).toEqual(other.shown.toJSON());
  return tableIn(one.shown);
}

it("sorts numbers by value with empty cells last, keeps the caret's cell, and can be undone", () => {
  const [ana, ben] = pair();
  const before = tableIn(ana.shown);
  sort(ana, "9");
  expect(merged(ana, ben)).toBe(sorted);
  expect(ana.editor.state.selection.$from.parent.textContent).toBe("9");
  ana.editor.commands.undo();
  expect(merged(ana, ben)).toBe(before);
  sort(ana, "Count", true);
  expect(merged(ana, ben)).toBe(
    "Item|Count / Nails|1,200.5 / Saw|30 / Glue|25 / Tape|9 / Awl|1 / Wax|",
  );
});

it("keeps concurrent typing in its row, also in an empty cell", () => {
  const [ana, ben] = pair();
  sort(ana, "Item", true);
  ben.after("Nails").type(" long");
  ben.after("Awl").type("s");
  ben.after("Wax").press("Tab").type("7");
  expect(merged(ana, ben)).toBe(
    "Item|Count / Wax|7 / Tape|9 / Saw|30 / Nails long|1,200.5 / Glue|25 / Awls|1",
  );
});

it("does not put a concurrently added cell into the row that took its row's place", () => {
  const [ana, ben] = pair();
  sort(ana, "Count");
  ben.after("Item").editor.commands.addColumnAfter();
  ben.after("Nails").press("Tab").type("steel");
  const result = merged(ana, ben).split(" / ");
  expect(result.filter((row) => row.includes("steel"))).toEqual(["|steel|"]);
  expect(result).toContain("Tape||9");
});

it("keeps every row whole and once when two people sort at the same time", () => {
  const [ana, ben] = pair();
  sort(ana, "Count");
  sort(ben, "Item", true);
  const result = merged(ana, ben).split(" / ");
  expect(result.filter((row) => row !== "|").toSorted()).toEqual(sorted.split(" / ").toSorted());
});

it("refuses dates whose order depends on how they are read", () => {
  const [ana] = pair([["Day"], ["03/04/2027"], ["04/03/2027"]]);
  expect(sort(ana, "Day", true)).toContain("can be read in two ways");
  expect(tableIn(ana.shown)).toBe("Day / 03/04/2027 / 04/03/2027");
});

it("replaces a table with its list, unless the table has changed since the list was made", () => {
  const list = "0123456789abcdef" as DocumentId;
  const blocks = ({ shown }: Writer) => shown.children.map(({ type }) => type.name).join();
  const [ana, ben] = pair();
  for (const { editor } of [ana, ben]) Object.assign(editor.view, { isDestroyed: false });
  expect(replaceTable(ana.after("Awl").editor, ana.shown.child(1), list)).toBe(true);
  expect(blocks(ana)).toBe("paragraph,codeBlock,paragraph,paragraph");
  const read = ben.shown.child(1);
  expect(replaceTable(ben.after("Awl").type("s").editor, read, list)).toBe(false);
  expect(blocks(ben)).toBe("paragraph,table,codeBlock,paragraph,paragraph");
  expect(merged(ana, ben)).toContain("s");
});
