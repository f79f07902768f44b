import type { ReplicaId } from "@skein/shared/id/id.ts";
import { expect, test } from "vitest";
import { HoleWatch } from "./leader-holes.ts";

const ana = "a1" as ReplicaId;
const holes = new Map([
  [
    ana,
    [
      { first: 2, last: 3 },
      { first: 8, last: 9 },
    ],
  ],
]);
const applied = new Map([[ana, 8]]);

test("lost log entries are reported once, after three seconds, along with whether they had already been applied", () => {
  const watch = new HoleWatch();
  watch.saw(ana, true, 1_000);
  watch.saw(ana, true, 2_000);
  expect(watch.wakeAtMs()).toBe(4_000);
  expect(watch.tick(3_999)).toBe(false);
  expect(watch.facts(holes, applied)).toEqual([]);

  expect(watch.tick(4_000)).toBe(true);
  expect(watch.facts(holes, applied)).toEqual([
    { replica: ana, first: 2, last: 3, applied: true },
    { replica: ana, first: 8, last: 9, applied: false },
  ]);
  expect(watch.facts(holes, new Map([[ana, 9]])).at(-1)?.applied).toBe(true);
  expect(watch.tick(5_000)).toBe(false);
  expect(watch.wakeAtMs()).toBe(Number.POSITIVE_INFINITY);
});

test("the delay before reporting damage starts again when a repaired log is damaged again", () => {
  const watch = new HoleWatch();
  watch.saw(ana, true, 1_000);
  watch.tick(4_000);
  watch.saw(ana, false, 5_000);
  expect(watch.wakeAtMs()).toBe(Number.POSITIVE_INFINITY);
  watch.saw(ana, true, 6_000);
  expect(watch.facts(holes, applied)).toEqual([]);
  expect(watch.wakeAtMs()).toBe(9_000);
});
