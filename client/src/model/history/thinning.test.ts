import { expect, it } from "vitest";
import { thinned } from "./thinning.ts";

const hourMs = 3_600_000;
const dayMs = 24 * hourMs;
const nowMs = 2_000 * dayMs;

const left = (agesMs: readonly number[], bytes = 1) => {
  const versions = agesMs.map((ageMs) => ({ toMs: nowMs - ageMs, bytes }));
  const gone = thinned(versions, nowMs);
  return agesMs.filter((_, at) => !gone.has(at));
};

const every = (stepMs: number, count: number) =>
  Array.from({ length: count }, (_, at) => (count - at) * stepMs);

it("keeps every version from the last day, then the last of each hour, day, week and month", () => {
  const minutes = every(60_000, 23 * 60);
  expect(left(minutes)).toEqual(minutes);
  const inAWeek = left(every(10 * 60_000, 7 * 24 * 6)).filter((ageMs) => ageMs >= dayMs);
  expect(inAWeek.length).toBeGreaterThan(140);
  expect(inAWeek.length).toBeLessThan(150);
  // Five years of hourly versions.
  expect(left(every(hourMs, 5 * 365 * 24)).length).toBeLessThan(24 + 6 * 24 + 55 + 97 + 41);
});

it("always keeps the newest version, and deletes the oldest when a note's history is too large", () => {
  expect(left([900 * dayMs])).toHaveLength(1);
  expect(left(every(60_000, 10), 4_000_000)).toEqual([4, 3, 2, 1].map((at) => at * 60_000));
  expect(left(every(60_000, 3), 99_000_000)).toEqual([60_000]);
});

it("pruning versions is idempotent", () => {
  const once = left(every(hourMs, 3_000));
  expect(left(once)).toEqual(once);
});
