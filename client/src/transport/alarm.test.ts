import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { Alarm } from "./alarm.ts";

beforeEach(() => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "Date"] });
});
afterEach(() => {
  vi.useRealTimers();
});

class Sleeper {
  wakes: number;
  rang: number[] = [];
  constructor(wakes: number) {
    this.wakes = wakes;
  }
  wakeAtMs = () => this.wakes;
  tick() {
    this.rang.push(Date.now());
    this.wakes = Number.POSITIVE_INFINITY;
  }
}

it("wakes each subscriber at its deadline, using one timer", async () => {
  const alarm = new Alarm({ now: () => Date.now() });
  const start = Date.now();
  const [a, b] = [new Sleeper(start + 300), new Sleeper(start + 100)];
  alarm.add(a);
  const remove = alarm.add(b);
  await vi.advanceTimersByTimeAsync(0);
  expect(vi.getTimerCount()).toBe(1);
  await vi.advanceTimersByTimeAsync(250);
  expect([a.rang, b.rang]).toEqual([[], [start + 100]]);
  await vi.advanceTimersByTimeAsync(100);
  expect(a.rang).toEqual([start + 300]);
  expect(vi.getTimerCount()).toBe(0);
  // A subscriber changes its deadline.
  b.wakes = start + 400;
  alarm.look();
  await vi.advanceTimersByTimeAsync(100);
  expect(b.rang).toHaveLength(2);
  remove();
  b.wakes = 0;
  alarm.look();
  await vi.advanceTimersByTimeAsync(1_000);
  expect(b.rang).toHaveLength(2);
  alarm.close();
});

it("rechecks deadlines when the clock jumps, and stops firing once closed", async () => {
  const clock = { ms: 1e12, now: () => clock.ms };
  const alarm = new Alarm(clock);
  const sleeper = new Sleeper(clock.ms + 86_400_000);
  alarm.add(sleeper);
  clock.ms += 86_400_000;
  await vi.advanceTimersByTimeAsync(30_000);
  expect(sleeper.rang).toHaveLength(1);
  sleeper.wakes = clock.ms + 10;
  alarm.look();
  await vi.advanceTimersByTimeAsync(0);
  alarm.close();
  clock.ms += 20;
  await vi.advanceTimersByTimeAsync(60_000);
  expect(sleeper.rang).toHaveLength(1);
});

it("runs overdue work on an explicit check, even if the browser throttles timers", async () => {
  const clock = { ms: 1e12, now: () => clock.ms };
  const alarm = new Alarm(clock);
  const sleeper = new Sleeper(clock.ms + 100);
  alarm.add(sleeper);
  await Promise.resolve();
  clock.ms += 100;
  alarm.look();
  await Promise.resolve();
  expect(sleeper.rang).toHaveLength(1);
  // A subscriber that is always due must wait for the timer.
  for (let look = 0; look < 10; look++) {
    sleeper.wakes = 0;
    clock.ms += 10;
    alarm.look();
    await Promise.resolve();
  }
  expect(sleeper.rang).toHaveLength(1);
  await vi.advanceTimersByTimeAsync(1);
  expect(sleeper.rang).toHaveLength(2);
  alarm.close();
});

it("rescheduling the alarm from a subscriber's callback reads that subscriber's next deadline only once", async () => {
  const alarm = new Alarm({ now: () => Date.now() });
  let atMs = Date.now() + 100;
  const wakeAtMs = vi.fn<() => number>(() => atMs);
  const tick = vi.fn<() => void>(() => {
    atMs += 100;
    wakeAtMs.mockClear();
    alarm.look();
  });
  alarm.add({ wakeAtMs, tick });
  await vi.advanceTimersByTimeAsync(250);
  expect(tick).toHaveBeenCalledTimes(2);
  expect(wakeAtMs).toHaveBeenCalledTimes(1);
  alarm.close();
});
