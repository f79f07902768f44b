import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { settlesAtMs, steady, type Steady, type SteadyRules } from "./steady.ts";

interface Weather {
  readonly kind: "sun" | "rain" | "fire";
  readonly figure: number;
}

const rules: SteadyRules<Weather> = {
  same: (a, b) => a.kind === b.kind,
  urgent: (state) => state.kind === "fire",
  holdMs: 2_000,
};

const sun = (figure = 0): Weather => ({ kind: "sun", figure });
const rain = (figure = 0): Weather => ({ kind: "rain", figure });
const fire: Weather = { kind: "fire", figure: 0 };

function play(...steps: [nowMs: number, actual: Weather][]): Steady<Weather> {
  let state: Steady<Weather> | undefined;
  for (const [nowMs, actual] of steps) state = steady(state, actual, nowMs, rules);
  return state!;
}

describe("a debounced status", () => {
  it("shows the initial state immediately", () => {
    expect(play([0, rain()]).shown).toEqual(rain());
  });

  it("shows a change of status only after two seconds, and reports when that will be", () => {
    const state = play([0, sun()], [60_000, rain()], [61_999, rain()]);
    expect(state.shown).toEqual(sun());
    expect(settlesAtMs(state, rules)).toBe(62_000);
    expect(play([0, sun()], [60_000, rain()], [62_000, rain()]).shown).toEqual(rain());
  });

  it("does not flicker when the previous state returns within the delay", () => {
    const state = play(
      [0, sun()],
      [1_000, rain()],
      [2_500, sun()],
      [2_600, rain()],
      [4_500, rain()],
    );
    expect(state.shown).toEqual(sun());
  });

  it("shows a changed count without delay if the kind of status stays the same", () => {
    expect(play([0, sun(1)], [10, sun(2)]).shown).toEqual(sun(2));
  });

  it("shows a problem immediately, and clears it after the usual delay", () => {
    expect(play([0, sun()], [10, fire]).shown).toEqual(fire);
    expect(play([0, sun()], [10, fire], [20, sun()]).shown).toEqual(fire);
    expect(play([0, sun()], [10, fire], [20, sun()], [2_020, sun()]).shown).toEqual(sun());
  });

  it("is never stale for longer than the delay, for any sequence of changes", async () => {
    const step = fc.tuple(
      fc.integer({ min: 1, max: 2_500 }),
      fc.constantFrom<Weather["kind"]>("sun", "rain", "fire"),
    );
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 60 }), (steps) => {
        let state: Steady<Weather> | undefined;
        let nowMs = 0;
        let untrueSinceMs: number | undefined;
        for (const [waitMs, kind] of steps) {
          nowMs += waitMs;
          state = steady(state, { kind, figure: nowMs }, nowMs, rules);
          untrueSinceMs = state.shown.kind === kind ? undefined : (untrueSinceMs ?? nowMs);
          expect(nowMs - (untrueSinceMs ?? nowMs)).toBeLessThan(rules.holdMs);
        }
      }),
    );
  });
});
