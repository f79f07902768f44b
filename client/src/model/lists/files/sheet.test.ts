import { expect, it } from "vitest";
import { Roster } from "../../chat/roster.ts";
import { guessColumn } from "./guess-column.ts";
import { guessHeader } from "./sheet.ts";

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
  ["19.10.2022,Shop\n20.10.2022,Bank", undefined],
])("finds the header of %j", (text, header) => {
  expect(guessHeader(text.split("\n").map((line) => line.split(",")))).toBe(header);
});
