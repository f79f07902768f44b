/**
 * Differences by whole words and numbers, so that concurrent changes cannot mix their characters.
 *
 * A word is replaced, added and deleted with the space before it, so two replacements read `ash elm`, not
 * `ashelm`. The first word has to use the space after it.
 */
import { type Hunk, hunksOf } from "./hunks.ts";
import { hanNumerals } from "./values.ts";
import { unspacedLetter, type Word, wordsOf } from "./words.ts";

/** Returns the edits, with offsets in UTF-16 units. */
export function wordEdits(before: string, now: string): readonly Hunk[] {
  const [words, others] = [unitsOf(before), unitsOf(now)];
  const [here, there] = [startsOf(words, 0), startsOf(others, 0)];
  const hunks = hunksOf(words, others).map(({ from, to, at, until }) => ({
    from: here[from] ?? 0,
    to: here[to] ?? 0,
    at: there[at] ?? 0,
    until: there[until] ?? 0,
  }));
  let end = 0;
  return hunks.map((hunk, index) => {
    const edit = withSpace(hunk, before, now, end, hunks[index + 1]?.from ?? before.length);
    end = edit.to;
    return edit;
  });
}

/** Where each word begins, and where the last one ends. */
export function startsOf(words: readonly Word[], start: number): readonly number[] {
  let at = start;
  return [start, ...words.map(({ key }) => (at += key.length))];
}

const letter = String.raw`(?:(?!${unspacedLetter})[\p{L}\p{N}_]\p{M}*)`;
/** Matches a word, including dates, amounts, addresses and hyphenated words. */
const value = new RegExp(
  String.raw`(${letter}+(?:(?:[.:/@'’\-]|(?<=\d),(?=\d)|(?<=\d)[^\S\n](?=\d{3}(?!\d)))${letter}+)*%?)`,
  "u",
);

/** Also matches a number in Han characters, which takes no space along. */
const unit = new RegExp(`(${value.source.slice(1, -1)}|[${hanNumerals}]+)`, "u");

export const unitsOf = (text: string): readonly Word[] =>
  text.split(unit).flatMap((key, at) => (at % 2 === 1 ? [{ key, isBlank: false }] : wordsOf(key)));

/** Stays within `before[start, end)`, which no other edit touches. */
function withSpace(hunk: Hunk, before: string, now: string, start: number, end: number): Hunk {
  const { from, to, at, until } = hunk;
  const [gone, added] = [before.slice(from, to), now.slice(at, until)];
  const [left, right] = [before.slice(start, from), before.slice(to, end)];
  const widened = (back: number, on: number): Hunk => ({
    from: from - back,
    to: to + on,
    at: at - back,
    until: until + on,
  });
  if (gone === "" || added === "") {
    if (!left.endsWith(" ") || !(gone + added).endsWith(" ")) return hunk;
    // An edit to either neighbour can delete the first space, so a word added there brings its own
    // on both sides.
    return widened(1, gone === "" && before.search(/\s/u) === from - 1 ? 0 : -1);
  }
  if (!value.test(gone) || !value.test(added) || /^\s/u.test(added)) return hunk;
  const leading = /\s[\p{P}\p{S}]{0,3}$/u.exec(left)?.[0];
  if (leading !== undefined) return widened(leading.length, 0);
  const trailing = /^[\p{P}\p{S}]{0,3}(?:\s|$)/u.exec(right)?.[0];
  if (trailing === undefined) return hunk;
  return widened(/^[\p{P}\p{S}]{1,3}$/u.test(left) ? left.length : 0, trailing.length);
}

/** Whether a replacement at the end of the text found no space to take along. */
export const lacksSpace = ({ from, to, at, until }: Hunk, before: string, now: string): boolean =>
  to === before.length &&
  [before.slice(from), now.slice(at, until)].every((text) => value.test(text)) &&
  !/^\s|\s$/u.test(now.slice(at, until));
