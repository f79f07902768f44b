/**
 * How much of something somebody may have in a minute. A single relay counts in memory; the relays of a
 * fleet count together (`fleet-rates.ts`), so asking takes a promise even where the answer is at hand.
 */
import { createRequire } from "node:module";
import type { RateLimiterAbstract, RateLimiterMemory, RateLimiterRes } from "rate-limiter-flexible";

// Each by itself: the whole package is forty files, a limiter for every database there is.
const require = createRequire(import.meta.url);
const lib = "rate-limiter-flexible/lib";
const Memory = require(`${lib}/RateLimiterMemory.js`) as typeof RateLimiterMemory;
const Refusal = require(`${lib}/RateLimiterRes.js`) as typeof RateLimiterRes;

export interface Rate {
  /** Takes points of `key`; 0 if they were there, else in how many ms some are again. */
  take(key: string, points: number): Promise<number>;
}

/** @param name what is counted: relays of a fleet mean the same by it. */
export type NewRate = (name: string, perMinute: number) => Rate;

export const memoryRate: NewRate = (_name, perMinute) => {
  const limiter = new Memory({ points: perMinute, duration: 60 });
  return { take: (key, points) => waitOf(limiter, key, points) };
};

export async function waitOf(
  limiter: RateLimiterAbstract,
  key: string,
  points: number,
): Promise<number> {
  try {
    await limiter.consume(key, points);
    return 0;
  } catch (refusal) {
    if (refusal instanceof Refusal) return Math.max(1, refusal.msBeforeNext);
    throw refusal;
  }
}
