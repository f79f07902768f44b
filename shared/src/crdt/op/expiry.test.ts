import { expect, it } from "vitest";
import { dayMs, expiresAtMs } from "./expiry.ts";

const now = 1_000 * dayMs;

/**
 * The days until a seven-day message expires, if it was written at the given time and arrives now.
 */
const left = (writtenMs: number) => (expiresAtMs({ writtenMs, days: 7 }, now) - now) / dayMs;

it("a seven-day disappearing message expires seven days after it was written, clamped to one to seven days after it arrives", () => {
  expect(left(now)).toBe(7);
  expect(left(now - 2 * dayMs)).toBe(5);
  // It was in transit for weeks, or its author's clock is years behind.
  expect([left(now - 20 * dayMs), left(0)]).toEqual([1, 1]);
  // Years ahead.
  expect(left(5 * now)).toBe(7);
});
