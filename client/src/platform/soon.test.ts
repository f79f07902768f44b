import { expect, it, onTestFinished, vi } from "vitest";
import { Soon } from "./observable.ts";

it("a task that is requested several times while it is running runs just once more", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const task = vi.fn<() => Promise<void>>(() => new Promise((done) => setTimeout(done, 100)));
  const soon = Soon.serial(10, task);
  for (let request = 0; request < 4; request++) {
    soon.ask();
    await vi.advanceTimersByTimeAsync(20);
  }
  expect(task).toHaveBeenCalledTimes(1);
  await vi.advanceTimersByTimeAsync(1_000);
  expect(task).toHaveBeenCalledTimes(2);
});
