import { expect, it } from "vitest";
import { decodeDraft, encodeDraft } from "./draft-form.ts";

it("words that answer nothing stand there as they are", () => {
  expect(decodeDraft("half a sen")).toEqual({ text: "half a sen" });
  expect(encodeDraft({ text: "Yes", answers: undefined, edit: undefined })).toBe("Yes");
});

it("what is answered comes back with the words, and an edit beside both", () => {
  const draft = { text: "Yes", answers: "7@ab:1:0", edit: { message: "3@ab:2:0", text: "Plums!" } };
  const kept =
    '\0{"form":1,"text":"Yes","answers":"7@ab:1:0","edit":{"message":"3@ab:2:0","text":"Plums!"}}';
  expect(encodeDraft(draft)).toBe(kept);
  expect(decodeDraft(kept)).toEqual(draft);
});

it("words may begin with any letter", () => {
  expect(decodeDraft("\0abc").text).toBe("\0abc");
  expect(decodeDraft(encodeDraft({ text: '\0{"form":1}' })).text).toBe('\0{"form":1}');
});

it("what a later version keeps is not taken for words", () => {
  expect(decodeDraft('\0{"form":2,"words":[]}')).toEqual({ text: "" });
});
