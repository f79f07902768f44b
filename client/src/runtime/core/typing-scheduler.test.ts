import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { TypingScheduler } from "./typing-scheduler.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it("nobody waits where nobody types", () => {
  expect(new TypingScheduler(Date).next()).toBeUndefined();
});

it("who waits while somebody types goes together", async () => {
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

it("nobody waits a second after the last key", async () => {
  const turns = new TypingScheduler(Date);
  turns.typed();
  await vi.advanceTimersByTimeAsync(999);
  expect(turns.next()).toBeDefined();
  await vi.advanceTimersByTimeAsync(1_000);
  expect(turns.next()).toBeUndefined();
});

/** When, after the first key, it is somebody's turn who waits while keys come `everyMs` for `forMs`. */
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

it("while somebody types on, a turn comes right after a key, or without one that fails to come", async () => {
  expect(await waited((turns) => turns.next(), 120, 2_000)).toBe(3 * 120 + 16);
  expect(await waited((turns) => turns.next(), 120, 240)).toBe(400);
});

it("what can wait comes when somebody pauses, and in the end also if they never do", async () => {
  expect(await waited((turns) => turns.shortPause(), 120, 240)).toBe(240 + 300);
  expect(await waited((turns) => turns.shortPause(), 120, 5_000)).toBe(1_000);
  expect(await waited((turns) => turns.longPause(), 2_000, 10_000)).toBe(13_000);
  expect(await waited((turns) => turns.longPause(), 2_000, 600_000)).toBe(300_000);
});
