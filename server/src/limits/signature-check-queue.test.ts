import { afterEach, expect, test, vi } from "vitest";
import { SignatureCheckQueue } from "./signature-check-queue.ts";
import { relayLimits } from "./limits.ts";

const limits = {
  ...relayLimits,
  checksPerSecond: 10,
  checksBurst: 2,
  checkWaitMsMax: 1_000,
  checkSliceMs: 20,
};

afterEach(() => void vi.useRealTimers());

/** Also records the numbers of the checks that have run. */
function begin() {
  vi.useFakeTimers({ now: 0 });
  const turns = new SignatureCheckQueue({ now: () => Date.now() }, limits);
  const come: number[] = [];
  const ask = (number: number): "now" | "later" => {
    const turn = turns.next();
    void turn?.then(() => come.push(number));
    return turn === undefined ? "now" : "later";
  };
  return { turns, come, ask };
}

test("checks each signature immediately under light load", () => {
  const { ask } = begin();
  for (let number = 0; number < 10; number++) {
    expect(ask(number)).toBe("now");
    vi.advanceTimersByTime(100);
  }
});

test("checks signatures in order at the allowed rate under heavy load", async () => {
  const { come, ask } = begin();
  expect([0, 1, 2, 3, 4].map(ask)).toEqual(["now", "now", "later", "later", "later"]);
  await vi.advanceTimersByTimeAsync(90);
  expect(come).toEqual([]);
  await vi.advanceTimersByTimeAsync(110);
  expect(come).toEqual([2, 3]);
  // A new check does not overtake queued ones.
  expect(ask(5)).toBe("later");
  await vi.advanceTimersByTimeAsync(200);
  expect(come).toEqual([2, 3, 4, 5]);
  expect(vi.getTimerCount()).toBe(0);
});

test("delays no signature check by more than a second, however long the queue", async () => {
  const { come, ask } = begin();
  for (let number = 0; number < 100; number++) ask(number);
  await vi.advanceTimersByTimeAsync(limits.checkWaitMsMax + limits.checkSliceMs);
  expect(come).toHaveLength(98);
});

test("runs all queued signature checks on shutdown", async () => {
  const { turns, come, ask } = begin();
  for (let number = 0; number < 5; number++) ask(number);
  turns.close();
  await vi.advanceTimersByTimeAsync(0);
  expect(come).toEqual([2, 3, 4]);
  expect(ask(5)).toBe("now");
  expect(vi.getTimerCount()).toBe(0);
});
