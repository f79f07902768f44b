import { describe, expect, it } from "vitest";
import { encodeFrame } from "@skein/shared/protocol/codec.ts";
import { layouts } from "@skein/shared/protocol/frames.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import { Prng } from "@skein/shared/simulated/prng.ts";
import { Pulse } from "./pulse.ts";

const beat = encodeFrame({ type: "pong", token: 0 });
const allBeats = limits.beatsForMs / limits.beatAfterMs;
const entry = (length = 120) => new Uint8Array(length).fill(layouts.entry.number);

const openingMs = 20;

/** A relay that gives beats. */
function newPulse(fraction = () => 0.5) {
  const clock = { ms: 1_000, now: () => clock.ms };
  const pulse = new Pulse({
    clock,
    random: { bytes: (length) => new Uint8Array(length), fraction },
  });
  pulse.opened(openingMs);
  let looks = 0;
  /** As an alarm calls it. */
  const pass = (ms: number): number => {
    const untilMs = clock.ms + ms;
    const before = looks;
    while (pulse.wakeAtMs() <= untilMs) {
      clock.ms = Math.max(clock.ms, pulse.wakeAtMs());
      if (pulse.tick()) looks++;
    }
    clock.ms = untilMs;
    return looks - before;
  };
  const beats = (count: number): void => {
    for (let each = 0; each < count; each++) {
      pass(limits.beatAfterMs);
      pulse.heard(beat);
    }
  };
  return { pulse, clock, pass, beats };
}

