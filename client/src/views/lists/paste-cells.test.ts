import { expect, it } from "vitest";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { Roster } from "../../model/chat/roster.ts";
import type { Column, Row } from "../../model/lists/list.ts";
import { newChoices, planPaste } from "./paste-cells.ts";

const column = (id: string, isComputed = false): Column => ({
  id,
  label: id,
  type: "text",
  choices: [],
  isComputed,
});
const row = { id: "r", title: "Dig", cells: new Map([["note.a", "old"]]) } as unknown as Row;
const target = {
  list: "l" as DocumentId,
  rows: [row],
  columns: [column("file.name"), column("note.a")],
  roster: new Roster([]),
};

it("overwrites the rows from the selected cell on, and adds the rest", () => {
  expect(
    planPaste(
      [
        ["Sow", ""],
        ["Weed", "007"],
      ],
      target,
    ),
  ).toEqual({
    edits: [{ row: "r", cells: { "file.name": "Sow", "note.a": "" } }],
    undo: [{ row: "r", cells: { "file.name": "Dig", "note.a": "old" } }],
    added: [{ title: "Weed", cells: { "note.a": "007" } }],
  });
});

it.each([
  [undefined, "25/01/2027|03/04/2027|5 May 2027|soon", "2027-01-25|2027-04-03|5 May 2027|soon"],
  [undefined, "01/25/2027|03/04/2027", "2027-01-25|2027-03-04"],
  ["mdy", "25/01/2027|03/04/2027", "25/01/2027|03/04/2027"],
] as const)("reads all pasted dates in one order (format %s: %s)", (format, pasted, expected) => {
  const columns = [{ ...column("note.a"), type: "date" as const, format }];
  const block = pasted.split("|").map((text) => [text]);
  const plan = planPaste(block, { ...target, rows: [], columns });
  expect(plan?.added.map(({ cells }) => cells?.["note.a"])).toEqual(expected.split("|"));
});

it("refuses a block that would lose a cell", () => {
  expect(planPaste([["a", "b", "c"]], target)).toBeUndefined();
  expect(planPaste([["a"]], { ...target, columns: [column("formula.f", true)] })).toBeUndefined();
  expect(planPaste([["a"], ["b"]], { ...target, list: undefined })).toBeUndefined();
});

it("adds each pasted value that a column of choices lacks, under its stored name", () => {
  const choices = [{ value: "Open", label: "To do" }];
  const columns = [column("file.name"), { ...column("note.a"), type: "choices" as const, choices }];
  const block = [["Sow", "To do, Late"], ["Weed", "Late"], ["Dig"]];
  expect(newChoices(block, { ...target, columns })).toEqual([
    { kind: "retype column", column: "note.a", type: "choices", choices: ["Late"] },
  ]);
});
