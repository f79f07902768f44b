import { afterEach, expect, it, vi } from "vitest";
import { Cell } from "../platform/observable.ts";
import { browserPlatform } from "../runtime/compose/platform.ts";
import { attention, inFront, watchAttention } from "./attention.ts";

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

it("such a window is in front all the same, until another one is", () => {
  const hasFocus = vi.spyOn(document, "hasFocus").mockReturnValue(true);
  watchAttention(new Cell(false));
  expect([attention.get(), inFront.get()]).toEqual([false, true]);
  hasFocus.mockReturnValue(false);
  dispatchEvent(new FocusEvent("blur"));
  expect(inFront.get()).toBe(false);
});
