import type { MemberId } from "@skein/shared/id/id.ts";
import { noteContent } from "@skein/shared/note/note-schema.ts";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import * as Y from "yjs";
import { Roster } from "../chat/roster.ts";
import { LiveContent } from "../content/live-content.ts";
import { frontMatterText } from "../content/merge-properties.ts";
import { memberValue, readCell, valueFromText } from "./cells.ts";
import { parseDate, parseNumber } from "./formats.ts";
import { contentWithCells, rowContent } from "./list-content.ts";
import { factsIn } from "./note-facts.ts";
import { type Cells, cellsIn, rowYaml, withCells } from "./row-properties.ts";

const ana = { id: "a".repeat(32) as MemberId, name: "Ana", hasLeft: false, isMe: true };
const roster = new Roster([ana]);

it.each([
  ["1,234.50", "point", 1234.5],
  ["1.234,50", "comma", 1234.5],
  ["1.234,50", "point", undefined],
  ["0,125", "point", undefined],
  ["1,5", "point", undefined],
  ["-€ 1 200,5", "comma", -1200.5],
  ["12%", "point", 12],
  ["007", "point", 7],
  ["+44 20 7946 0000", "point", undefined],
  ["1e999", "point", undefined],
] as const)("reads the number %j with a %s as %s", (text, format, number) => {
  expect(parseNumber(text, format)).toBe(number);
});

it.each([
  ["03/04/2027", "dmy", "2027-04-03"],
  ["03/04/2027", "mdy", "2027-03-04"],
  ["03/04/2027", undefined, undefined],
  ["2027-02-30", "dmy", undefined],
  ["March 4, 2027 12:05 AM", undefined, "2027-03-04T00:05:00"],
  ["2027-03-04T23:30+09:00", "dmy", "2027-03-04T23:30:00"],
  ["Week 12", "dmy", undefined],
] as const)("reads the date %j in the order %s as %s", (text, format, date) => {
  expect(parseDate(text, format)).toBe(date);
});

it("keeps and marks a value that does not fit, and never links to a script", () => {
  for (const type of [
    "number",
    "date",
    "checkbox",
    "choice",
    "choices",
    "member",
    "link",
  ] as const) {
    const column = { type, choices: [] };
    const cell = readCell("javascript:go()", column, roster);
    expect(cell).toMatchObject({ text: "javascript:go()", fits: false });
    expect(cell.items[0]?.href).toBeUndefined();
    expect(readCell("", column, roster).fits).toBe(true);
  }
});

it("reads back the text of choices and members, also after a rename", () => {
  const choices = [
    { value: "a", label: "Seeds, bulbs" },
    { value: "b", label: '"Tools"' },
  ];
  const tags = { type: "choices", choices } as const;
  expect(valueFromText(readCell(["a", "b"], tags, roster).text, tags, roster)).toEqual(["a", "b"]);
  const owner = { type: "member", choices: [] } as const;
  const value = valueFromText("ana", owner, roster);
  expect(value).toBe(memberValue(ana));
  const renamed = new Roster([{ ...ana, name: "Hanna" }]);
  expect(readCell(value, owner, renamed)).toMatchObject({ text: "Hanna", fits: true });
});

it("any text keeps its spelling in a row's properties", async () => {
  const awkward = fc.constantFrom(
    "007",
    "null",
    "~",
    "a: b",
    "#",
    "- ",
    " ",
    "\n",
    '"',
    "[[",
    "é",
    "\\",
  );
  const text = fc.oneof(
    fc.string({ minLength: 1, unit: "grapheme" }),
    fc.string({ minLength: 1, maxLength: 4, unit: awkward }),
  );
  const value = fc.oneof(text, fc.array(text, { minLength: 1, maxLength: 3 }));
  const property = fc.property(text, value, value, (key, first, second) => {
    const [id, last] = [`note.${key}`, ["note.last one", "x"]];
    const yaml = rowYaml({ [id]: first, "note.last one": "x" });
    expect(cellsIn(yaml)).toEqual([[id, first], last]);
    expect(cellsIn(withCells([yaml], { [id]: second })!.join("\n"))).toEqual([[id, second], last]);
  });
  await fc.assert(property, { numRuns: 500 });
});

function concurrently(doc: Y.Doc, ...edits: Cells[]) {
  const updates = edits.map((cells) => {
    const own = new Y.Doc();
    Y.applyUpdate(own, Y.encodeStateAsUpdate(doc));
    const live = new LiveContent(noteContent(own));
    live.put(contentWithCells(live.content, cells)!, undefined, { wholeWords: true });
    return Y.encodeStateAsUpdate(own);
  });
  for (const update of updates) Y.applyUpdate(doc, update);
  const cells = factsIn(noteContent(doc))?.cells ?? [];
  return Object.fromEntries(cells.map(([id, ...all]) => [id, all.map(String).sort()]));
}

function row(cells?: Cells): Y.Doc {
  const doc = new Y.Doc();
  if (cells) new LiveContent(noteContent(doc)).put(rowContent(cells), undefined);
  return doc;
}

it.each([undefined, {}, { "note.a": "0" }, { "note.a": ["0", "1"], "note.b": "0" }])(
  "concurrent changes to different cells of the row %j both survive",
  (cells) => {
    expect(concurrently(row(cells), { "note.a": "1" }, { "note.b": ["x", "y"] })).toEqual({
      "note.a": ["1"],
      "note.b": ["x,y"],
    });
  },
);

it("offers both values of a cell, also if two members choose differently or one clears it", () => {
  const doc = row({ "note.a": "0" });
  const both = { "note.a": ["12", "34"] };
  expect(concurrently(doc, { "note.a": "12" }, { "note.a": "34" })).toEqual(both);
  expect(concurrently(doc, { "note.a": "12" }, { "note.a": "34" })).toEqual(both);
  expect(concurrently(doc, { "note.a": "12" })).toEqual({ "note.a": ["12"] });
  expect(concurrently(doc, { "note.a": "" }, { "note.a": "5" })).toEqual({ "note.a": ["", "5"] });
});

it("still offers both values after the properties have been in a file", () => {
  const yaml = frontMatterText("a: 1\n# ask Ben\na: 2");
  expect(cellsIn(yaml)).toEqual([["note.a", "2", "1"]]);
  expect(withCells([yaml], { "note.a": "1" })).toEqual(["a: 1\n# ask Ben"]);
});
