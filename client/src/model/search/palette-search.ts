/**
 * Ranks the quick switcher's entries against typed text: label prefixes first, then word prefixes,
 * then scattered characters.
 */
import { folded, isPlain } from "../text/fold.ts";
import { commonSpelling } from "../text/spellings.ts";

export interface Findable {
  readonly label: string;
  /** Extra search keywords. */
  readonly words?: string;
}

/** Returns the matches, best first. Ties, and an empty query, keep the given order. */
export function findIn<T extends Findable>(entries: readonly T[], typed: string): T[] {
  const { close, loose } = foundApart(entries, typed);
  return [...close, ...loose];
}

/**
 * Like `findIn`, in two groups. `loose` entries only contain the characters in order, and are much
 * less likely to be wanted than a full-text match.
 */
export function foundApart<T extends Findable>(
  entries: readonly T[],
  typed: string,
): { readonly close: readonly T[]; readonly loose: readonly T[] } {
  const query = folded(typed).trim();
  if (query === "") return { close: entries, loose: [] };
  const common = commonSpelling(typed).trim();
  const otherScore = (entry: T): number =>
    isPlain(typed + entry.label) ? 0 : scoreOf(entry, common, commonSpelling);
  const scored = entries.map((entry) => ({
    entry,
    score: scoreOf(entry, query, folded) || otherScore(entry),
  }));
  return {
    close: scored
      .filter(({ score }) => score > 0)
      .toSorted((a, b) => b.score - a.score)
      .map(({ entry }) => entry),
    loose: scored
      .filter(({ entry, score }) => score === 0 && hasInOrder(folded(entry.label), query))
      .map(({ entry }) => entry),
  };
}

function scoreOf(entry: Findable, query: string, fold: (text: string) => string): number {
  const label = fold(entry.label).trim();
  // Also try without a leading `#` or `@`, as channels and members are written elsewhere.
  const own = Math.max(score(label, query), score(label, query.replace(/^[#@](?=\S)/u, "")));
  return own > 0 ? own : score(fold(entry.words ?? ""), query) / 2;
}

function score(text: string, query: string): number {
  if (text === query) return 5;
  if (text.startsWith(query)) return 4;
  const words = text.split(/[^\p{L}\p{M}\p{N}]+/u);
  const isBegun = (part: string) => words.some((word) => word.startsWith(part));
  if (query.split(/\s+/u).every(isBegun)) return 3;
  return text.includes(query) ? 2 : 0;
}

function hasInOrder(text: string, query: string): boolean {
  let at = -1;
  for (const letter of query.replaceAll(" ", "")) {
    at = text.indexOf(letter, at + 1);
    if (at < 0) return false;
  }
  return true;
}
