import { expect, it } from "vitest";
import { applyEdit } from "./apply-edit.ts";
import { Element, keyOf, Text } from "./content.ts";

const cell = (text: string, attributes = {}) =>
  new Element("cell", attributes, [new Text([{ text, marks: {} }])]);

it("editing a simplified copy of a note, such as its Markdown, keeps details that the copy lacks, such as cell widths", () => {
  const original = [cell("a", { width: 1 }), cell("b", { width: 2 }), cell("c", { width: 3 })];
  const edited = [cell("b"), cell("c!", { align: "right" })];
  expect(keyOf(applyEdit(original, [cell("a"), cell("b"), cell("c")], edited))).toBe(
    keyOf([cell("b", { width: 2 }), cell("c!", { width: 3, align: "right" })]),
  );
});

it("adding a block to a simplified copy of a note leaves intact a table that the copy represents differently", () => {
  const table = new Element("table", { width: 9 }, [cell("one"), cell("two")]);
  const copy = new Element("table", {}, [cell("one two")]);
  expect(
    keyOf(applyEdit([table, new Element("paragraph", {}, [])], [copy], [copy, cell("new")])),
  ).toBe(keyOf([table, cell("new")]));
});
