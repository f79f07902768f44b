/** Matches up the lines and tokens of two Markdown texts that are formatted differently. */
import { hunksOf } from "../../model/content/hunks.ts";
import { likeness } from "../../model/content/places.ts";

/** For each item of one list, its index in the other. Ascending. */
export type Alignment = readonly (number | undefined)[];

export const comparable = (key: string): { key: string; isBlank: boolean } => ({
  key,
  isBlank: key.trim() === "",
});

export function align(from: readonly string[], to: readonly string[]): Alignment {
  const places: (number | undefined)[] = [];
  let shift = 0;
  for (const hunk of hunksOf(from.map(comparable), to.map(comparable))) {
    while (places.length < hunk.to)
      places.push(places.length < hunk.from ? places.length + shift : undefined);
    shift = hunk.until - hunk.to;
  }
  while (places.length < from.length) places.push(places.length + shift);
  return places;
}

/** Indentation, quote marks and a list marker. */
export const prefixOf = (line: string): string =>
  /^[\s>]*(?:(?:[-*+]|\d{1,9}[.)])\s+)?/u.exec(line)?.[0] ?? "";

export const wordSet = (text: string): Set<string> => new Set(text.match(/[\p{L}\p{N}]+/gu));

const lookAhead = 20;

export function alignLines(from: readonly string[], to: readonly string[]): Alignment {
  const [left, right] = [from.map(lineKey), to.map(lineKey)];
  for (const hunk of hunksOf(left.map(comparable), right.map(comparable))) {
    let next = hunk.at;
    const isOneLine = hunk.to === hunk.from + 1 && hunk.until === next + 1;
    if (isOneLine && left[hunk.from]?.trim() && right[next]?.trim())
      left[hunk.from] = right[next] ?? "";
    for (let at = hunk.from; at < hunk.to; at++) {
      const words = wordSet(left[at] ?? "");
      const scores = right
        .slice(next, Math.min(hunk.until, next + lookAhead))
        .map((key) => likeness(words, wordSet(key)));
      const best = scores.indexOf(Math.max(0.2, ...scores));
      if (best < 0) continue;
      next += best + 1;
      left[at] = right[next - 1] ?? "";
    }
  }
  const places = [...align(left, right)];
  // Pair horizontal rules and code fences that have different blank lines around them.
  for (const hunk of hunksOf(left.map(comparable), right.map(comparable))) {
    let [here, there] = [rulesIn(left, hunk.from, hunk.to), rulesIn(right, hunk.at, hunk.until)];
    // The head of a table that was typed as HTML has no counterpart.
    if (here.length !== there.length)
      [here, there] = [here.filter((at) => isRule(from, at)), there.filter((at) => isRule(to, at))];
    if (here.length === there.length)
      for (const [index, at] of here.entries()) places[at] = there[index];
  }
  return places;
}

const isRule = (lines: readonly string[], at: number): boolean =>
  !lines[at - 1] && /^([-*_])(?: *\1){2,} *$/u.test(lines[at] ?? "");

function rulesIn(keys: readonly string[], from: number, to: number): number[] {
  return keys.slice(from, to).flatMap((key, at) => (key === " " ? [from + at] : []));
}

/** Returns the line's words. All rules, fences and table separators have the same blank key. */
function lineKey(line: string): string {
  const body = line.slice(prefixOf(line).length);
  return body.match(/[\p{L}\p{N}\p{So}]+/gu)?.join(" ") ?? (body === "" ? "" : " ");
}
