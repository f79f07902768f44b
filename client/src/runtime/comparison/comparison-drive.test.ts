import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { Comparison } from "../../engine/api/sync.ts";
import { driveComparison } from "./comparison-drive.ts";
import { Cell } from "../../platform/observable.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const comparison = (atMs: number, isOver: boolean): Comparison => ({
  atMs,
  isOver,
  documents: 1,
  devices: [],
  notAsked: 0,
});

it("a new content comparison between devices is polled until it finishes, even while the previous result is displayed", () => {
  const shown = new Cell<Comparison | undefined>(comparison(1, true));
  const asked: boolean[] = [];
  driveComparison(shown, true, (isNew) => asked.push(isNew));
  // Unrelated updates from the leader still include the previous comparison.
  shown.set(comparison(1, true));
  vi.advanceTimersByTime(1_000);
  shown.set(comparison(2, false));
  vi.advanceTimersByTime(1_000);
  expect(asked).toEqual([true, false, false]);

  shown.set(comparison(2, true));
  vi.advanceTimersByTime(10_000);
  expect(asked).toHaveLength(3);
});

it("polls a content comparison between devices that another tab started, until it finishes", () => {
  const shown = new Cell<Comparison | undefined>(comparison(1, false));
  const asked: boolean[] = [];
  driveComparison(shown, false, (isNew) => asked.push(isNew));
  vi.advanceTimersByTime(1_000);
  shown.set(comparison(1, true));
  vi.advanceTimersByTime(10_000);
  expect(asked).toEqual([false, false]);
});
