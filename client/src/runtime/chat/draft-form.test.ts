import { expect, it } from "vitest";
import { decodeDraft, encodeDraft } from "./draft-form.ts";

it("stores a draft without a reply target as plain text", () => {
  expect(decodeDraft("half a sen")).toEqual({ text: "half a sen" });
  expect(encodeDraft({ text: "Yes", answers: undefined, edit: undefined })).toBe("Yes");
});

it("a draft round-trips with its text, reply target and pending edit", () => {
  const draft = { text: "Yes", answers: "7@ab:1:0", edit: { message: "3@ab:2:0", text: "Plums!" } };
  const kept =
    '\0{"form":1,"text":"Yes","answers":"7@ab:1:0","edit":{"message":"3@ab:2:0","text":"Plums!"}}';
  expect(encodeDraft(draft)).toBe(kept);
  expect(decodeDraft(kept)).toEqual(draft);
});

it("a draft's text may begin with any character", () => {
  expect(decodeDraft("\0abc").text).toBe("\0abc");
  expect(decodeDraft(encodeDraft({ text: '\0{"form":1}' })).text).toBe('\0{"form":1}');
});

it("a draft stored in an unknown, newer format is read as empty", () => {
  expect(decodeDraft('\0{"form":2,"words":[]}')).toEqual({ text: "" });
});
