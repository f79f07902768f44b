import { expect, test } from "vitest";
import { relayLimits } from "../limits/limits.ts";
import { Readiness, type ReadinessOptions } from "./readiness.ts";

function stage(options: Partial<ReadinessOptions> = {}) {
  const world = { nowMs: 1_000_000, storeAnswers: true };
  const readiness = new Readiness({
    store: {
      ping: () => (world.storeAnswers ? Promise.resolve() : Promise.reject(new Error("gone"))),
    },
    bus: { health: { state: "up", sinceMs: 0 } },
    clock: { now: () => world.nowMs },
    limits: relayLimits,
    isUnlimited: false,
    isDraining: () => false,
    ...options,
  });
  return { world, readiness };
}

test("a relay whose store has never answered is not ready", async () => {
  const { world, readiness } = stage();
  world.storeAnswers = false;
  expect(await readiness.look()).toEqual({ isReady: false, words: "the store does not answer" });
  world.storeAnswers = true;
  expect(await readiness.look()).toEqual({ isReady: true, words: "ready" });
});

test("a relay stays ready during a store restart, but not during a long outage", async () => {
  const { world, readiness } = stage();
  await readiness.look();
  world.storeAnswers = false;
  world.nowMs += 5_000;
  expect(await readiness.look()).toEqual({
    isReady: true,
    words: "ready\nthe store has not answered for 5 s",
  });
  world.nowMs += relayLimits.storeSilentMs;
  expect((await readiness.look()).isReady).toBe(false);
  world.storeAnswers = true;
  expect(await readiness.look()).toEqual({ isReady: true, words: "ready" });
});

test("a readiness probe does not wait for a slow store, and the next probe uses the result", async () => {
  let answer = (): void => {};
  let asked = 0;
  const ping = (): Promise<void> => {
    asked++;
    return new Promise((resolve) => (answer = resolve));
  };
  const limits = { ...relayLimits, readyWithinMs: 10 };
  const { readiness } = stage({ store: { ping }, limits });
  const verdicts = await Promise.all([readiness.look(), readiness.look()]);
  expect([verdicts.map(({ isReady }) => isReady), asked]).toEqual([[false, false], 1]);
  answer();
  await Promise.resolve();
  const { isReady, words } = await readiness.look();
  expect([isReady, words]).toEqual([true, "ready\nthe store has not answered for 0 s"]);
});

test("a bus outage and disabled limits are reported without affecting readiness", async () => {
  const bus = { health: { state: "down", sinceMs: Date.now() - 90_000 } } as const;
  const { readiness } = stage({ bus, isUnlimited: true });
  const { isReady, words } = await readiness.look();
  expect(isReady).toBe(true);
  expect(words.split("\n")).toEqual([
    "ready",
    expect.stringMatching(/^the bus has been down for 9\d s/),
    "rate limits are off",
  ]);
});

test("a draining relay reports not ready without checking its dependencies", async () => {
  const store = { ping: () => Promise.reject(new Error("asked")) };
  const { readiness } = stage({ store, isDraining: () => true });
  expect(await readiness.look()).toEqual({ isReady: false, words: "draining" });
});

test("a relay names its full disk until the store writes again", async () => {
  let isFull = false;
  const { world, readiness } = stage({
    store: {
      ping: () =>
        isFull ? Promise.reject(new Error("database or disk is full")) : Promise.resolve(),
    },
  });
  await readiness.look();
  isFull = true;
  const words = "the store cannot write, because its disk is full";
  expect(await readiness.look()).toEqual({ isReady: true, words: `ready\n${words}` });
  world.nowMs += relayLimits.storeSilentMs + 1;
  expect(await readiness.look()).toEqual({ isReady: false, words });
  isFull = false;
  expect(await readiness.look()).toEqual({ isReady: true, words: "ready" });
});
