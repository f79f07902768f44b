import { afterEach, expect, it, vi } from "vitest";
import { Cell } from "../platform/observable.ts";
import { browserPlatform } from "../runtime/browser-platform.ts";
import { attention, inFront, watchAttention } from "./attention.ts";

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

it("the user counts as inactive in an idle window until the next input", () => {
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

it("an idle window counts as in the foreground until another one takes the focus", () => {
  const hasFocus = vi.spyOn(document, "hasFocus").mockReturnValue(true);
  watchAttention(new Cell(false));
  expect([attention.get(), inFront.get()]).toEqual([false, true]);
  hasFocus.mockReturnValue(false);
  dispatchEvent(new FocusEvent("blur"));
  expect(inFront.get()).toBe(false);
});
