import { expect, it } from "vitest";
import { withTypedBold } from "./typed-bold.ts";

it.each([
  ["*bold*", "**bold**"],
  ["*a* and *b c*, _italic_", "**a** and **b c**, _italic_"],
  ["* *first*\n> *second*", "* **first**\n> **second**"],
  ["_*both*_", "_**both**_"],
  ["这是*重点*内容", "这是**重点**内容"],
  ["*a*,*b*", "**a**,**b**"],
  ["`*code*` but *this*", "`*code*` but **this**"],
])("typed %j is sent as %j", (typed, sent) => {
  expect(withTypedBold(typed)).toBe(sent);
});

it.each([
  "**bold** and ***both***",
  "2*3*4 and 2 * 3 * 4",
  "Lehrer*innen und Schüler*innen",
  "src/*.ts and src/*/a.ts",
  "```\n*code*\n```",
  "https://example.org/*a*/b",
  "*_*",
])("typed %j is sent unchanged", (typed) => {
  expect(withTypedBold(typed)).toBe(typed);
});

it("an edit keeps the message's italics, and converts only new stars", () => {
  expect(withTypedBold("*old* and *new*", "*old*")).toBe("*old* and **new**");
});
