import * as fc from "fast-check";
import { expect, it } from "vitest";
import { normalizeText } from "../../text/decode-text.ts";
import { readCsv, readTsv, writeCsv, writeTsv } from "./csv.ts";

const cells = [
  ["Name", "Price"],
  ["Éclair", "1,50"],
  ["Two\nlines", "007"],
];

it.each([
  'Name,Price\nÉclair,"1,50"\n"Two\nlines",007\n',
  'Name, Price\nÉclair, "1,50"\n"Two\nlines", 007\n',
  'Name;Price\nÉclair;1,50\n\n"Two\nlines";007\n;\n',
  'Name\tPrice\nÉclair\t1,50\n"Two\nlines"\t007',
  '```csv\nName,Price\nÉclair,"1,50"\n"Two\nlines",007\n```\n',
  'sep=|\nName|Price\nÉclair|1,50\n"Two\nlines"|007',
])("reads %j", (text) => {
  expect(readCsv(text, 3)).toEqual({ kind: "cells", cells });
});

it("names the line of a misplaced quotation mark", () => {
  expect(readCsv('a,b\n1,2\n"open,1\n2,3', 9)).toEqual({ kind: "misplaced quote", line: 3 });
});

it("refuses more rows than the limit", () => {
  expect(readCsv("a,b\n".repeat(4), 3)).toEqual({ kind: "too many rows" });
});

it("writes formulas as text, and negative numbers as numbers", () => {
  const row = ["=1+1", " @SUM(A1)", "+44 20 7946 0000", "-2+3", "'=1", "-5", "-1.5e3", "-"];
  expect(writeCsv([row])).toBe(
    `\uFEFF"'=1+1","' @SUM(A1)","'+44 20 7946 0000","'-2+3","''=1","-5","-1.5e3","-"\r\n`,
  );
  expect(writeTsv([["=1+1", "-5"]])).toBe("'=1+1\t-5");
});

it("reads back every value that it wrote", async () => {
  const value = fc.string({ unit: fc.constantFrom(..."a1'=-+\" ,;|\t\n".split("")) });
  const rows = fc.array(
    fc.tuple(
      value.map((each) => `${each}x`),
      value,
      value,
    ),
    { minLength: 1 },
  );
  await fc.assert(
    fc.property(rows, (body) => {
      const all = [["a", "b", "c"], ...body];
      expect(readCsv(normalizeText(writeCsv(all)), 99)).toEqual({ kind: "cells", cells: all });
      expect(readTsv(writeTsv(all))).toEqual(all);
    }),
    { numRuns: 500 },
  );
});

it("keeps the empty rows and stray quotation marks of pasted cells", () => {
  expect(readTsv('a\r\n\r\n"b\r\nc"\r\n')).toEqual([["a"], [""], ["b\nc"]]);
  expect(readTsv('"Big" Ben\t1\nAna\t2')).toEqual([
    ['"Big" Ben', "1"],
    ["Ana", "2"],
  ]);
});
