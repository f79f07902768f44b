import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { holdWhileComposing } from "./composing.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function bench() {
  const text = new EventTarget();
  let isHeld = false;
  const end = holdWhileComposing(text, { hold: (now) => void (isHeld = now) });
  /** Whether others' changes wait so long after this. */
  const after = (event: "update" | "end", ms: number) => {
    text.dispatchEvent(new Event(`composition${event}`));
    vi.advanceTimersByTime(ms);
    return isHeld;
  };
  return { after, end, isHeld: () => isHeld };
}

it("others' changes wait until a word is composed, also between its syllables", () => {
  const { after } = bench();
  const held = [after("update", 4_000), after("end", 1), after("update", 4_000), after("end", 50)];
  expect(held).toEqual([true, true, true, false]);
});

it("they do not wait for somebody who rests in a word, until that one writes on", () => {
  const { after } = bench();
  expect([after("update", 5_000), after("update", 100)]).toEqual([false, true]);
});

it("nor for an editor that is gone", () => {
  const { after, end, isHeld } = bench();
  after("update", 100);
  end();
  expect([isHeld(), after("update", 100)]).toEqual([false, false]);
});
