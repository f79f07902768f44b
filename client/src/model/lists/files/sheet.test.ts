import { expect, it } from "vitest";
import { Roster } from "../../chat/roster.ts";
import { guessColumn } from "./guess-column.ts";
import { guessExtraRows, guessHeader, guessPlan, plannedList } from "./sheet.ts";

it.each([
  ["007|008", { type: "text" }],
  ["+44 20 7946 0000|+44 20 7946 0001", { type: "text" }],
  ["1|2|3|4|n/a", { type: "number" }],
  ["1.234|1.234,50", { type: "number", format: "comma" }],
  ["1,234|5", { type: "number", ambiguous: "1,234" }],
  ["(15.75)|15.75-|１２", { type: "number", format: "point" }],
  ["03/04/2027|03/24/2027", { type: "date", format: "mdy" }],
  ["03/03/2027", { type: "date", format: "dmy" }],
  ["Yes| No", { type: "checkbox" }],
  ["open|done|open|open", { type: "choice" }],
  ["a|b|a, b|a", { type: "choices" }],
])("guesses the type of %s", (values, expected) => {
  expect(guessColumn(values.split("|"), new Roster([]))).toEqual(expected);
});

it.each([
  ["Report\nName,Sum\na,1\nb,2", 1],
  ["Who,,,What\nName,Team,Bed,Sum\na,b,c,1\na,b,c,2", 1],
  ["Name,,,\na,b,c,1\na,b,c,2", 0],
  ["Name,2026,2027\na,1,2", 0],
  ["Name,Team,Hours,Fee\n,,h,$\na,b,1,2\na,b,1,2", 0],
  ["19.10.2022,Shop\n20.10.2022,Bank", undefined],
])("finds the header of %j", (text, header) => {
  expect(guessHeader(text.split("\n").map((line) => line.split(",")))).toBe(header);
});

const cellsOf = (text: string): string[][] => text.split("|").map((line) => line.split(";"));

it.each([
  [";kg|a;1|b;2|Total;3", { units: true, totals: true }],
  ["a;1,5|b;2|Summe;3,5", { totals: true }],
  ["a;1|b;2|;3", { totals: true }],
  ["a;1|b;2|c;3", {}],
  ["1;1|2;2|3;3", {}],
  ["a;1|b;2|Total;4", {}],
  ["a;1|b;2|Summer;3", {}],
  ["a;n/a|b;1|c;5", {}],
])("finds rows of units and totals in %s", (text, expected) => {
  expect(guessExtraRows(cellsOf(`Name;Sum|${text}`), 0)).toEqual(expected);
});

it("converts a spreadsheet's serial numbers only in a column that is chosen as a date", () => {
  const [cells, roster] = [cellsOf("Name;Day|a;46095|b;46328.75"), new Roster([])];
  const guessed = guessPlan(cells, 0, roster);
  const chosen = { ...guessed, columns: [{ type: "text" }, { type: "date" }] as const };
  const [kept, converted] = [guessed, chosen].map((plan) =>
    cells.slice(1).map((row) => plannedList(cells, plan, roster).rowOf(row).cells["note.Day"]),
  );
  expect(kept).toEqual(["46095", "46328.75"]);
  expect(converted).toEqual(["2026-03-14", "2026-11-02T18:00:00"]);
});
