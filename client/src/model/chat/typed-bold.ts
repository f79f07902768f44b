/**
 * Converts `*bold*`, as people know it from other chat apps, to Markdown. This applies only to typed
 * text, so stored messages and those of programs keep their meaning.
 */
import { blocksOf } from "./markdown.ts";

/** Each candidate parses the whole text again. */
const candidatesMax = 100;

const starred = /(?<!\*)\*(?![\s*])(?=([^*\n]{0,500}[^\s*])\*(?!\*))/gu;

/** The parsed text, without the difference between bold and italic. */
const shapeOf = (text: string): string =>
  JSON.stringify(blocksOf(text, []), (key, value: unknown) =>
    key === "kind" && value === "strong" ? "emphasis" : value,
  );

/**
 * Doubles the single stars that would show as italics. Those in code, links and arithmetic stay.
 * @param before in an edit, the earlier text, whose italics stay too.
 */
export function withTypedBold(text: string, before = ""): string {
  const shape = shapeOf(text);
  const candidates = [...text.matchAll(starred)].slice(0, candidatesMax);
  const kept = new Set(Array.from(before.matchAll(starred), ([, words]) => words));
  let converted = text;
  // From the end, so that the earlier offsets stay valid.
  for (const { index, 1: words = "" } of candidates.toReversed()) {
    if (kept.has(words)) continue;
    const italic = `*${words}*`;
    const next = `${converted.slice(0, index)}*${italic}*${converted.slice(index + italic.length)}`;
    if (shapeOf(next) === shape) converted = next;
  }
  return converted;
}
