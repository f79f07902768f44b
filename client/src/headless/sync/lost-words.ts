/**
 * Finds edits that a merge has not kept, by comparing texts. The merge of blocks takes one side's
 * value for an attribute or a property, and knows nothing of spelling. Pure.
 */
import type { Conflict } from "../../model/content/conflicts.ts";
import { hunksOf } from "../../model/content/hunks.ts";
import { likeness } from "../../model/content/places.ts";
import { comparable, prefixOf, wordSet } from "./align.ts";
import { isWord, tokensOf } from "./sentences.ts";

type Counts = ReadonlyMap<string, number>;

/**
 * Returns each line of a side that has a new word which `merged` lacks.
 * @param suggested the texts that are kept as suggestions.
 */
export function lostLines(
  base: string,
  sides: readonly [string, string],
  merged: string,
  suggested: readonly string[],
): Conflict[] {
  const before = countsIn(base);
  const after = countsIn([merged, ...suggested].join("\n"));
  const counts = sides.map(countsIn);
  const inMerged = new Set(merged.split("\n"));
  return sides.flatMap((side, index) => {
    const isLost = (word: string): boolean => {
      const [old = 0, own = 0, other = 0, now = 0] = [
        before,
        counts[index],
        counts[1 - index],
        after,
      ].map((each) => each?.get(word));
      return own > old && now < own - Math.max(0, old - other);
    };
    const lines = newLines(base, side).filter(
      (line) => !inMerged.has(line) && wordsIn(line).some(isLost),
    );
    const replacements = lines.length > 0 ? newLines(side, merged) : [];
    return lines.map((lost) => ({ kept: mostLike(lost, replacements), lost }));
  });
}

/** Without the list marker, whose number changes when items are added above. */
const wordsIn = (line: string): string[] =>
  tokensOf(line.slice(prefixOf(line).length).replaceAll("_", " ")).filter(isWord);

function countsIn(text: string): Counts {
  const counts = new Map<string, number>();
  for (const word of text.split("\n").flatMap(wordsIn))
    counts.set(word, (counts.get(word) ?? 0) + 1);
  return counts;
}

function newLines(before: string, after: string): string[] {
  const lines = after.split("\n");
  return hunksOf(before.split("\n").map(comparable), lines.map(comparable)).flatMap(
    ({ at, until }) => lines.slice(at, until),
  );
}

function mostLike(line: string, lines: readonly string[]): string {
  const scores = lines.map((each) => likeness(wordSet(line), wordSet(each)));
  return lines[scores.indexOf(scores.reduce((a, b) => Math.max(a, b), 0))] ?? "";
}
