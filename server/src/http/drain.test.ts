import { expect, test } from "vitest";
import { drain } from "./drain.ts";
import { relayLimits } from "../limits/limits.ts";

/** Fake sockets and clock. Records when each socket was closed, and with which retry delay. */
function stage(size: number) {
  const told: { atMs: number; retryAfterMs: number }[] = [];
  let nowMs = 0;
  const sockets = {
    size,
    sendAway(count: number, retryAfterMs: () => number) {
      const leaving = Math.min(count, sockets.size);
      for (let each = 0; each < leaving; each++) {
        told.push({ atMs: nowMs, retryAfterMs: retryAfterMs() });
      }
      sockets.size -= leaving;
    },
  };
  let dice = 0;
  return {
    told,
    sockets,
    random: { bytes: () => new Uint8Array(), fraction: () => (dice = (dice + 0.37) % 1) },
    limits: relayLimits,
    wait: async (ms: number) => void (nowMs += ms),
  };
}

test("a single relay shuts down all connections at once, with different reconnect delays", async () => {
  const { told, ...options } = stage(100);
  await drain({ ...options, noticeMs: 0 });
  expect(told.map(({ atMs }) => atMs)).toEqual(Array.from({ length: 100 }, () => 0));
  const waits = told.map(({ retryAfterMs }) => retryAfterMs);
  expect(Math.min(...waits)).toBeGreaterThanOrEqual(500);
  expect(Math.max(...waits)).toBeLessThanOrEqual(500 + relayLimits.drainSpreadMs);
  expect(new Set(waits).size).toBeGreaterThan(50);
});

test("a clustered relay that shuts down waits for the configured delay, then closes connections in small batches", async () => {
  const { told, ...options } = stage(1_000);
  await drain({ ...options, noticeMs: 5_000 });
  expect(told).toHaveLength(1_000);
  expect(told.every(({ retryAfterMs }) => retryAfterMs === 0)).toBe(true);
  const byStep = new Map<number, number>();
  for (const { atMs } of told) byStep.set(atMs, (byStep.get(atMs) ?? 0) + 1);
  expect(Math.min(...byStep.keys())).toBe(5_000);
  expect(Math.max(...byStep.keys())).toBeLessThanOrEqual(5_000 + relayLimits.drainSpreadMs);
  // Evenly spread: 1,000 clients in four seconds are 13 every 50 ms.
  expect(Math.max(...byStep.values())).toBeLessThanOrEqual(13);
});

test("a relay without clients waits only for the configured delay when it shuts down", async () => {
  const { told, ...options } = stage(0);
  let waitedMs = 0;
  await drain({ ...options, noticeMs: 5_000, wait: async (ms) => void (waitedMs += ms) });
  expect([told, waitedMs]).toEqual([[], 5_000]);
});
