import { afterEach, expect, it, vi } from "vitest";
import { browserPlatform } from "../runtime/platform.ts";
import { attention, watchAttention } from "./attention.ts";

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

it("nobody looks at a window that was left open, until somebody touches it", () => {
  vi.useFakeTimers();
  vi.spyOn(document, "hasFocus").mockReturnValue(true);
  watchAttention(browserPlatform().page.active);
  vi.advanceTimersByTime(179_000);
  expect(attention.get()).toBe(true);
  vi.advanceTimersByTime(1_000);
  expect(attention.get()).toBe(false);
  document.body.dispatchEvent(new PointerEvent("pointermove"));
  expect(attention.get()).toBe(true);
});
