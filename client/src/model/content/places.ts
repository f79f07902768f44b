/** Matches the pieces (elements and texts) of two versions of a note, even if they were edited. */
import { type Content, Element, isLine, type Piece, plainText } from "./content.ts";
import { hunksOf } from "./hunks.ts";

type IsOneKind = (a: Piece, b: Piece) => boolean;

/** A paragraph that became a heading is still the same line; one that went into a list is not. */
const mayBecome: IsOneKind = (a, b) =>
  a instanceof Element &&
  b instanceof Element &&
  (a.name === b.name || (isLine(a.children) && isLine(b.children)));

/**
 * Returns the index in `side` of each piece of `base`, ascending, or undefined if it was deleted.
 * @param isOneKind Whether two pieces can match, regardless of their text.
 */
export function placesOf(
  base: Content,
  side: Content,
  isOneKind = mayBecome,
): readonly (number | undefined)[] {
  const places: (number | undefined)[] = [];
  let shift = 0;
  const unchangedTo = (end: number): void => {
    while (places.length < end) places.push(places.length + shift);
  };
  for (const { from, to, at, until } of hunksOf(base, side)) {
    unchangedTo(from);
    for (const place of paired(base.slice(from, to), side.slice(at, until), isOneKind)) {
      places.push(place === undefined ? undefined : at + place);
    }
    shift = until - to;
  }
  unchangedTo(base.length);
  return places;
}

/** The most word lookups. Beyond this, pieces are paired by position. */
export const lookupsMax = 1_000_000;

/** Pairs pieces in order, so that they have as many words in common as possible. */
function paired(
  base: Content,
  side: Content,
  isOneKind: IsOneKind,
): readonly (number | undefined)[] {
  const [one, other] = [base[0], side[0]];
  if (one === undefined || other === undefined) return base.map(() => undefined);
  if (base.length + side.length === 2) return [isOneKind(one, other) ? 0 : undefined];
  const before = base.map(wordsIn);
  const lookups = before.reduce((sum, { size }) => sum + size + 1, 0) * side.length;
  if (lookups > lookupsMax) {
    return base.map((piece, index) => {
      const other = side[index];
      return other !== undefined && isOneKind(piece, other) ? index : undefined;
    });
  }
  const after = side.map(wordsIn);
  // best[i][k] is the highest total similarity of `base` from i on and `side` from k on.
  const best = Array.from({ length: base.length + 1 }, () => new Float64Array(side.length + 1));
  const bestAt = (i: number, k: number): number => best[i]?.[k] ?? 0;
  for (let i = base.length - 1; i >= 0; i--) {
    for (let k = side.length - 1; k >= 0; k--) {
      const [a, b] = [base[i], side[k]];
      const isPair = a !== undefined && b !== undefined && isOneKind(a, b);
      const pair = isPair ? likeness(before[i], after[k]) + bestAt(i + 1, k + 1) : 0;
      best[i]?.fill(Math.max(pair, bestAt(i + 1, k), bestAt(i, k + 1)), k, k + 1);
    }
  }
  const places: (number | undefined)[] = [];
  for (let k = 0; places.length < base.length;) {
    const i = places.length;
    if (k === side.length || bestAt(i, k) === bestAt(i + 1, k)) places.push(undefined);
    else if (bestAt(i, k) === bestAt(i, k + 1)) k++;
    else places.push(k++);
  }
  return places;
}

export const wordsIn = (piece: Piece): Set<string> =>
  new Set(plainText([piece]).match(/[\p{L}\p{N}]+/gu));

const nothing: ReadonlySet<string> = new Set();

/** The similarity of two word sets, from just above 0 (no common word) to 1. */
export function likeness(a = nothing, b = nothing): number {
  let common = 0;
  for (const word of a) if (b.has(word)) common++;
  return 0.01 + (0.99 * 2 * common) / Math.max(1, a.size + b.size);
}
