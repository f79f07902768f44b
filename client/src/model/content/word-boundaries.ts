/** Finds where a text can be cut without splitting a word, number, date, time or address. */
import { languages } from "../../language/languages.ts";
import { startsOf, unitsOf } from "./word-edits.ts";
import { unspacedLetter } from "./words.ts";

/** Whether an offset, in UTF-16 units, lies between two words or at either end of the text. */
export type IsBoundary = (at: number) => boolean;

/** The mark for a long vowel belongs to no script. */
const unspaced = new RegExp(`${unspacedLetter}|ー`, "u");
/** Segmenting a whole text takes quadratic time, so only this much on each side is read. */
const segmentReach = 16;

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

export function wordBoundaries(text: string): IsBoundary {
  let starts: ReadonlySet<number> | undefined;
  let values: readonly RegExpExecArray[] | undefined;
  return (at) => {
    if (at <= 0 || at >= text.length) return true;
    values ??= /\d|:\/\//u.test(text) ? [...text.matchAll((compounds ??= compoundPattern()))] : [];
    if (values.some(({ index, 0: value }) => index < at && at < index + value.length)) return false;
    const [before, after] = [text.charAt(at - 1), text.charAt(at)];
    // Only a space in a number such as 20 000 is inside a word, and that is one of the values.
    if (/\s/u.test(before + after)) return true;
    starts ??= new Set(startsOf(unitsOf(text), 0));
    if (!starts.has(at)) return false;
    if (!unspaced.test(before) || !unspaced.test(after)) return true;
    const from = Math.max(0, at - segmentReach);
    segmenter ??= new Intl.Segmenter("und", { granularity: "word" });
    const segments = segmenter.segment(text.slice(from, at + segmentReach));
    return segments.containing(at - from)?.index === at - from;
  };
}

const spaced = new RegExp(String.raw`^(?!${unspacedLetter}|ー)[\p{L}\p{N}\p{M}]$`, "u");

/** Whether text that ends with `before` needs a space before text that starts with `after`. */
export const needsSpace = (before: string, after: string): boolean =>
  spaced.test(after) && (spaced.test(before) || /^[.,;:!?)]$/u.test(before));
