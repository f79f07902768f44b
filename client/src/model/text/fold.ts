/** Text folding, shared by search, find in note, mentions and note links. */

/** The combining marks that turn Japanese "ha" into "ba" and "pa". */
export const voicing = String.raw`\u3099\u309A\uFF9E\uFF9F`;

export const isPlain = (text: string): boolean => /^[\p{ASCII}]*$/u.test(text);

/**
 * Marks that people omit when typing: accents, Arabic and Hebrew vowel points, and the nukta. Hindi
 * vowel signs are kept.
 */
const accent = new RegExp(
  String.raw`[[\p{M}&&[\p{sc=Inherited}\p{sc=Arabic}\p{sc=Hebrew}\u093C]]--[${voicing}]]`,
  "gv",
);

/** Normalizes text for comparison, removing case and accents. */
export const folded = (text: string): string =>
  isPlain(text)
    ? text.toLowerCase()
    : text
        .normalize("NFKD")
        .replaceAll(accent, "")
        .toLowerCase()
        .replaceAll(unparted, plainLetter)
        .replaceAll(/[^\P{Nd}0-9]/gu, asciiDigit);

/** Letters that Unicode does not decompose, but that people still type in their plain form. */
const plainByLetter: Readonly<Record<string, string>> = {
  ı: "i",
  ł: "l",
  ø: "o",
  đ: "d",
  ħ: "h",
  ß: "ss",
  æ: "ae",
  œ: "oe",
  ς: "σ",
  // Persian and Arabic keyboards, then Hebrew final letters.
  ک: "ك",
  ی: "ي",
  ى: "ي",
  ة: "ه",
  ٱ: "ا",
  ך: "כ",
  ם: "מ",
  ן: "נ",
  ף: "פ",
  ץ: "צ",
  "’": "'",
  "‘": "'",
  "“": '"',
  "”": '"',
  "„": '"',
  "‐": "-",
  "–": "-",
  // Tatweel, soft hyphen and zero-width non-joiner.
  "\u0640": "",
  "\u00AD": "",
  "\u200C": "",
};

const unparted = new RegExp(`[${Object.keys(plainByLetter).join("")}]`, "gu");

const plainLetter = (letter: string): string => plainByLetter[letter] ?? letter;

/** Unicode encodes decimal digits in runs from zero to nine. */
function asciiDigit(digit: string): string {
  const code = digit.codePointAt(0) ?? 0;
  let zero = code;
  while (/\p{Nd}/u.test(String.fromCodePoint(zero - 1))) zero--;
  return String((code - zero) % 10);
}
