import { getSchema } from "@tiptap/core";
import { expect, it } from "vitest";
import { noteKit } from "../../../model/note/note-kit.ts";
import { besideChange } from "./place.ts";

const schema = getSchema(noteKit);
const note = (...lines: readonly string[]) =>
  schema.nodeFromJSON({
    type: "doc",
    content: lines.map((text) => ({ type: "paragraph", content: [{ type: "text", text }] })),
  });

it("a position in a note follows its text through edits before or after it, and stays in range if the text is deleted", () => {
  const before = note("plums", "pears");
  // After "pe".
  const at = 10;
  expect(besideChange(before, note("ripe plums", "pears"), at)).toBe(at + 5);
  expect(besideChange(before, note("new", "plums", "pears"), at)).toBe(at + 5);
  expect(besideChange(before, note("plums", "pears and figs"), at)).toBe(at);
  expect(besideChange(before, before, at)).toBe(at);
  expect(besideChange(before, note("plums"), at)).toBeLessThanOrEqual(note("plums").content.size);
});
