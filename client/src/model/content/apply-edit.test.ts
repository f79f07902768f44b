import { expect, it } from "vitest";
import { applyEdit } from "./apply-edit.ts";
import { Element, keyOf, Text } from "./content.ts";

const cell = (text: string, attributes = {}) =>
  new Element("cell", attributes, [new Text([{ text, marks: {} }])]);

it("an edit made in a format without table cell widths, such as Markdown, keeps the widths when applied to the note", () => {
  const original = [cell("a", { width: 1 }), cell("b", { width: 2 }), cell("c", { width: 3 })];
  const edited = [cell("b"), cell("c!", { align: "right" })];
  expect(keyOf(applyEdit(original, [cell("a"), cell("b"), cell("c")], edited))).toBe(
    keyOf([cell("b", { width: 2 }), cell("c!", { width: 3, align: "right" })]),
  );
});

it("adding a block in a simpler format, such as Markdown, does not alter a table that the format cannot show exactly", () => {
  const table = new Element("table", { width: 9 }, [cell("one"), cell("two")]);
  const copy = new Element("table", {}, [cell("one two")]);
  expect(
    keyOf(applyEdit([table, new Element("paragraph", {}, [])], [copy], [copy, cell("new")])),
  ).toBe(keyOf([table, cell("new")]));
});
