import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import { documentId, type ReplicaId, replicaId } from "@skein/shared/id/id.ts";
import { Arrivals } from "./arrivals.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const [ana, ben] = [1, 2].map((byte) => replicaId(new Uint8Array(16).fill(byte))) as [
  ReplicaId,
  ReplicaId,
];
const entry = (replica: ReplicaId, seq: number, said = 0): ReadyEntry => ({
  ...{ replica, seq, hash: new Uint8Array(32).fill(said), lamport: seq, deps: [], operations: [] },
  ...{ document: documentId(new Uint8Array(8)), nonces: new Map(), openedAt: 1, appliedAtMs: 0 },
});

/** Which of the promises have resolved so far. */
async function over(...promises: readonly (Promise<void> | undefined)[]) {
  const done = promises.map(() => false);
  promises.forEach((promise, at) => void promise?.then(() => (done[at] = true)));
  await vi.advanceTimersByTimeAsync(0);
  return done;
}

it("a read receipt waits until that incoming message is saved, and a new post waits until all incoming messages are saved", async () => {
  const arrivals = new Arrivals(() => {});
  expect(arrivals.untilSeen()).toBeUndefined();
  arrivals.came(entry(ana, 5));
  arrivals.came(entry(ben, 7));
  const waiting = [
    arrivals.untilKept({ replica: ana, seq: 5 }),
    arrivals.untilKept({ replica: ben, seq: 7 }),
    arrivals.untilSeen(),
  ];
  expect(arrivals.untilKept({ replica: ana, seq: 4 })).toBeUndefined();
  expect(await over(...waiting)).toEqual([false, false, false]);
  arrivals.kept(new Map([[ana, 5]]), [entry(ana, 5)]);
  expect(await over(...waiting)).toEqual([true, false, false]);
  arrivals.kept(
    new Map([
      [ana, 5],
      [ben, 8],
    ]),
    [entry(ben, 7), entry(ben, 8)],
  );
  expect(await over(...waiting)).toEqual([true, true, true]);
});

it("a new post waits at most a second for incoming messages to be saved, but a read receipt keeps waiting", async () => {
  let late = 0;
  const arrivals = new Arrivals(() => late++);
  arrivals.came(entry(ana, 5));
  const waiting = [arrivals.untilSeen(), arrivals.untilKept({ replica: ana, seq: 5 })];
  await vi.advanceTimersByTimeAsync(999);
  // More messages keep arriving.
  arrivals.came(entry(ben, 7));
  expect(await over(...waiting)).toEqual([false, false]);
  await vi.advanceTimersByTimeAsync(1);
  expect(await over(...waiting)).toEqual([true, false]);
  expect([late, arrivals.lamport]).toEqual([1, 7]);
  const last = arrivals.untilSeen();
  expect(await over(last)).toEqual([false]);
  // The tab may be about to close.
  arrivals.hurry();
  expect(await over(last)).toEqual([true]);
  expect(arrivals.untilSeen()).toBeUndefined();
});

it("an incoming change that is displayed before it is saved is withdrawn if it is dropped or a conflicting one is saved", () => {
  const arrivals = new Arrivals(() => {});
  const [shown, other] = [entry(ana, 5, 1), entry(ana, 5, 2)];
  arrivals.came(shown);
  expect(arrivals.kept(new Map([[ana, 5]]), [other])).toEqual([shown]);
  for (const each of [entry(ana, 6), entry(ben, 8)]) arrivals.came(each);
  expect(arrivals.drop(({ replica }) => replica === ana)).toEqual([entry(ana, 6)]);
  expect(arrivals.untilKept({ replica: ana, seq: 6 })).toBeUndefined();
  expect(arrivals.untilKept({ replica: ben, seq: 8 })).toBeDefined();
});
