import { expect, test } from "vitest";
import { TokenBucket } from "./token-bucket.ts";

const rate = { perSecond: 10, burst: 20 };

test("allows a burst, and then returns the time to wait", () => {
  const bucket = new TokenBucket(rate, 0);
  expect(bucket.take(20, 0)).toBe(0);
  expect(bucket.take(1, 0)).toBe(100);
  expect(bucket.take(9, 0)).toBe(1_000);
});

test("refills tokens at the configured rate, up to the burst size", () => {
  const bucket = new TokenBucket(rate, 0);
  bucket.take(20, 0);
  expect(bucket.take(5, 500)).toBe(0);
  expect(bucket.take(1, 500)).toBe(100);
  expect(bucket.take(20, 60_000)).toBe(0);
  expect(bucket.take(1, 60_000)).toBe(100);
});

test("after more tokens are taken than the bucket holds, callers wait until the excess has been refilled", () => {
  const bucket = new TokenBucket(rate, 0);
  bucket.take(40, 0);
  expect(bucket.take(0, 1_000)).toBe(1_000);
  expect(bucket.take(0, 2_000)).toBe(0);
  expect(bucket.take(1, 2_000)).toBe(100);
});

test("tryTake consumes no tokens when too few are left", () => {
  const bucket = new TokenBucket(rate, 0);
  expect(bucket.tryTake(15, 0)).toBe(true);
  expect(bucket.tryTake(6, 0)).toBe(false);
  expect(bucket.tryTake(5, 0)).toBe(true);
  expect(bucket.tryTake(1, 99)).toBe(false);
  expect(bucket.tryTake(1, 100)).toBe(true);
});

test("a clock that jumps back neither refills nor freezes the token bucket", () => {
  const bucket = new TokenBucket(rate, 1_000_000);
  bucket.take(20, 1_000_000);
  expect(bucket.take(1, 0)).toBe(100);
  expect(bucket.take(0, 1_000)).toBe(0);
});
