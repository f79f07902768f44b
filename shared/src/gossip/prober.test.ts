import { describe, expect, it } from "vitest";
import type { ReplicaId } from "../id/id.ts";
import { ProbeTimeout } from "./probe-timeout.ts";
import { Prober, type ProberStep } from "./prober.ts";
import { Ring } from "./ring.ts";

const replica = (name: string) => name.padEnd(32, "0") as ReplicaId;
const [ben, cleo, dan, eve] = [replica("b"), replica("c"), replica("d"), replica("e")];
const random = { bytes: (length: number) => new Uint8Array(length), fraction: () => 0.5 };

/** Picks helpers in rotation. */
const helpers = () => {
  let at = 0;
  return () => [cleo, dan, eve][at++ % 3];
};

/** Runs all steps until idle or out of time, and calls `each` after every step. */
function stepsOf(prober: Prober, untilMs = 60_000, each: (now: number) => void = () => {}) {
  const steps: ProberStep[] = [];
  while (prober.wakeAtMs < untilMs) {
    const now = prober.wakeAtMs;
    steps.push(...prober.tick(now, helpers()));
    each(now);
  }
  return steps;
}

describe("a replica that does not answer", () => {
  it("is probed again, then through three peers, and is declared unreachable after three rounds", () => {
    const prober = new Prober(random);
    expect(prober.ask(ben, 1_000)).toMatchObject({ kind: "probe", to: ben });
    expect(prober.ask(ben, 1_001)).toBeUndefined();
    // Another replica responds, so this device is not offline.
    const control = prober.ask(cleo, 1_001);
    prober.answered(cleo, control?.kind === "probe" ? control.number : 0, 1_100);
    prober.heard(cleo, 1_100);
    const steps = stepsOf(prober);
    const asked = ["probe", "errand", "errand", "errand", "probe"];
    expect(steps.map(({ kind }) => kind)).toEqual([
      ...asked,
      ...asked,
      ...["probe", "errand", "errand", "errand"],
      "silent",
    ]);
    expect(steps.filter(({ kind }) => kind === "errand").slice(0, 3)).toEqual(
      [cleo, dan, eve].map((to) => ({ kind: "errand", to, replica: ben, number: 1 })),
    );
    expect(steps.at(-1)).toEqual({ kind: "silent", replica: ben, sinceMs: 1_000 });
  });

  it("is probed with backoff, but not declared unreachable, if no other replica responds either", () => {
    const prober = new Prober(random);
    prober.heard(cleo, 999);
    prober.ask(ben, 1_000);
    const at: number[] = [];
    const steps = stepsOf(prober, 61_000, (now) => at.push(now));
    expect(new Set(steps.map(({ kind }) => kind))).toEqual(new Set(["probe", "cut off"]));
    expect(at.length).toBeLessThan(15);
    // The device requests no indirect probes meanwhile.
    expect(prober.ask(dan, 61_000)).toBeUndefined();
    prober.heard(ben, 61_000);
    expect(prober.ask(dan, 61_000)).toMatchObject({ kind: "probe", to: dan });
  });

  it("is not declared unreachable while this device has yet to get a reply to a probe from anyone", () => {
    const prober = new Prober(random);
    prober.ask(ben, 1_000);
    prober.heard(cleo, 1_001);
    expect(stepsOf(prober).filter(({ kind }) => kind === "silent")).toEqual([]);
  });

  it("counts as reachable once it sends any message", () => {
    const prober = new Prober(random);
    prober.ask(ben, 0);
    prober.heard(ben, 10);
    expect(stepsOf(prober)).toEqual([]);
  });

  it("counts as reachable on a peer's report only if that peer was asked to probe it", () => {
    const prober = new Prober(random);
    prober.ask(ben, 0);
    prober.heard(eve, 1);
    const [again, ...errands] = [
      ...prober.tick(prober.wakeAtMs, helpers()),
      ...prober.tick(prober.wakeAtMs, helpers()),
    ];
    expect([again?.kind, errands.length]).toEqual(["probe", 3]);
    const number = errands[0]?.kind === "errand" ? errands[0].number : 0;
    prober.answered(replica("f"), number, 900);
    prober.answered(cleo, number + 9, 900);
    expect(prober.wakeAtMs).toBeLessThan(Number.POSITIVE_INFINITY);
    prober.answered(cleo, number, 900);
    expect(prober.wakeAtMs).toBe(Number.POSITIVE_INFINITY);
  });

  it("is not declared unreachable because the local device was asleep", () => {
    const prober = new Prober(random);
    prober.ask(ben, 0);
    prober.heard(cleo, 1);
    const steps = prober.tick(86_400_000, helpers());
    expect(steps.map(({ kind }) => kind)).toEqual(["probe"]);
  });
});

