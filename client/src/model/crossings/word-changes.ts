/** Finds what one version of a line changed, in whole words. */
import { longestRise } from "../content/longest-rise.ts";
import { type IsBoundary, wordBoundaries } from "../content/word-boundaries.ts";
import { textOf, type Unit } from "./replay.ts";

/** Replaces the units of the base from `from` to before `to`. */
export interface Change {
  readonly from: number;
  readonly to: number;
  readonly added: readonly Unit[];
}

export class LineText {
  readonly units: readonly Unit[];
  readonly text: string;
  readonly isBoundary: IsBoundary;

  constructor(units: readonly Unit[]) {
    this.units = units;
    this.text = textOf(units);
    this.isBoundary = wordBoundaries(this.text);
  }
}

/** A range of the base, and the range of the side that replaces it. */
interface Span {
  from: number;
  to: number;
  at: number;
  until: number;
}

/**
 * Characters are compared by identity, so a phrase that was typed over is one change even if it
 * shares a word with its replacement. Only equal words at its two ends count as unchanged.
 */
export function changesOf(base: LineText, units: readonly Unit[]): readonly Change[] {
  const differences = differencesOf(base.units, units);
  if (differences.length === 0) return [];
  const side = new LineText(units);
  const isCut = (inBase: number, inSide: number): boolean =>
    base.isBoundary(inBase) && side.isBoundary(inSide);
  const spans: Span[] = [];
  for (const [index, span] of differences.entries()) {
    const last = spans.at(-1);
    const end = differences[index + 1]?.from ?? base.units.length;
    while (span.from > (last?.to ?? 0) && !isCut(span.from, span.at)) {
      span.from--;
      span.at--;
    }
    while (span.to < end && !isCut(span.to, span.until)) {
      span.to++;
      span.until++;
    }
    if (last?.to === span.from) Object.assign(last, { to: span.to, until: span.until });
    else spans.push(span);
  }
  return spans
    .map((span) => trimmed(span, base.text, side.text, isCut))
    .filter(({ from, to, at, until }) => from < to || at < until)
    .map(({ from, to, at, until }) => ({ from, to, added: units.slice(at, until) }));
}

function differencesOf(base: readonly Unit[], side: readonly Unit[]): readonly Span[] {
  const spans: Span[] = [];
  let [from, at] = [0, 0];
  const reach = (to: number, until: number): void => {
    if (from < to || at < until) spans.push({ from, to, at, until });
    [from, at] = [to + 1, until + 1];
  };
  for (const [until, to] of keptPlaces(base, side).entries()) if (to >= 0) reach(to, until);
  reach(base.length, side.length);
  return spans;
}

/** For each unit of `side`, its index in `base`, or -1 if it is new or has moved. */
export function keptPlaces(base: readonly Unit[], side: readonly Unit[]): number[] {
  const indexes = new Map<Unit, number>();
  for (const [index, unit] of base.entries()) indexes.set(unit, index);
  const places = side.map((unit) => indexes.get(unit) ?? -1);
  const shared = places.filter((place) => place >= 0);
  if (shared.every((place, at) => place > (shared[at - 1] ?? -1))) return places;
  const inOrder = longestRise(shared);
  let count = 0;
  return places.map((place) => (place >= 0 && inOrder.has(count++) ? place : -1));
}

function trimmed(
  { from, to, at, until }: Span,
  base: string,
  side: string,
  isCut: (inBase: number, inSide: number) => boolean,
): Span {
  const length = Math.min(to - from, until - at);
  let [start, end] = [0, 0];
  while (start < length && base[from + start] === side[at + start]) start++;
  while (start > 0 && !isCut(from + start, at + start)) start--;
  while (end < length - start && base[to - 1 - end] === side[until - 1 - end]) end++;
  while (end > 0 && !isCut(to - end, until - end)) end--;
  return { from: from + start, to: to - end, at: at + start, until: until - end };
}
