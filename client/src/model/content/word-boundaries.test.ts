import { expect, it } from "vitest";
import { wordBoundaries } from "./word-boundaries.ts";

function wordsOf(text: string): string[] {
  const isBoundary = wordBoundaries(text);
  const cuts = Array.from({ length: text.length + 1 }, (_, at) => at).filter(isBoundary);
  return cuts.flatMap((from, at) => text.slice(from, cuts[at + 1]).trim() || []);
}

it.each([
  ["Meet at 10:00, or 9:30 pm.", ["Meet", "at", "10:00", ",", "or", "9:30 pm", "."]],
  ["On 12 March 2027 or March 3, 2027", ["On", "12 March 2027", "or", "March 3, 2027"]],
  ["Am 3. März für 20 000,50 Euro", ["Am", "3. März", "für", "20 000,50", "Euro"]],
  ["el 3 de mayo de 2027", ["el", "3 de mayo de 2027"]],
  ["März 13,30 und 16:45 768", ["März", "13,30", "und", "16:45", "768"]],
  ["See https://example.org/a?b=c.", ["See", "https://example.org/a?b=c", "."]],
  [
    "Mail a.b@example.org, it's an e-mail",
    ["Mail", "a.b@example.org", ",", "it's", "an", "e-mail"],
  ],
  ["会議は3月12日に東京でコーヒー", ["会議", "は", "3月12日", "に", "東京", "で", "コーヒー"]],
  ["Two 🪑👩‍🔧 here", ["Two", "🪑", "👩‍🔧", "here"]],
])("divides %j into whole words and values", (text, words) => {
  expect(wordsOf(text)).toEqual(words);
});

it("treats an address of any usual length as one word", () => {
  const address = `https://example.org/${"part/".repeat(100)}end?id=7`;
  expect(wordsOf(`See ${address} now`)).toEqual(["See", address, "now"]);
});
