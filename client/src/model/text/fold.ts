/** Text folding, shared by search, find in note, mentions and note links. */

/** What makes "pa" and "ba" of the Japanese "ha", where that is written apart. */
export const voicing = String.raw`\u3099\u309A\uFF9E\uFF9F`;

export const isPlain = (text: string): boolean => /^[\p{ASCII}]*$/u.test(text);

/** Marks that people leave out: accents, the points of Arabic and Hebrew, the nukta. Not the vowels of Hindi. */
const accent = new RegExp(
  String.raw`[[\p{M}&&[\p{sc=Inherited}\p{sc=Arabic}\p{sc=Hebrew}\u093C]]--[${voicing}]]`,
  "gv",
);

/** As texts are compared: without case and accents. */
export const folded = (text: string): string =>
  isPlain(text)
    ? text.toLowerCase()
    : text
        .normalize("NFKD")
        .replaceAll(accent, "")
        .toLowerCase()
        .replaceAll(unparted, plainLetter)
        .replaceAll(/[^\P{Nd}0-9]/gu, asciiDigit);

/** Letters that Unicode does not take apart, and that people type without their strokes all the same. */
const plainByLetter: Readonly<Record<string, string>> = {
  ...{ ı: "i", ł: "l", ø: "o", đ: "d", ħ: "h", ß: "ss", æ: "ae", œ: "oe", ς: "σ" },
  // Persian and Arabic keyboards, then Hebrew final letters.
  ...{ ک: "ك", ی: "ي", ى: "ي", ة: "ه", ٱ: "ا" },
  ...{ ך: "כ", ם: "מ", ן: "נ", ף: "פ", ץ: "צ" },
  ...{ "’": "'", "‘": "'", "“": '"', "”": '"', "„": '"', "‐": "-", "–": "-" },
  // Tatweel, soft hyphen and zero-width non-joiner.
  ...{ "\u0640": "", "\u00AD": "", "\u200C": "" },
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
