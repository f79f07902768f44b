import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { holdWhileComposing } from "./composing.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers().unstubAllGlobals());

function bench() {
  const text = new EventTarget();
  let isHeld = false;
  const end = holdWhileComposing(text, { hold: (now) => void (isHeld = now) });
  /** Whether remote changes are still deferred `ms` after the event. */
  const after = (event: "update" | "end", ms: number, data = "word") => {
    text.dispatchEvent(Object.assign(new Event(`composition${event}`), { data }));
    vi.advanceTimersByTime(ms);
    return isHeld;
  };
  return { after, end, isHeld: () => isHeld };
}

it("defers remote changes until IME composition ends, including between syllables", () => {
  const { after } = bench();
  const held = [after("update", 4_000), after("end", 1), after("update", 4_000), after("end", 50)];
  expect(held).toEqual([true, true, true, false]);
});

it.each([
  ["Linux", "かいぎ"],
  ["Linux", "huiyi"],
  ["Android", "かいぎ"],
])(
  "on %s, other people's edits wait until the user finishes composing %s with an IME, even for an hour",
  (userAgent, data) => {
    vi.stubGlobal("navigator", { userAgent });
    const { after } = bench();
    expect([after("update", 3_600_000, data), after("end", 50)]).toEqual([true, false]);
  },
);

it("on Android, applies others' edits when the user pauses in mid-word, and defers them again when typing resumes", () => {
  vi.stubGlobal("navigator", { userAgent: "Android" });
  const { after } = bench();
  expect([after("update", 5_000), after("update", 100)]).toEqual([false, true]);
});

it("stops deferring remote changes when the editor is destroyed", () => {
  const { after, end, isHeld } = bench();
  after("update", 100);
  end();
  expect([isHeld(), after("update", 100)]).toEqual([false, false]);
});
