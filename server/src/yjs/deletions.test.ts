import { expect, test } from "vitest";
import { Writer } from "@skein/shared/bytes/writer.ts";
import { coveredBy, Deletions } from "./deletions.ts";
import { diceOf } from "./random-documents.contract.ts";
import type { DeletedRanges } from "./update.ts";

const set = (...ranges: number[]): Deletions => {
  const deletions = new Deletions();
  for (let at = 0; at < ranges.length; at += 2) {
    deletions.add({ client: 1, ranges: ranges.slice(at, at + 2) });
  }
  return deletions;
};
const rangesOf = (deletions: Deletions): readonly number[] =>
  [...deletions.ranges()].flatMap(({ ranges }) => ranges);

test("a delete set merges adjacent and overlapping ranges", () => {
  expect(rangesOf(set(5, 6, 1, 2, 2, 3))).toEqual([1, 3, 5, 6]);
  expect(rangesOf(set(1, 2, 5, 6, 9, 10, 2, 9))).toEqual([1, 10]);
  expect(rangesOf(set(4, 8, 5, 6))).toEqual([4, 8]);
});

test("a delete set contains exactly the added ranges, in any order", () => {
  for (let seed = 1; seed <= 50; seed++) {
    const dice = diceOf(seed);
    const deletions = new Deletions();
    const clocks = new Set<number>();
    for (let count = 0; count < 30; count++) {
      const start = Math.floor(dice() * 60);
      const end = start + 1 + Math.floor(dice() * 6);
      // Occasionally adds many at once.
      const moves = Array.from({ length: dice() < 0.2 ? 20 : 1 }, (_, at) => at * 9);
      deletions.add({ client: 1, ranges: moves.flatMap((by) => [start + by, end + by]) });
      for (const by of moves) {
        for (let clock = start + by; clock < end + by; clock++) clocks.add(clock);
      }
    }
    const ranges = rangesOf(deletions);
    const told = new Set<number>();
    for (let at = 0; at < ranges.length; at += 2) {
      expect(ranges[at]).toBeGreaterThan(ranges[at - 1] ?? -1);
      for (let clock = ranges[at] ?? 0; clock < (ranges[at + 1] ?? 0); clock++) told.add(clock);
    }
    expect(told, `seed ${seed}`).toEqual(clocks);
  }
});

test("a range of Yjs items counts as deleted only if the known deletions together cover all of it", () => {
  const sets = [set(0, 4, 10, 12), set(4, 7)];
  expect(coveredBy(sets, { client: 1, ranges: [1, 7] })).toBe(true);
  expect(coveredBy(sets, { client: 1, ranges: [1, 7, 10, 12] })).toBe(true);
  expect(coveredBy(sets, { client: 1, ranges: [1, 8] })).toBe(false);
  expect(coveredBy(sets, { client: 1, ranges: [8, 9] })).toBe(false);
  expect(coveredBy(sets, { client: 2, ranges: [1, 2] })).toBe(false);
});

test("a union of delete sets does not modify its inputs", () => {
  const [one, other] = [set(0, 2), set(2, 3)];
  expect(rangesOf(Deletions.union(one, other))).toEqual([0, 3]);
  expect(rangesOf(one)).toEqual([0, 2]);
  expect(rangesOf(other)).toEqual([2, 3]);
});

test("a delete set is encoded as in a Yjs update", () => {
  const writer = new Writer();
  set(3, 5, 9, 10).write(writer);
  expect([...writer.finish()]).toEqual([1, 1, 2, 3, 2, 9, 1]);
});

test("a delete set merges hundreds of thousands of interleaved ranges quickly", () => {
  const everyFourth = (from: number): DeletedRanges => ({
    client: 1,
    ranges: Array.from({ length: 500_000 }, (_, at) => from + 4 * at).flatMap((at) => [at, at + 1]),
  });
  const deletions = new Deletions();
  for (const from of [0, 2]) deletions.add(everyFourth(from));
  expect(deletions.rangeCount).toBe(1_000_000);
});
