import { expect, it } from "vitest";
import * as Y from "yjs";
import {
  commentMarks,
  forgetComment,
  placeComment,
  resolveComment,
  watchComments,
} from "./comment-places.ts";

const place = { from: Uint8Array.of(1), to: Uint8Array.of(2), quote: "beans" };

it("stores each comment's position and resolved state independently", () => {
  const doc = new Y.Doc();
  let told = 0;
  const end = watchComments(doc, () => told++);
  placeComment(doc, "1@aa:1:0", place);
  resolveComment(doc, "2@aa:1:0", true);
  expect(Object.fromEntries(commentMarks(doc))).toEqual({
    "1@aa:1:0": { place, isResolved: false },
    "2@aa:1:0": { place: undefined, isResolved: true },
  });
  resolveComment(doc, "2@aa:1:0", false);
  resolveComment(doc, "1@aa:1:0", true);
  forgetComment(doc, "1@aa:1:0");
  expect(commentMarks(doc).size).toBe(0);
  expect(told).toBe(6);
  end();
});

it("ignores malformed comment positions, and truncates long quotes", () => {
  const doc = new Y.Doc();
  const marks = doc.getMap("comments");
  const values = [null, 1, "x", {}, { form: 2, ...place }, { ...place, form: 1, from: "x" }];
  for (const [at, value] of values.entries()) marks.set(`${at}@aa:1:0`, value);
  expect([...commentMarks(doc).values()].every((mark) => mark.place === undefined)).toBe(true);
  placeComment(doc, "9@aa:1:0", { ...place, quote: "🌱".repeat(400) });
  expect(commentMarks(doc).get("9@aa:1:0")?.place?.quote).toHaveLength(500);
});