describe("the pulse of a relay", () => {
  it("is missed at once while somebody writes", () => {
    const { pulse, pass, beats } = newPulse();
    pulse.heard(entry());
    beats(3);
    expect(pass(limits.beatAfterMs)).toBe(0);
    expect(pass(limits.beatAfterMs)).toBe(1);
  });

  it("is missed by who writes to a relay that froze before", () => {
    const { pulse, pass, beats } = newPulse();
    pulse.heard(entry());
    beats(allBeats);
    expect(pass(60_000)).toBe(0);
    expect(pulse.said(entry())).toBeDefined();
    expect(pulse.said(entry())).toBeUndefined();
    expect(pass(openingMs + 2 * limits.beatAfterMs)).toBe(1);
  });

  it("is not missed by who writes and has an answer", () => {
    const { pulse, pass } = newPulse();
    for (let each = 0; each < 10; each++) {
      expect(pulse.said(entry())).toBeDefined();
      pass(40);
      pulse.heard(encodeFrame({ type: "pong", token: 1 + each }));
      expect(pass(1_000)).toBe(0);
    }
  });

  it("is missed whatever else is said meanwhile", () => {
    const { pulse, clock, pass, beats } = newPulse();
    pulse.heard(entry());
    beats(1);
    clock.ms += 2_000;
    pulse.said(new Uint8Array(240).fill(layouts.register.number));
    expect(pass(2 * limits.beatAfterMs)).toBeGreaterThan(0);
  });

  it("is not missed when nobody writes any more, nor where it was never given", () => {
    const { pulse, pass, beats } = newPulse();
    pulse.heard(entry());
    beats(allBeats);
    expect(pass(60_000)).toBe(0);
    // It answers a `ping`.
    pulse.heard(beat);
    expect(pass(60_000)).toBe(0);
    // A relay with too much to do gives none.
    pulse.heard(entry());
    expect(pass(60_000)).toBe(0);
  });

  it("leads to three others, and after a while to three more, until it is felt again", () => {
    const { pulse, pass } = newPulse();
    pulse.said(entry());
    expect(pass(2_000)).toBe(3);
    expect(pass(10_000)).toBe(6);
    expect(pass(50_000)).toBeLessThan(10);
    pulse.heard(beat);
    expect(pass(60_000)).toBe(0);
  });

  it("is listened for anew by a device that slept itself, and not behind something long", () => {
    const { pulse, clock, pass, beats } = newPulse();
    pulse.heard(entry());
    beats(1);
    clock.ms += 60_000;
    expect(pass(10)).toBe(0);
    pulse.heard(beat);
    expect(pass(60_000)).toBe(0);
    pulse.heard(entry());
    beats(1);
    pulse.heard(entry(50_000));
    expect(pass(60_000)).toBe(0);
  });

  it("is not missed while something long is on its way there, whatever comes back meanwhile", () => {
    const { pulse, pass } = newPulse();
    const onRead = pulse.said(entry(50_000));
    for (let each = 0; each < 5; each++) {
      pulse.said(entry());
      expect(pass(2_000)).toBe(0);
      pulse.heard(beat);
    }
    onRead?.();
    pulse.said(entry());
    expect(pass(openingMs + 2 * limits.beatAfterMs)).toBe(1);
  });

  it("is missed however much was written before, if that has arrived", () => {
    const { pulse, pass } = newPulse();
    for (let each = 0; each < 500; each++) {
      const onRead = pulse.said(entry());
      expect(pulse.wakeAtMs()).toBeLessThan(Number.POSITIVE_INFINITY);
      pass(50);
      pulse.heard(beat);
      onRead?.();
    }
  });

  it("is waited for longer where it comes late", () => {
    const { pulse, pass, beats } = newPulse();
    const prng = new Prng(1);
    pulse.heard(entry());
    beats(1);
    for (let each = 0; each < 100; each++) {
      pulse.heard(entry());
      pass(limits.beatAfterMs + prng.between(0, 45));
      pulse.heard(beat);
    }
    expect(pass(limits.beatAfterMs + 70)).toBe(0);
    expect(pass(100)).toBe(1);
  });

  it("is looked for in vain once on a line that hiccups, and missed at once when it has frozen", () => {
    const { pulse, pass, beats } = newPulse();
    const talk = (seconds: number): void => {
      for (let half = 0; half < 2 * seconds; half++) {
        pulse.heard(entry());
        beats(500 / limits.beatAfterMs);
      }
    };
    let looks = 0;
    for (let hiccup = 0; hiccup < 15; hiccup++) {
      talk(30);
      looks += pass(limits.beatAfterMs + 70);
      pulse.heard(beat);
    }
    expect(looks).toBe(1);
    talk(30);
    expect(pass(200)).toBe(1);
  });

  it("gives few false alarms, whatever a relay with too much to do makes of it", () => {
    const { pulse, pass } = newPulse();
    const prng = new Prng(2);
    let looks = 0;
    for (let second = 0; second < 3_600; second++) {
      pulse.heard(entry());
      pass(prng.between(0, 100));
      pulse.heard(beat);
      looks += pass(prng.between(0, 1_800));
    }
    expect(looks).toBeGreaterThan(0);
    expect(looks).toBeLessThan(60);
  });

  it("leads from one relay to the next ever more rarely, until all has been well for a while", () => {
    const { pulse, pass, beats } = newPulse();
    /** All of them pause for as long as it takes to find another. */
    const moves = (seconds: number): number => {
      let count = 0;
      for (let second = 0; second < seconds; second++) {
        const onRead = pulse.said(entry());
        const looks = pass(300);
        if (looks > 0) {
          count++;
          pulse.opened(openingMs);
        }
        pulse.heard(beat);
        onRead?.();
        beats(700 / limits.beatAfterMs);
      }
      return count;
    };
    expect(moves(10)).toBe(2);
    expect(moves(600)).toBeLessThan(9);
    expect(pass(900_000)).toBe(0);
    expect(moves(10)).toBe(2);
  });

  it("is missed by its people one after the other", () => {
    const lookAtMs = (fraction: number): number => {
      const { pulse, clock } = newPulse(() => fraction);
      pulse.said(entry());
      while (!pulse.tick()) clock.ms = pulse.wakeAtMs();
      return clock.ms;
    };
    expect(lookAtMs(0.9)).toBeGreaterThan(lookAtMs(0.1) + 20);
  });
});
