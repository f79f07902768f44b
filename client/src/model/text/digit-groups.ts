/**
 * Finds numbers that are written in groups, such as phone and account numbers. The bidirectional
 * algorithm takes each group for a number of its own, and reverses them in right-to-left text.
 */
import { hasRightToLeft } from "./direction.ts";

export const grouped =
  /(?<![a-zA-Z\p{N}]|\p{Nd}[:.,/])\+?(?:\(\p{Nd}{1,4}\)|\p{Nd}{1,20})(?:[ \u00A0-](?:\(\p{Nd}{1,4}\)\p{Nd}{0,20}|\p{Nd}{1,20})){1,12}(?:[.,]\p{Nd}{1,9})?(?![:/]?\p{Nd})/gu;

/** Short sequences and ranges of years are several numbers, which follow the text's direction. */
export const isOneNumber = (found: string): boolean =>
  /(?:\p{Nd}\P{Nd}*){7}/u.test(found) && !/^(?:(?:19|20)\d\d-?){2}$/u.test(found);

/**
 * Adds invisible controls, for previews that nobody copies. An isolate alone would still reverse
 * groups of Arabic-Indic digits, so it contains an override.
 */
export const withOrderedDigits = (text: string): string =>
  hasRightToLeft(text)
    ? text.replaceAll(grouped, (found) =>
        isOneNumber(found) ? `\u2066\u202D${found}\u202C\u2069` : found,
      )
    : text;
