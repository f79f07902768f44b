import { expect, test } from "vitest";
import { idBytes, spaceTag } from "@skein/shared/id/id.ts";
import { MemoryBusHub } from "../bus/memory.ts";
import { ClusterBalancer, stepsPerRound } from "./cluster-balancer.ts";
import { relayLimits as limits } from "../limits/limits.ts";
import { systemEnv } from "../base/system-env.ts";

/** Relays on one bus, with a manual clock. */
function stage() {
  const hub = new MemoryBusHub();
  let nowMs = 0;
  const env = { ...systemEnv, clock: { now: () => nowMs } };
  const relay = (connections: number) => {
    const sentAway: number[] = [];
    const sockets = {
      stayingCount: connections,
      sendAway(count: number, retryAfterMs: () => number) {
        expect(retryAfterMs()).toBe(0);
        sentAway.push(count);
        sockets.stayingCount -= count;
      },
    };
    return {
      sockets,
      sentAway,
      cluster: new ClusterBalancer({ bus: hub.connect(), sockets, env, limits }),
    };
  };
  /** Runs one round, in which each relay receives the others' reports. */
  const pass = async (...relays: readonly ReturnType<typeof relay>[]) => {
    for (let step = 0; step < stepsPerRound; step++) {
      for (const { cluster } of relays) cluster.step();
      await new Promise((resolve) => setImmediate(resolve));
    }
    nowMs += limits.clusterRoundMs;
  };
  return { hub, relay, pass };
}

test("relays track each other until one leaves or stops reporting", async () => {
  const { relay, pass } = stage();
  const [a, b, c] = [relay(10), relay(10), relay(10)];
  await pass(a, b, c);
  expect([a, b, c].map(({ cluster }) => cluster.size)).toEqual([3, 3, 3]);
  b.cluster.leave();
  b.cluster.leave();
  await pass(a, b, c);
  expect([a, c].map(({ cluster }) => cluster.size)).toEqual([2, 2]);
  for (let round = 0; round < 3; round++) await pass(a);
  expect(a.cluster.size).toBe(2);
  await pass(a);
  expect(a.cluster.size).toBe(1);
});

test("the busiest relay disconnects a few clients in each rebalancing step", async () => {
  const { relay, pass } = stage();
  const [full, free] = [relay(2_000), relay(0)];
  await pass(full, free);
  await pass(full, free);
  await pass(full, free);
  expect(full.sentAway).toEqual([4, 4, 4, 4, 4, 8, 8, 8, 8, 8]);
  expect(free.sentAway).toEqual([]);
  // The clients of a relay that shuts down move without rebalancing.
  full.cluster.leave();
  await pass(full, free);
  expect(full.sentAway).toHaveLength(10);
});

test("a malformed load report is ignored", async () => {
  const { hub, relay, pass } = stage();
  const one = relay(10);
  const speaker = hub.connect();
  for (const bytes of [[], [2, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1], [1, 1, 1]]) {
    speaker.publish(spaceTag(new Uint8Array(idBytes.space)), Uint8Array.from(bytes));
  }
  await pass(one);
  expect(one.cluster.size).toBe(1);
});
