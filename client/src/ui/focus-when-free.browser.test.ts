import { afterEach, expect, it, vi } from "vitest";
import { focusWhenFree } from "./focus-when-free.ts";

afterEach(() => {
  vi.useRealTimers();
  document.body.replaceChildren();
});

/** A field under something that stays open for so many frames. */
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
  "the focus comes with the first frame after %i covered ones, and only once",
  (frames) => {
    const field = coveredFor(frames);
    expect(document.activeElement).toBe(field);
    field.blur();
    vi.runAllTimers();
    expect(document.activeElement).toBe(document.body);
  },
);

it("what stays covered does not take the focus much later", () => {
  coveredFor(600);
  expect(document.activeElement).toBe(document.body);
});
