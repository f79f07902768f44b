/** Tests whether a position is inside a word, where delimiters and `@` have no special meaning. */

/**
 * A character class body for scripts without spaces, in which a word may end after any character.
 * The two Japanese long-vowel marks are listed separately, because they belong to no script.
 */
export const unspaced = String.raw`\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\u30FC\uFF70\p{sc=Thai}\p{sc=Lao}\p{sc=Khmer}\p{sc=Myanmar}`;

const letter = String.raw`[[\p{L}\p{N}\p{M}]--[${unspaced}\p{Variation_Selector}\u20E3]]`;
const before = new RegExp(`(?<=${letter})`, "vy");
/** Korean uses spaces, but attaches particles directly to a word. */
const behind = new RegExp(String.raw`[${letter}--\p{sc=Hangul}]`, "vy");

/** Whether the character before `at` is part of a word that could continue there. */
export const isWordBefore = (text: string, at: number): boolean => matchesAt(before, text, at);

/** Whether the character at `at` would continue a word before it. */
export const isWordAt = (text: string, at: number): boolean => matchesAt(behind, text, at);

function matchesAt(sticky: RegExp, text: string, at: number): boolean {
  sticky.lastIndex = at;
  return sticky.test(text);
}
