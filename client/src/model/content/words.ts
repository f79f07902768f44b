/** Splits text into words for diffing, and finds the common prefix and suffix of two texts. */
import { textOfRuns, type Run } from "./content.ts";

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
    String.raw`[\p{L}\p{N}_][\p{L}\p{N}\p{M}_]*(?:(?<=\d)[.,:/'\-]\d\w*)*`,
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
