import { afterEach, expect, it, vi } from "vitest";
import { focusWhenFree } from "./focus-when-free.ts";

afterEach(() => {
  vi.useRealTimers();
  document.body.replaceChildren();
});

/** A field under an overlay that stays open for the given number of frames. */
function coveredFor(frames: number): HTMLElement {
  vi.useFakeTimers({ toFake: ["requestAnimationFrame"] });
  const field = document.body.appendChild(document.createElement("input"));
  field.inert = true;
  focusWhenFree(() => field);
  for (let frame = 0; frame < frames; frame++) vi.advanceTimersToNextFrame();
  field.inert = false;
  vi.advanceTimersToNextFrame();
  return field;
}

it.each([0, 30])(
  "a field that is covered for %i frames gets the focus once it is uncovered, and does not take it back later",
  (frames) => {
    const field = coveredFor(frames);
    expect(document.activeElement).toBe(field);
    field.blur();
    vi.runAllTimers();
    expect(document.activeElement).toBe(document.body);
  },
);

it("gives up focusing a field that stays covered", () => {
  coveredFor(600);
  expect(document.activeElement).toBe(document.body);
});
