/** Differences by whole words and numbers, so that concurrent changes cannot mix their characters. */
import { Element, type Piece, plainText } from "./content.ts";
import { type Hunk, hunksOf } from "./hunks.ts";
import { type Word, wordsOf } from "./words.ts";

/** In UTF-16 units. */
export function wordEdits(before: string, now: string): readonly Hunk[] {
  const [words, others] = [unitsOf(before), unitsOf(now)];
  const [here, there] = [startsOf(words, 0), startsOf(others, 0)];
  return hunksOf(words, others).map(({ from, to, at, until }) => ({
    from: here[from] ?? 0,
    to: here[to] ?? 0,
    at: there[at] ?? 0,
    until: there[until] ?? 0,
  }));
}

/** Where each word begins, and where the last one ends. */
export function startsOf(words: readonly Word[], start: number): readonly number[] {
  let at = start;
  return [start, ...words.map(({ key }) => (at += key.length))];
}

const number = String.raw`[\p{Sc}(#+\-v]{0,2}\d(?:[\w%]|[.,:/'\-](?=\d))*`;
const spacedNumber = new RegExp(String.raw`(^${number} (?!\d)|\s${number})`, "u");
const loneNumber = new RegExp(`^${number}$`, "u");

/** A number includes a space beside it. Two replacements then read `200 105`, not `200105`. */
const unitsOf = (text: string): readonly Word[] =>
  text
    .split(spacedNumber)
    .flatMap((key, at) => (at % 2 === 1 ? [{ key, isBlank: false }] : wordsOf(key)));

/** A number that is alone in its paragraph, as in a cell, has no space. The paragraph is replaced instead. */
export const replacesLoneNumber = (a: Piece, b: Piece): boolean =>
  [a, b].every(
    (piece) =>
      piece instanceof Element && piece.name === "paragraph" && loneNumber.test(plainText([piece])),
  ) && plainText([a]) !== plainText([b]);
