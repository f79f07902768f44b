import { expect, test } from "vitest";
import { clusterRates, type ScriptRunner } from "./cluster-rates.ts";
import type { Rate } from "./rate.ts";

/** Counts as Redis does under the limiter's script. */
class CountingRedis implements ScriptRunner {
  isReady = true;
  isSilent = false;
  asked = 0;
  readonly #counts = new Map<string, number>();

  eval(_script: string, { keys, arguments: [points] }: { keys: string[]; arguments: string[] }) {
    this.asked++;
    if (this.isSilent) return new Promise<never>(() => {});
    const key = keys.join(" ");
    const count = (this.#counts.get(key) ?? 0) + Number(points);
    this.#counts.set(key, count);
    return Promise.resolve([count, 42_000]);
  }
}

const relayOn = (redis: ScriptRunner, perMinute: number, now = () => 0) =>
  clusterRates(redis, now)("upgrades", perMinute);

/** Takes single points from each relay in turn until all refuse, and counts those granted. */
async function takeAll(...rates: readonly Rate[]): Promise<number> {
  let taken = 0;
  for (;;) {
    const waits = [];
    for (const rate of rates) waits.push(await rate.take("somebody", 1));
    const got = waits.filter((waitMs) => waitMs === 0).length;
    if (got === 0) return taken;
    taken += got;
  }
}

test("three relays that share a rate limit of 1,000 through Redis admit between 1,000 and 1,060 in total", async () => {
  const redis = new CountingRedis();
  const taken = await takeAll(...[1, 2, 3].map(() => relayOn(redis, 1_000)));
  expect(taken).toBeGreaterThanOrEqual(1_000);
  expect(taken).toBeLessThanOrEqual(1_000 + 3 * 20);
});

test("a client far below the shared rate limit causes no Redis call, and a busy one causes about one per 20 requests", async () => {
  const redis = new CountingRedis();
  const rate = relayOn(redis, 1_000);
  for (let each = 0; each < 200; each++) await rate.take(`person ${each}`, 20);
  expect(redis.asked).toBe(0);
  for (let each = 0; each < 980; each++) expect(await rate.take("busy", 1)).toBe(0);
  expect(redis.asked).toBe(48);
});

test("concurrent requests share one Redis call", async () => {
  const redis = new CountingRedis();
  const rate = relayOn(redis, 1_000);
  const waits = await Promise.all(Array.from({ length: 30 }, () => rate.take("busy", 1)));
  expect([new Set(waits), redis.asked]).toEqual([new Set([0]), 1]);
});

test("a client over the limit gets a retry delay, and is admitted after it", async () => {
  let nowMs = 0;
  const redis = new CountingRedis();
  const rate = relayOn(redis, 100, () => nowMs);
  expect(await rate.take("somebody", 103)).toBe(42_000);
  nowMs = 60_000;
  expect(await rate.take("somebody", 2)).toBe(0);
});

test("further requests from a client over the limit make no Redis calls", async () => {
  const redis = new CountingRedis();
  const rate = relayOn(redis, 100);
  await takeAll(rate);
  const { asked } = redis;
  for (let each = 0; each < 50; each++) expect(await rate.take("somebody", 1)).toBe(42_000);
  expect(redis.asked).toBe(asked);
});

test("each relay limits rates locally while Redis is down or unresponsive", async () => {
  const gone = new CountingRedis();
  gone.isReady = false;
  const alone = await takeAll(relayOn(gone, 100), relayOn(gone, 100));
  expect(gone.asked).toBe(0);
  expect(alone).toBeGreaterThanOrEqual(200);
  expect(alone).toBeLessThanOrEqual(204);

  const silent = new CountingRedis();
  silent.isSilent = true;
  const rate = relayOn(silent, 4);
  expect(await rate.take("somebody", 4)).toBe(0);
  expect(await rate.take("somebody", 4)).toBeGreaterThan(0);
});
