import { getSchema } from "@tiptap/core";
import { expect, it } from "vitest";
import type { MemberId } from "@skein/shared/id/id.ts";
import { noteKit } from "../../../model/note/note-kit.ts";
import { partsOf, passagesOf } from "./author-colours.ts";

const text = (words: string, ...marks: readonly object[]) => ({ type: "text", text: words, marks });
const link = { type: "noteLink", attrs: { note: "00000000000000aa", title: "Bees" } };
const doc = getSchema(noteKit).nodeFromJSON({
  type: "doc",
  content: [
    {
      type: "paragraph",
      content: [text("Ana "), text("wrote", { type: "bold" }), text(" this")],
    },
    { type: "paragraph", content: [text("an"), link, text("d that")] },
  ],
});
const ana = { id: "a1" as MemberId, name: "Ana" };
const ben = { id: "b2" as MemberId, name: "Ben" };

it("finds each author's text ranges across formatting marks and non-text nodes", () => {
  const passages = passagesOf(doc, [
    [9, ana],
    [6, ben],
    [7, ana],
  ]);
  const said = passages?.map(({ from, to, author }) => [author?.name, doc.textBetween(from, to)]);
  expect(said).toEqual([
    ["Ana", "Ana wrote"],
    ["Ben", " this"],
    ["Ben", "a"],
    ["Ana", "n"],
    ["Ana", "d that"],
  ]);
  expect(partsOf(passages ?? []).map(({ author, letters }) => [author?.name, letters])).toEqual([
    ["Ana", 16],
    ["Ben", 6],
  ]);
});

it("author highlighting is skipped when the authorship data does not match the length of the text", () => {
  expect(passagesOf(doc, [[21, ana]])).toBeUndefined();
  expect(passagesOf(doc, [[23, ana]])).toBeUndefined();
});
