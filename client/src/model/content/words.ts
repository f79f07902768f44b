/** Text as words, by which two versions of it are compared, and what two texts have in common at their ends. */
import { lettersIn, type Run } from "./content.ts";

export interface Word {
  readonly key: string;
  readonly isBlank: boolean;
}

/** A pattern for a character of a script that has no spaces between words. */
export const unspacedLetter = String.raw`[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Thai}\p{sc=Lao}\p{sc=Khmer}\p{sc=Myanmar}]`;

/**
 * Spaces, a letter of writing without spaces, a word or number, an emoji with all that belongs to it, or any other
 * character. `Intl.Segmenter` knows more of words, but V8's takes time by the square of the text: a minute for
 * half a megabyte.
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

/** With all that stands between them: together they are the whole text. */
export const wordsOf = (text: string): readonly Word[] =>
  (text.match(word) ?? []).map((key) => ({ key, isBlank: key.trim() === "" }));

/** The same with their marks. */
export function markedWordsOf(runs: readonly Run[]): readonly (Word & { readonly runs: Run[] })[] {
  // The run that comes next, and how much of it has been told.
  let [at, from] = [0, 0];
  return wordsOf(lettersIn(runs)).map((word) => {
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

/** How many letters two texts have in common at the start, and behind that at the end; never half a one. */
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
