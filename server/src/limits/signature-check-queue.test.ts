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

/** With whoever had their turn, by number. */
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

test("where few heads come, each is checked at once", () => {
  const { ask } = begin();
  for (let number = 0; number < 10; number++) {
    expect(ask(number)).toBe("now");
    vi.advanceTimersByTime(100);
  }
});

test("where many come, they have their turns in order, as fast as is allowed", async () => {
  const { come, ask } = begin();
  expect([0, 1, 2, 3, 4].map(ask)).toEqual(["now", "now", "later", "later", "later"]);
  await vi.advanceTimersByTimeAsync(90);
  expect(come).toEqual([]);
  await vi.advanceTimersByTimeAsync(110);
  expect(come).toEqual([2, 3]);
  // Nobody passes who waits.
  expect(ask(5)).toBe("later");
  await vi.advanceTimersByTimeAsync(200);
  expect(come).toEqual([2, 3, 4, 5]);
  expect(vi.getTimerCount()).toBe(0);
});

test("nobody waits longer than a second, however many there are", async () => {
  const { come, ask } = begin();
  for (let number = 0; number < 100; number++) ask(number);
  await vi.advanceTimersByTimeAsync(limits.checkWaitMsMax + limits.checkSliceMs);
  expect(come).toHaveLength(98);
});

test("who leaves lets all have their turn", async () => {
  const { turns, come, ask } = begin();
  for (let number = 0; number < 5; number++) ask(number);
  turns.close();
  await vi.advanceTimersByTimeAsync(0);
  expect(come).toEqual([2, 3, 4]);
  expect(ask(5)).toBe("now");
  expect(vi.getTimerCount()).toBe(0);
});
