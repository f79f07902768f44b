/** Computes the initials for an avatar. */
import { language } from "../language/t.ts";

/** Matches plain Latin names, which can skip `Intl.Segmenter` and its 20 ms start-up. */
const simple = /^[ -~\u00a0-\u024f]*$/;
let graphemes: Intl.Segmenter | undefined;

/** The first letters of the first and last word, the first two of a single word, or else "?". */
export function initials(name: string): string {
  const words = name
    .trim()
    .split(/\s+/u)
    .map((word) => word.replace(/^[^\p{L}\p{N}\p{Extended_Pictographic}]+/u, ""))
    .filter((word) => word !== "");
  const first = words[0];
  const last = words.at(-1);
  if (first === undefined || last === undefined) return "?";
  const letters = words.length === 1 ? leading(first, 2) : leading(first, 1) + leading(last, 1);
  return letters.toLocaleUpperCase(language === "tr" ? language : undefined);
}

function leading(word: string, count: number): string {
  if (simple.test(word)) return word.slice(0, count);
  graphemes ??= new Intl.Segmenter(undefined, { granularity: "grapheme" });
  return Array.from(graphemes.segment(word), ({ segment }) => segment)
    .slice(0, count)
    .join("");
}
