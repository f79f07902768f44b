/** Splits text into words, and finds where two texts differ. */
import { textOfRuns, type Run } from "./content.ts";
import { type Hunk, hunksOf } from "./hunks.ts";

export interface Word {
  readonly key: string;
  readonly isBlank: boolean;
}

/** A pattern for a character of a script that has no spaces between words. */
export const unspacedLetter = String.raw`[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Thai}\p{sc=Lao}\p{sc=Khmer}\p{sc=Myanmar}]`;

/**
 * Matches whitespace, one character of a script without spaces, a word or number, a whole emoji
 * sequence, or any other character. `Intl.Segmenter` is more accurate, but V8's takes quadratic
 * time: a minute for half a megabyte.
 */
const word = new RegExp(
  [
    String.raw`\s+`,
    String.raw`${unspacedLetter}\p{M}*`,
    String.raw`[\p{L}\p{N}_](?:(?!${unspacedLetter})[\p{L}\p{N}_]|\p{M})*(?:(?<=\d)[.,:/'\-]\d\w*)*`,
    String.raw`\p{ExtPict}(?:\p{M}|\p{EMod}|\u200D\p{ExtPict})*`,
    ".",
  ].join("|"),
  "gsu",
);

/** Returns words and separators, which concatenate to the whole text. */
export const wordsOf = (text: string): readonly Word[] =>
  (text.match(word) ?? []).map((key) => ({ key, isBlank: key.trim() === "" }));

/** Like `wordsOf`, with the marks of each word. */
export function markedWordsOf(runs: readonly Run[]): readonly (Word & { readonly runs: Run[] })[] {
  // The current run, and how much of it has been consumed.
  let [at, from] = [0, 0];
  return wordsOf(textOfRuns(runs)).map((word) => {
    const own: Run[] = [];
    for (let left = word.key.length; left > 0;) {
      const { text, marks } = runs[at] ?? { text: word.key, marks: {} };
      const part = text.slice(from, from + left);
      own.push({ text: part, marks });
      left -= part.length;
      [at, from] = from + part.length === text.length ? [at + 1, 0] : [at, from + part.length];
    }
    return { ...word, runs: own };
  });
}

/**
 * Diffs two lists of words. Beside a repeated word, as in "a a" to "b a", one replacement can look
 * like an insertion here and a deletion there. Those are joined, so that the neighbour stays unchanged.
 */
export function wordHunks(base: readonly Word[], side: readonly Word[]): readonly Hunk[] {
  const sizeOf = ({ from, to, at, until }: Hunk): number => to - from + until - at;
  const hunks: Hunk[] = [];
  for (const hunk of hunksOf(base, side)) {
    const last = hunks.at(-1);
    if (last && (last.at === last.until) !== (hunk.at === hunk.until)) {
      const both = trimmed(base, side, { ...last, to: hunk.to, until: hunk.until });
      if (sizeOf(both) <= sizeOf(last) + sizeOf(hunk)) {
        hunks[hunks.length - 1] = both;
        continue;
      }
    }
    hunks.push(hunk);
  }
  return hunks;
}

function trimmed(base: readonly Word[], side: readonly Word[], hunk: Hunk): Hunk {
  let { from, to, at, until } = hunk;
  while (from < to && at < until && base[from]?.key === side[at]?.key)
    [from, at] = [from + 1, at + 1];
  while (from < to && at < until && base[to - 1]?.key === side[until - 1]?.key)
    [to, until] = [to - 1, until - 1];
  return { from, to, at, until };
}

const unspaced = new RegExp(`^${unspacedLetter}`, "u");

export const isUnspaced = (word: Word | undefined): boolean => unspaced.test(word?.key ?? "");

/** Enough characters on each side of a place to find the word there. */
const segmentReach = 8;

/** Whether a place lies between two characters of one word, in a script without spaces. */
export function isInsideWord(words: readonly Word[], at: number): boolean {
  if (!isUnspaced(words[at - 1]) || !isUnspaced(words[at])) return false;
  const textBetween = (from: number, to: number): string =>
    words
      .slice(Math.max(0, from), to)
      .map(({ key }) => key)
      .join("");
  const [before, after] = [textBetween(at - segmentReach, at), textBetween(at, at + segmentReach)];
  const segments = new Intl.Segmenter("und", { granularity: "word" }).segment(before + after);
  return segments.containing(before.length)?.index !== before.length;
}

/** Returns the lengths of the common prefix and remaining suffix, never splitting surrogates. */
export function inCommon(a: string, b: string): { readonly start: number; readonly end: number } {
  const length = Math.min(a.length, b.length);
  let start = 0;
  while (start < length && a[start] === b[start]) start++;
  if (/[\uD800-\uDBFF]/u.test(a.charAt(start - 1))) start--;
  let end = 0;
  while (end < length - start && a.at(-1 - end) === b.at(-1 - end)) end++;
  if (end > 0 && /[\uDC00-\uDFFF]/u.test(a.charAt(a.length - end))) end--;
  return { start, end };
}
