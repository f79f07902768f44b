import { expect, it } from "vitest";
import { frequentEmoji } from "./frequent-emoji.ts";

it("offers three quick reactions, most recently used first", () => {
  expect(frequentEmoji(undefined)).toEqual(["👍", "❤️", "😂"]);
  expect(frequentEmoji("🎉 👍")).toEqual(["🎉", "👍", "❤️"]);
  expect(frequentEmoji("👍\uFE0F")).toEqual(["👍\uFE0F", "❤️", "😂"]);
  expect(frequentEmoji("__proto__ 🎉 🎉 x")).toEqual(["🎉", "👍", "❤️"]);
});
