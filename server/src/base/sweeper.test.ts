import { describe, expect, test } from "vitest";
import { type Job, Sweeper } from "./sweeper.ts";

/** A sweeper with a manual clock. */
function sweeping(...jobs: Job[]) {
  const waiting = new Map<() => void, number>();
  const failures: string[] = [];
  const sweeper = new Sweeper({
    jobs,
    firstMs: 7,
    pauseMs: 1,
    wake: (afterMs, run) => {
      waiting.set(run, afterMs);
      return () => waiting.delete(run);
    },
    onFailed: (job, error) => failures.push(`${job.name}: ${String(error)}`),
  });
  return {
    sweeper,
    failures,
    waits: () => [...waiting.values()],
    /** Fires the pending timers and waits for their work to finish. */
    pass: async () => {
      for (const run of [...waiting.keys()]) {
        waiting.delete(run);
        run();
      }
      await new Promise((resolve) => setImmediate(resolve));
    },
  };
}

/** A job with the given amount of work. */
function job(left: number, changes: Partial<Job> = {}) {
  const slices: number[] = [];
  const slice = async (countMax: number) => {
    const done = Math.min(left, countMax);
    left -= done;
    slices.push(done);
    return done;
  };
  return { slices, name: "a job", everyMs: 1_000, countMax: 10, slice, ...changes };
}

describe("the cleanup scheduler", () => {
  test("runs a job in batches with pauses, and repeats it after its interval", async () => {
    const some = job(25);
    const { waits, pass } = sweeping(some);
    expect(waits()).toEqual([7]);
    expect(sweeping(job(1, { firstMs: 3 })).waits()).toEqual([3]);
    expect(some.slices).toEqual([]);
    for (const wait of [1, 1, 1_000, 1_000]) {
      await pass();
      expect(waits()).toEqual([wait]);
    }
    expect(some.slices).toEqual([10, 10, 5, 0]);
  });

  test("runs another batch after one that was exactly full", async () => {
    const some = job(10);
    const { waits, pass } = sweeping(some);
    await pass();
    expect(waits()).toEqual([1]);
    await pass();
    expect(some.slices).toEqual([10, 0]);
    expect(waits()).toEqual([1_000]);
  });

  test("reports a failed job, retries it on schedule, and runs the other jobs", async () => {
    let fails = true;
    const failing = job(0, {
      name: "the failing one",
      everyMs: 500,
      slice: async () => {
        if (fails) throw new Error("no disk");
        return 0;
      },
    });
    const other = job(3);
    const { waits, pass, failures } = sweeping(failing, other);
    await pass();
    expect(failures).toEqual(["the failing one: Error: no disk"]);
    expect(other.slices).toEqual([3]);
    expect(new Set(waits())).toEqual(new Set([1_000, 500]));
    fails = false;
    await pass();
    expect(failures).toHaveLength(1);
  });

  test("starts no job after close, and waits for the running one", async () => {
    let end = (): void => {};
    const slow = job(0, { slice: () => new Promise((resolve) => (end = () => resolve(10))) });
    const waitingOnly = job(5);
    const { sweeper, waits, pass } = sweeping(slow);
    const other = sweeping(waitingOnly);
    await pass();
    let isClosed = false;
    const closed = sweeper.close().then(() => (isClosed = true));
    await new Promise((resolve) => setImmediate(resolve));
    expect(isClosed).toBe(false);
    end();
    await closed;
    expect(waits()).toEqual([]);
    await other.sweeper.close();
    await other.sweeper.close();
    await other.pass();
    expect(waitingOnly.slices).toEqual([]);
  });
});
