/** Recognises two changes to one number, name or hyphenated word, which is several tokens long. */
import type { Hunk } from "./hunks.ts";
import type { Word } from "./words.ts";

interface Change extends Hunk {
  readonly removed: readonly Word[];
  readonly added: readonly Word[];
}

export const hanNumerals = "零一二两兩三四五六七八九十百千万萬亿億兆";
const numeral = String.raw`[\p{N}${hanNumerals}]`;
const startsWithNumeral = new RegExp(`^${numeral}`, "u");
/** Numerals, with any groups of three digits after a space. */
const wholeNumber = new RegExp(String.raw`^${numeral}+(?:[^\S\n]\p{Nd}{3})*(?:[.,]\p{Nd}+)?$`, "u");
const numberTokensMax = 16;

const textOf = (words: readonly Word[]): string => words.map(({ key }) => key).join("");

/** Whether applying both changes, which do not overlap, would give a value that neither side wrote. */
export function changeOneValue(base: readonly Word[], a: Change, b: Change): boolean {
  const [first, second] = a.to <= b.from ? [a, b] : [b, a];
  if (first.to > second.from || second.from - first.to > numberTokensMax) return false;
  const between = base.slice(first.to, second.from);
  return (
    changeOneNumber(base, first, second) ||
    changeOneName(first, textOf(between), second) ||
    (between.length === 0 && extendsReplacedWord(first, second))
  );
}

function changeOneNumber(base: readonly Word[], first: Change, second: Change): boolean {
  const around = base.slice(Math.max(0, first.to - 1), second.from + 1);
  if (!around.some(({ key }) => startsWithNumeral.test(key))) return false;
  const [end, start] = [first, second].map(({ added, removed }) =>
    added.length > 0 ? added : removed,
  ) as [readonly Word[], readonly Word[]];
  const [left, right] = [
    textOf(end.slice(end.at(-1)?.isBlank ? -2 : -1)),
    textOf(start.slice(0, start[0]?.isBlank ? 2 : 1)),
  ];
  return wholeNumber.test(left + textOf(base.slice(first.to, second.from)) + right);
}

/** Each replaces one Han character, and at most one that is no conjunction or particle is between them. */
const changeOneName = (first: Change, between: string, second: Change): boolean =>
  /^(?![和与與或及的是在])\p{sc=Han}?$/u.test(between) &&
  [first.removed, first.added, second.removed, second.added].every((words) =>
    /^\p{sc=Han}$/u.test(textOf(words)),
  );

/** Whether one change attaches a part with a hyphen to a word that the other replaces. */
function extendsReplacedWord(first: Change, second: Change): boolean {
  if ((first.removed.length === 0) === (second.removed.length === 0)) return false;
  const [end, start] = [textOf(first.added), textOf(second.added)];
  return second.removed.length === 0
    ? /[\p{L}\p{N}]$/u.test(end) && /^[-‐‑][\p{L}\p{N}]/u.test(start)
    : /[\p{L}\p{N}][-‐‑]$/u.test(end) && /^[\p{L}\p{N}]/u.test(start);
}
