import { expect, test } from "vitest";
import { TaskSemaphore } from "./task-semaphore.ts";

test("runs tasks in order, up to the concurrency limit", async () => {
  const begun: number[] = [];
  const ends: (() => void)[] = [];
  const turns = new TaskSemaphore(2);
  for (let number = 0; number < 5; number++) {
    turns.take(() => {
      begun.push(number);
      return new Promise((resolve) => ends.push(resolve));
    });
  }
  expect(begun).toEqual([0, 1]);
  ends[1]?.();
  await settle();
  expect(begun).toEqual([0, 1, 2]);
  ends[0]?.();
  ends[2]?.();
  await settle();
  expect(begun).toEqual([0, 1, 2, 3, 4]);
});

test("returns each task's result, and a failed task blocks no other", async () => {
  const turns = new TaskSemaphore(1);
  const failing = turns.run(() => Promise.reject(new Error("no")));
  const next = turns.run(() => Promise.resolve(7));
  await expect(failing).rejects.toThrow("no");
  expect(await next).toBe(7);
});

const settle = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));