describe("indirect probes for other devices", () => {
  it("are answered to each requester when the target responds in time", () => {
    const prober = new Prober(random);
    expect(prober.run(cleo, 7, ben, 0)).toMatchObject({ kind: "probe", to: ben });
    prober.run(dan, 9, ben, 10);
    expect(prober.heard(eve, 20)).toEqual([]);
    expect(prober.heard(ben, 30)).toEqual([
      { kind: "answer", to: cleo, number: 7 },
      { kind: "answer", to: dan, number: 9 },
    ]);
    expect(prober.heard(ben, 40)).toEqual([]);
  });

  it("are rate-limited, however many are requested", () => {
    const prober = new Prober(random);
    const flood = (now: number) =>
      Array.from({ length: 200 }, (_, number) => prober.run(cleo, number, ben, now)).filter(
        Boolean,
      );
    expect(flood(0)).toHaveLength(6);
    expect(flood(2_000)).toHaveLength(2);
  });

  it("do not block the device's own failure detection", () => {
    const prober = new Prober(random);
    const flood = (now: number) => {
      for (let number = 0; number < 64; number++) prober.run(dan, number, eve, now);
    };
    flood(0);
    prober.ask(ben, 1_000);
    const control = prober.ask(cleo, 1_001);
    prober.answered(cleo, control?.kind === "probe" ? control.number : 0, 1_100);
    prober.heard(cleo, 1_100);
    expect(stepsOf(prober, 60_000, flood).at(-1)).toMatchObject({ kind: "silent", replica: ben });
  });
});

describe("the probe timeout", () => {
  const answers = (patience: ProbeTimeout, tookMs: readonly number[]) => {
    for (const [number, ms] of tookMs.entries()) {
      patience.asked(number, 0);
      patience.answered(number, ms);
    }
    return patience.ms;
  };

  it("follows the fastest of the recent replies", () => {
    expect(answers(new ProbeTimeout(), [])).toBe(350);
    expect(answers(new ProbeTimeout(), [20, 30, 900])).toBe(350);
    expect(answers(new ProbeTimeout(), [20, 900, 800, 1_000])).toBe(2_400);
    expect(answers(new ProbeTimeout(), [9_000, 9_000, 9_000])).toBe(6_000);
    expect(answers(new ProbeTimeout(), [9_000, 9_000, 9_000, 50])).toBe(350);
  });

  it("grows when most replies are late, but not for one offline device", () => {
    const patience = new ProbeTimeout();
    for (const wasInTime of [true, false, true, false, false, true, false, false]) {
      patience.judged(wasInTime);
    }
    expect(patience.ms).toBe(350);
    for (let question = 0; question < 8; question++) patience.judged(false);
    expect(patience.ms).toBe(8 * 350);
  });
});

describe("a round-robin ring", () => {
  const ringOf = (size: number) => {
    let state = 7;
    const dice = {
      ...random,
      fraction: () => (state = (state * 48_271) % 2_147_483_647) / 2_147_483_647,
    };
    const ring = new Ring<number>(dice);
    for (let item = 0; item < size; item++) ring.add(item);
    return ring;
  };
  const turns = (ring: Ring<number>, count: number) =>
    Array.from({ length: count }, () => ring.next());

  it("returns every item in each pass", () => {
    const ring = ringOf(50);
    // Items added during the first pass may have missed their turn in it.
    turns(ring, 50);
    expect(new Set(turns(ring, 50)).size).toBe(50);
  });

  it("continues with the remaining items when some are removed during a pass", () => {
    const ring = ringOf(50);
    turns(ring, 50);
    const first = turns(ring, 25);
    const odd = Array.from(ring).filter((item) => item % 2 === 1);
    for (const item of odd) ring.remove(item);
    ring.remove(odd[0] ?? 1);
    expect(ring.size).toBe(25);
    const even = first.filter((item = 1) => item % 2 === 0);
    const rest = turns(ring, 25 - even.length);
    expect(new Set([...even, ...rest])).toEqual(new Set(ring));
  });

  it("returns nothing once all items are removed", () => {
    const ring = ringOf(2);
    for (const item of [0, 1]) ring.remove(item);
    expect([ring.next(), ring.pick(), ring.size]).toEqual([undefined, undefined, 0]);
    ring.add(4);
    expect([ring.next(), ring.pick()]).toEqual([4, 4]);
  });
});
