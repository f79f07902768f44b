/** Finds where a text can be cut without splitting a word, number, date, time or address. */
import { languages } from "../../language/languages.ts";
import { startsOf, unitsOf } from "./word-edits.ts";
import { unspacedLetter } from "./words.ts";

/** Whether an offset, in UTF-16 units, lies between two words or at either end of the text. */
export type IsBoundary = (at: number) => boolean;

/** The mark for a long vowel belongs to no script. */
const unspaced = new RegExp(`${unspacedLetter}|ー`, "u");
const spaced = new RegExp(String.raw`^(?!${unspacedLetter}|ー)[\p{L}\p{N}\p{M}]$`, "u");
const isSpaced = (char: string): boolean =>
  (char >= "a" && char <= "z") || (char > " " && spaced.test(char));
/** Segmenting a whole text takes quadratic time, so only this much on each side is read. */
const reach = 16;
const dateLengthMax = 32;
const addressLengthMax = 2_000;

let segmenter: Intl.Segmenter | undefined;
let compounds: RegExp | undefined;

/** Matches the values that consist of several words: addresses, dates and times. */
function compoundPattern(): RegExp {
  const names = languages.flatMap((language) =>
    (["long", "short"] as const).flatMap((month) => {
      const format = new Intl.DateTimeFormat(language, { day: "numeric", month, timeZone: "UTC" });
      return Array.from({ length: 12 }, (_, at) => format.formatToParts(Date.UTC(2000, at)))
        .flatMap((parts) => parts.filter(({ type }) => type === "month"))
        .map(({ value }) => value.replace(".", ""));
    }),
  );
  const month = `(?:${[...new Set(names)].filter((name) => /^[\p{L}\p{M}]+$/u.test(name)).join("|")})`;
  const day = String.raw`(?:[0-2]?\d|3[01])(?:st|nd|rd|th|er)?`;
  const year = String.raw`(?:,? (?:de )?\d{4})?`;
  const date = String.raw`(?:${day}\.? (?:de )?${month}|${month}\.? ${day})${year}`;
  const time = String.raw`\d{1,2}(?:[:.]\d\d)? [ap]m`;
  const number = String.raw`\d{1,3}(?:[^\S\n]\d{3})+(?:[.,]\d\d?)?`;
  const start = String.raw`(?<![\p{L}\p{N}]|\d[.,:/-])`;
  return new RegExp(
    [
      String.raw`(?<![a-z])[a-z]+://[!-~]*[\w/=#]`,
      String.raw`${start}(?:${date}|${time}|${number})(?![\p{L}\p{N}]|[.,:/-]\d)`,
      String.raw`(?<!\d)(?:\d+[年月日時时点分秒]){2,}`,
    ].join("|"),
    "gu",
  );
}

export const wordBoundaries =
  (text: string): IsBoundary =>
  (at) => {
    if (at <= 0 || at >= text.length) return true;
    const [before, after] = [text.charAt(at - 1), text.charAt(at)];
    if (isSpaced(before) && isSpaced(after)) return false;
    if (isInCompound(text, at)) return false;
    if (/\s/u.test(before + after)) return true;
    const from = Math.max(0, at - reach);
    const near = text.slice(from, at + reach);
    if (!startsOf(unitsOf(near), from).includes(at)) return false;
    if (!unspaced.test(before) || !unspaced.test(after)) return true;
    segmenter ??= new Intl.Segmenter("und", { granularity: "word" });
    return segmenter.segment(near).containing(at - from)?.index === at - from;
  };

function isInCompound(text: string, at: number): boolean {
  const near = text.slice(Math.max(0, at - dateLengthMax), at + dateLengthMax);
  if (!/[\d/]/u.test(near) && /\s/u.test(near)) return false;
  let from = Math.max(0, at - dateLengthMax);
  while (from > Math.max(0, at - addressLengthMax) && /[!-~]/u.test(text.charAt(from - 1))) from--;
  const values = text
    .slice(from, at + 2 * dateLengthMax)
    .matchAll((compounds ??= compoundPattern()));
  return [...values].some(
    ({ index, 0: value }) => from + index < at && at < from + index + value.length,
  );
}

/** Whether text that ends with `before` needs a space before text that starts with `after`. */
export const needsSpace = (before: string, after: string): boolean =>
  spaced.test(after) && (spaced.test(before) || /^[.,;:!?)]$/u.test(before));
