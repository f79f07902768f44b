import { expect, test } from "vitest";
import { KeyedQueue } from "./keyed-queue.ts";

test("runs tasks with the same key in sequence despite failures, and other keys concurrently", async () => {
  const queue = new KeyedQueue<string>();
  const done: string[] = [];
  const gates = { first: Promise.withResolvers<void>(), second: Promise.withResolvers<void>() };
  const first = queue.run("a", async () => {
    await gates.first.promise;
    done.push("first");
    throw new Error("first");
  });
  const second = queue.run("a", async () => {
    done.push("second begins");
    await gates.second.promise;
    return "second";
  });
  await queue.run("b", async () => void done.push("other"));
  expect(done).toEqual(["other"]);
  gates.first.resolve();
  await expect(first).rejects.toThrow("first");
  const settled = queue.settled("a");
  expect(settled).toBeDefined();
  gates.second.resolve();
  expect(await second).toBe("second");
  await settled;
  expect(done).toEqual(["other", "first", "second begins"]);
  await expect.poll(() => queue.settled("a")).toBeUndefined();
});
