import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { TypingScheduler } from "./typing-scheduler.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it("does not delay work when the user is not typing", () => {
  expect(new TypingScheduler(Date).next()).toBeUndefined();
});

it("background tasks that were delayed by typing run together after 250 ms", async () => {
  const turns = new TypingScheduler(Date);
  turns.typed();
  const gone: string[] = [];
  void turns.next()?.then(() => gone.push("first"));
  await vi.advanceTimersByTimeAsync(100);
  void turns.next()?.then(() => gone.push("second"));
  await vi.advanceTimersByTimeAsync(149);
  expect(gone).toEqual([]);
  await vi.advanceTimersByTimeAsync(1);
  expect(gone).toEqual(["first", "second"]);
  void turns.next()?.then(() => gone.push("third"));
  await vi.advanceTimersByTimeAsync(249);
  expect(gone).not.toContain("third");
});

it("stops delaying work one second after the last keystroke", async () => {
  const turns = new TypingScheduler(Date);
  turns.typed();
  await vi.advanceTimersByTimeAsync(999);
  expect(turns.next()).toBeDefined();
  await vi.advanceTimersByTimeAsync(1_000);
  expect(turns.next()).toBeUndefined();
});

/**
 * The time from the first keystroke until `wait` resolves, with a keystroke every `everyMs` for
 * `forMs`.
 */
async function waited(
  wait: (turns: TypingScheduler) => Promise<void> | undefined,
  everyMs: number,
  forMs: number,
): Promise<number | undefined> {
  const turns = new TypingScheduler(Date);
  const beginMs = Date.now();
  let tookMs: number | undefined;
  for (let atMs = everyMs; atMs <= forMs; atMs += everyMs) setTimeout(() => turns.typed(), atMs);
  turns.typed();
  void wait(turns)?.then(() => (tookMs = Date.now() - beginMs));
  await vi.runAllTimersAsync();
  return tookMs;
}

it("during typing, runs work just after a keystroke, or after a timeout if none comes", async () => {
  expect(await waited((turns) => turns.next(), 120, 2_000)).toBe(3 * 120 + 16);
  expect(await waited((turns) => turns.next(), 120, 240)).toBe(400);
});

it("runs low-priority work when typing pauses, or at a deadline if it never does", async () => {
  expect(await waited((turns) => turns.shortPause(), 120, 240)).toBe(240 + 300);
  expect(await waited((turns) => turns.shortPause(), 120, 5_000)).toBe(1_000);
  expect(await waited((turns) => turns.longPause(), 2_000, 10_000)).toBe(13_000);
  expect(await waited((turns) => turns.longPause(), 2_000, 600_000)).toBe(300_000);
});

it("postpones blocking work after any input, even before the first keystroke", async () => {
  const startMs = Date.now();
  let inputAtMs = startMs;
  setTimeout(() => (inputAtMs = Date.now()), 2_000);
  const turns = new TypingScheduler(Date, undefined, () => Date.now() - inputAtMs);
  const took = (wait: Promise<void>) => wait.then(() => Date.now() - startMs);
  const times = Promise.all([took(turns.shortPause()), took(turns.longPause())]);
  await vi.runAllTimersAsync();
  expect(await times).toEqual([0, 5_000]);
});
