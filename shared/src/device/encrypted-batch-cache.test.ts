import { describe, expect, it } from "vitest";
import { TestLog } from "../log/test-log.contract.ts";
import { ana, ben } from "./ready-entries.contract.ts";
import { EncryptedBatchCache } from "./encrypted-batch-cache.ts";

describe("cached batches awaiting decryption", () => {
  it("are returned once each, in log order", () => {
    const waiting = new EncryptedBatchCache(100_000);
    const log = new TestLog(ana);
    const [first, second] = [log.batch(3), log.batch(2)];
    waiting.add(first);
    waiting.add(second);
    expect(waiting.take(ana, 1)).toBe(first);
    expect(waiting.take(ana, 1)).toBeUndefined();
    expect(waiting.take(ana, 4)).toBe(second);
    expect(waiting.bytes).toBe(0);
  });

  it("are evicted when a read skips past their first entry", () => {
    const waiting = new EncryptedBatchCache(100_000);
    const log = new TestLog(ana);
    log.batch(5);
    const [later, latest] = [log.batch(2), log.batch(4)];
    waiting.add(later);
    waiting.add(latest);
    expect(waiting.take(ana, 1)).toBeUndefined();
    expect(waiting.take(ben, 6)).toBeUndefined();
    expect(waiting.take(ana, 9)).toBeUndefined();
    expect(waiting.bytes).toBe(0);
  });

  it("stay within the cache's size limit", () => {
    const waiting = new EncryptedBatchCache(1_000);
    const log = new TestLog(ana);
    const [first, second] = [log.batch(3), log.batch(3)];
    waiting.add(first);
    waiting.add(second);
    expect(waiting.bytes).toBeLessThanOrEqual(1_000);
    expect(waiting.take(ana, 1)).toBe(first);
    expect(waiting.take(ana, 4)).toBeUndefined();
    waiting.add(second);
    expect(waiting.take(ana, 4)).toBe(second);
  });
});
