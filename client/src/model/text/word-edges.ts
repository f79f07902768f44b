/** Whether something stands in the middle of a word, where a mark is no markup and an `@` calls nobody. */

/**
 * For a character class: scripts that put no spaces between words, so that one may end behind any letter. The two
 * that lengthen a vowel in Japanese belong to no script.
 */
export const unspaced = String.raw`\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\u30FC\uFF70\p{sc=Thai}\p{sc=Lao}\p{sc=Khmer}\p{sc=Myanmar}`;

const letter = String.raw`[[\p{L}\p{N}\p{M}]--[${unspaced}\p{Variation_Selector}\u20E3]]`;
const before = new RegExp(`(?<=${letter})`, "vy");
/** Korean has spaces, and puts its particles right behind a word. */
const behind = new RegExp(String.raw`[${letter}--\p{sc=Hangul}]`, "vy");

/** What ends at `at` belongs to a word that would go on there. */
export const isWordBefore = (text: string, at: number): boolean => matchesAt(before, text, at);

/** What begins at `at` would go on with a word before it. */
export const isWordAt = (text: string, at: number): boolean => matchesAt(behind, text, at);

function matchesAt(sticky: RegExp, text: string, at: number): boolean {
  sticky.lastIndex = at;
  return sticky.test(text);
}
