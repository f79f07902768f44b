import { expect, it } from "vitest";
import { frequentEmoji } from "./frequent-emoji.ts";

it("three emoji stand ready, the last ones taken first", () => {
  expect(frequentEmoji(undefined)).toEqual(["👍", "❤️", "😂"]);
  expect(frequentEmoji("🎉 👍")).toEqual(["🎉", "👍", "❤️"]);
  expect(frequentEmoji("👍\uFE0F")).toEqual(["👍\uFE0F", "❤️", "😂"]);
  expect(frequentEmoji("__proto__ 🎉 🎉 x")).toEqual(["🎉", "👍", "❤️"]);
});
