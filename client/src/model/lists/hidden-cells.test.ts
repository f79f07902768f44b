import { expect, it } from "vitest";
import { type Content, Element, plainText } from "../content/content.ts";
import { hideCells, restoreCells } from "./hidden-cells.ts";
import { textOf } from "./list-content.ts";
import { propertiesLanguage } from "../note/source-syntax.ts";

const row = (yaml: string, more = {}): Content => [
  new Element("codeBlock", { language: propertiesLanguage, ...more }, textOf(yaml)),
];
const removed = ["note.Pay"];

it("hides every value of a removed column, with the notes that only it links to", () => {
  const yaml = 'Pay: 1\n# Pay: 2\nJob: "[[Dig]]"\n"Pay":\n  - "[[Debts]]"';
  expect(hideCells(row(yaml, { targets: "a Dig\nb Debts" }), removed)).toEqual(
    row('Job: "[[Dig]]"', { targets: "a Dig" }),
  );
  expect(plainText(hideCells(row(yaml), "unknown"))).toBe("");
});

it.each([
  ["is unchanged", "A: 1\nB: 3", "A: 1\nPay: 2\nB: 3"],
  ["has other values", "New: 0\nA: 9", "New: 0\nA: 9\nPay: 2"],
  ["sets the removed column", "A: 1\nPay: 7\nB: 3", "A: 1\nPay: 2\nPay: 7\nB: 3"],
  ["starts with an indented line", "  x\nB: 3", "  x\nPay: 2\nB: 3"],
])("restores a hidden value in a copy that %s", (_, edited, expected) => {
  expect(restoreCells(row(edited), row("A: 1\nPay: 2\nB: 3"), removed)).toEqual(row(expected));
});

it("restores a hidden value as a property if the copy's properties became other text", () => {
  const edited = [new Element("paragraph", {}, textOf("A: 1"))];
  expect(restoreCells(edited, row("A: 1\nPay: 2"), removed)).toEqual([...row("Pay: 2"), ...edited]);
});
