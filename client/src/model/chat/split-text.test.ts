import { expect, it } from "vitest";
import { splitText } from "./split-text.ts";

it.each([
  ["exactly twenty bytes", ["exactly twenty bytes"]],
  ["first line\nand the second", ["first line", "and the second"]],
  ["see https://example.org", ["see", "https://example.org"]],
  ["🌱".repeat(6), ["🌱".repeat(4), "🌱".repeat(2)]],
  ["```\nfirst line\nsecond\n```", ["```\nfirst line\n```", "```\nsecond\n```"]],
])(
  "splits %j into messages of at most 20 bytes without breaking a word, emoji or code fence",
  (text, parts) => {
    expect(splitText(text, 20)).toEqual(parts);
  },
);
