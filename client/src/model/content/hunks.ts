/** Diffs two lists into a minimal set of replaced ranges. */
import { diffArrays } from "diff";

/** `base[from, to)` became `side[at, until)`. Hunks are never adjacent. */
export interface Hunk {
  readonly from: number;
  readonly to: number;
  readonly at: number;
  readonly until: number;
}

interface Comparable {
  readonly key: string;
  /** Blank items, such as empty lines, can match by chance, so they do not anchor the diff. */
  readonly isBlank: boolean;
}

export function hunksOf(base: readonly Comparable[], side: readonly Comparable[]): readonly Hunk[] {
  const hunks: Hunk[] = [];
  let [from, at] = [0, 0];
  /** Adds a hunk, without the equal blank items at its ends. */
  const replaced = (end: number, until: number): void => {
    let [to, last] = [end, until];
    while (from < to && at < last && base[from]?.key === side[at]?.key) {
      from++;
      at++;
    }
    while (from < to && at < last && base[to - 1]?.key === side[last - 1]?.key) {
      to--;
      last--;
    }
    if (from < to || at < last) hunks.push({ from, to, at, until: last });
  };
  for (const [here, there] of commonItems(base, side)) {
    replaced(here, there);
    [from, at] = [here + 1, there + 1];
  }
  replaced(base.length, side.length);
  return hunks;
}

/** Lists with more edits than this are treated as entirely different, to bound the time. */
const editsMax = 1_000;

/** Returns the index pairs of the longest common subsequence of non-blank items. */
function commonItems(
  base: readonly Comparable[],
  side: readonly Comparable[],
): readonly (readonly [number, number])[] {
  const placesIn = (list: readonly Comparable[]): number[] =>
    list.flatMap(({ isBlank }, at) => (isBlank ? [] : [at]));
  const [here, there] = [placesIn(base), placesIn(side)];
  const [before, after] = [here.map((at) => base[at]?.key), there.map((at) => side[at]?.key)];
  const pairs: (readonly [number, number])[] = [];
  let [i, k] = [0, 0];
  for (const { added, removed, count } of diffArrays(before, after, { maxEditLength: editsMax }) ??
    []) {
    for (let step = 0; !added && !removed && step < count; step++) {
      pairs.push([here[i + step] ?? 0, there[k + step] ?? 0]);
    }
    if (!added) i += count;
    if (!removed) k += count;
  }
  return pairs;
}
