import { afterEach, expect, test, vi } from "vitest";
import { BatchDelay } from "./batch-delay.ts";

afterEach(() => void vi.useRealTimers());

/** Returns a function that applies a load and gives the delay after it. */
function begin() {
  vi.useFakeTimers();
  let idleMs = 0;
  const delay = new BatchDelay(() => idleMs);
  return (durationMs: number, utilization: number, perSecond = 50_000) => {
    for (let passedMs = 0; passedMs < durationMs; passedMs += 10) {
      vi.advanceTimersByTime(10);
      idleMs += 10 * (1 - utilization);
      delay.count(perSecond / 100);
      delay.update();
    }
    return delay.ms;
  };
}

test("the delay for batching outgoing messages rises to 20 ms while the relay is fully busy, and returns to zero afterwards", () => {
  const load = begin();
  expect(load(1_000, 0.5)).toBe(0);
  expect(load(300, 1)).toBe(20);
  expect(load(5_000, 1)).toBe(20);
  expect(load(600, 0.5)).toBe(0);
});

test("a relay that is saturated for 50 ms delays messages by only 1 ms", () => {
  expect(begin()(50, 1)).toBe(1);
});

test("a busy relay stops delaying messages once it has few to send", () => {
  const load = begin();
  load(1_000, 1);
  expect(load(600, 1, 1_000)).toBe(0);
});
