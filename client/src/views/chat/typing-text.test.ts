import { expect, it } from "vitest";
import { typingText } from "./typing-text.ts";

it.each([
  [[], ""],
  [["Ana"], "Ana is typing"],
  [["Ana", "Ben"], "Ana and Ben are typing"],
  [["Ana", "Ben", "Cleo"], "Ana, Ben and Cleo are typing"],
  [["Ana", "Ben", "Cleo", "Dai"], "Several people are typing"],
])("the typing indicator for %j reads %j", (names, words) => {
  expect(typingText(names)).toBe(words);
});
