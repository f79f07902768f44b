import { expect, it } from "vitest";
import { isMalformed } from "../bytes/malformed.ts";
import { Prng } from "../simulated/prng.ts";
import { decodeTurn, encodeTurn, TurnQueue } from "./turn-queue.ts";

it("processes that share a log each get a turn to write, never two at once, despite random delays and clock skew", () => {
  for (let seed = 1; seed <= 100; seed++) {
    const random = new Prng(seed);
    const copies = ["a", "b", "c", "d"].map((id) => {
      const [up, down]: [(() => void)[], (() => void)[]] = [[], []];
      return { id, queue: new TurnQueue(id), up, down, isDone: false };
    });
    for (let step = 0; step < 2_000; step++) {
      const copy = random.pick(copies);
      const { id, queue, up, down } = copy;
      const before = queue.state;
      if (random.chance(0.7)) random.pick([up, down]).shift()?.();
      else if (before.phase === "writing") {
        copy.isDone = true;
        queue.leave(0);
      } else if (before.phase !== "idle") queue.claim(0);
      else if (!copy.isDone) queue.join(random.between(0, 3));
      const { state } = queue;
      if (state === before) continue;
      up.push(() => {
        for (const other of copies) {
          if (other !== copy) other.down.push(() => void other.queue.hear(id, state, 0));
        }
        if (state.phase === "claiming") down.push(() => queue.confirm());
      });
      expect(copies.filter((each) => each.queue.state.phase === "writing").length).toBeLessThan(2);
    }
    expect(copies.filter(({ isDone }) => !isDone)).toEqual([]);
  }
});

it("the queue of processes waiting to write skips a process that died during its turn", () => {
  const queue = new TurnQueue("a");
  queue.hear("b", { phase: "writing", ticket: 9 }, 0);
  queue.join(1);
  expect([queue.claim(8_000), queue.claim(8_001)]).toEqual([false, true]);
});

it("a process waiting to write repeats its request only after the queue has been silent for four seconds", () => {
  const queue = new TurnQueue("a");
  queue.join(5);
  for (const id of "bc") queue.hear(id, { phase: "waiting", ticket: 1 }, 0);
  queue.hear("d", { phase: "idle", ticket: 0 }, 60_000);
  expect(queue.repeatAtMs(0)).toBe(64_000);
  expect([queue.claim(68_000), queue.claim(68_001)]).toEqual([false, true]);
  expect(queue.repeatAtMs(68_001)).toBe(70_001);
});

it("encodes queue messages in a fixed format, and rejects other messages", () => {
  const state = { phase: "claiming", ticket: 5 } as const;
  expect([...encodeTurn(state)]).toEqual([13, 2, 5]);
  expect(decodeTurn(Uint8Array.of(13, 2, 5))).toEqual(state);
  for (const bytes of [[], [12, 2, 5], [13, 4, 5], [13, 2], [13, 2, 5, 1]]) {
    expect(isMalformed(decodeTurn(Uint8Array.from(bytes)))).toBe(true);
  }
});
