import { getSchema } from "@tiptap/core";
import { expect, it } from "vitest";
import { noteKit } from "../../../model/note/note-kit.ts";
import { replaceableIn, countWords, findIn, foundMax } from "./finding.ts";

const schema = getSchema(noteKit);
const text = (words: string) => ({ type: "text", text: words });
const paragraph = (...content: readonly object[]) => ({ type: "paragraph", content });
const note = (...content: readonly object[]) => schema.nodeFromJSON({ type: "doc", content });

it("finds text after non-text nodes and in any kind of block", () => {
  const link = { type: "noteLink", attrs: { note: "00000000000000aa", title: "Bees" } };
  const doc = note(paragraph(text("Bees (all) and "), link, text(" bees")), {
    type: "callout",
    content: [paragraph({ type: "hardBreak" }, text("BEES"))],
  });
  const found = (words: string, matchesCase = false) =>
    findIn(doc, words, matchesCase).map(({ from, to }) => doc.textBetween(from, to));
  expect(found("bees")).toEqual(["Bees", "bees", "BEES"]);
  expect(found("bees", true)).toEqual(["bees"]);
  expect(found("(all)")).toEqual(["(all)"]);
  expect(found("")).toEqual([]);
  const many = note(paragraph(text("a".repeat(5_000))));
  expect(findIn(many, "a", false)).toHaveLength(foundMax);
  expect(findIn(many, "a", false, Infinity)).toHaveLength(5_000);
});

it("counts the words in a note as a reader would", () => {
  expect(countWords("Twelve frames, two of them new: 3.5 kg.")).toBe(8);
  expect(countWords("")).toBe(0);
});

it("Find matches “schon” for “schön”, but Replace all skips matches whose accents differ", () => {
  const doc = note(paragraph(text("schon Schön scho\u0308n")));
  expect(findIn(doc, "schön", false)).toHaveLength(3);
  expect(replaceableIn(doc, "schön", false)).toMatchObject([
    { from: 7, to: 12 },
    { from: 13, to: 19 },
  ]);
});
