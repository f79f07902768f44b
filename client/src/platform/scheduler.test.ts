import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { backoffMs, Scheduler } from "./scheduler.ts";

const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms);
const never = new Promise<never>(() => {});
let scheduler: Scheduler;
let runs: number[];
const record = () => void runs.push(Date.now());

beforeEach(() => {
  // Before the globals are replaced, because it must look them up at each call.
  scheduler = new Scheduler();
  vi.useFakeTimers({ now: 0 });
  runs = [];
});
afterEach(() => void vi.useRealTimers());

it("runs a callback once or repeatedly, until it is cancelled", async () => {
  scheduler.after(15, record);
  scheduler.after(16, record)();
  scheduler.deadline(17, record)();
  const stop = scheduler.every(10, record);
  await pass(25);
  stop();
  await pass(100);
  expect(runs).toEqual([10, 15, 20]);
});

it("sets its timers through the injected timer interface", () => {
  const delays: number[] = [];
  const set = (ms: number) => (delays.push(ms), () => {});
  const own = new Scheduler({ after: set, every: set });
  own.every(1, record);
  void own.sleep(2);
  own.timeoutSignal(3);
  expect([delays, vi.getTimerCount()]).toEqual([[1, 2, 3], 0]);
});

it("a timer that is restarted before it fires runs once, at the later time, and counts as pending until then", async () => {
  const timer = scheduler.timer("draft");
  timer.start(10, record);
  await pass(5);
  timer.start(10, record);
  expect([timer.isSet, scheduler.pending]).toEqual([true, ["draft"]]);
  await pass(100);
  expect([timer.isSet, scheduler.pending, runs]).toEqual([false, [], [15]]);
});

it("a wait ends when its work finishes or at the deadline, and leaves no timer", async () => {
  expect(await scheduler.within(10, Promise.resolve("done"))).toBe("done");
  await expect(scheduler.within(10, Promise.reject(new Error("failed")))).rejects.toThrow("failed");
  await pass(0);
  expect(vi.getTimerCount()).toBe(0);
  const [late, signal] = [scheduler.within(10, never), scheduler.timeoutSignal(10)];
  await pass(9);
  expect(signal.aborted).toBe(false);
  await pass(1);
  expect(await late).toBeUndefined();
  expect(signal.reason).toMatchObject({ name: "TimeoutError" });
});

it("polls until the condition holds or the limit is reached", async () => {
  const met = scheduler.poll(10, () => Date.now() >= 20, 30);
  const unmet = scheduler.poll(10, () => (record(), false), 30);
  await pass(100);
  expect([await met, await unmet, runs]).toEqual([true, false, [0, 10, 20, 30]]);
});

it("a debounced task merges repeated requests, never runs twice at once, and is pending until it finishes", async () => {
  const work = async () => (record(), void (await scheduler.sleep(100)));
  const task = scheduler.coalesce(10, work, "index");
  for (const _ of [0, 5, 10, 15]) {
    task.request();
    await pass(5);
  }
  while (scheduler.pending.includes("index")) await pass(5);
  expect([runs, Date.now()]).toEqual([[10, 120], 220]);
});

it("a failing task is retried after 1, 2 and 4 seconds, and a success resets the delay to 1 second", async () => {
  const task = scheduler.retrying(async () => {
    record();
    if (runs.length === 2) throw new Error("failed");
    return runs.length % 4 === 0;
  }, "push");
  task.request();
  expect(scheduler.pending).toEqual(["push"]);
  await pass(1);
  expect(scheduler.pending).toEqual([]);
  await pass(19_999);
  task.request();
  await pass(1_500);
  task.close();
  await pass(60_000);
  expect(runs).toEqual([0, 1_000, 3_000, 7_000, 20_000, 21_000]);
  expect(backoffMs({ first: 1_000, max: 5_000 }, 2_000)).toBe(5_000);
});

describe.each(["before", "after"])("closing the scheduler %s work is scheduled", (order) => {
  const closing = <T>(call: () => T): T => {
    if (order === "before") scheduler.close();
    const result = call();
    scheduler.close();
    return result;
  };

  it("leaves no timer and runs none of the work", async () => {
    closing(() => {
      scheduler.after(10, record);
      scheduler.every(10, record);
      scheduler.timer("timer").start(10, record);
      scheduler.coalesce(10, record, "task").request();
      scheduler.coalesce((run) => queueMicrotask(run), record).request();
      scheduler.retrying(async () => false).request();
    });
    await pass(0);
    expect([vi.getTimerCount(), scheduler.pending, runs]).toEqual([0, [], []]);
  });

  it("ends every sleep, timeout and poll immediately", async () => {
    const [signal, ...waits] = closing(() => [
      scheduler.timeoutSignal(10),
      scheduler.sleep(10),
      scheduler.within(10, never),
      scheduler.poll(10, () => (record(), false)),
    ]);
    expect(await Promise.all(waits as Promise<unknown>[])).toEqual([false, undefined, false]);
    expect(signal).toMatchObject({ aborted: true });
    expect([vi.getTimerCount(), runs]).toEqual([0, [0]]);
  });
});
