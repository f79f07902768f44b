import { expect, it, onTestFinished, vi } from "vitest";
import { watchIdle } from "./user-idle.ts";

it("the user is considered idle two seconds after their last input", async () => {
  vi.useFakeTimers({ toFake: ["setTimeout", "performance"] });
  const watch = watchIdle();
  onTestFinished(() => {
    watch?.close();
    vi.useRealTimers();
  });
  let isIdle = false;
  void watch?.untilIdle().then(() => (isIdle = true));
  await vi.advanceTimersByTimeAsync(1_500);
  document.body.dispatchEvent(new KeyboardEvent("keydown"));
  await vi.advanceTimersByTimeAsync(1_500);
  expect(isIdle).toBe(false);
  await vi.advanceTimersByTimeAsync(501);
  expect(isIdle).toBe(true);
});
