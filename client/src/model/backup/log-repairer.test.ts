import { afterEach, expect, it, vi } from "vitest";
import { replicaId, spaceTag } from "@skein/shared/id/id.ts";
import { DamagedEntries } from "@skein/shared/log/damage.ts";
import { MemoryLogStore } from "@skein/shared/log/memory-store.ts";
import { TestLog } from "@skein/shared/log/test-log.contract.ts";
import { isIntactOrRepaired } from "./log-repairer.ts";

afterEach(() => vi.useRealTimers());

it("repairs a damaged log entry even when earlier damaged entries cannot be repaired", async () => {
  vi.useFakeTimers();
  const space = spaceTag(new Uint8Array(16).fill(1));
  const log = new TestLog(replicaId(new Uint8Array(16).fill(2)));
  const store = new MemoryLogStore();
  for (let seq = 1; seq <= 6; seq++) await store.append(space, [log.batch(1)]);
  const spoilt = new Set([2, 3, 5]);
  const read = store.read.bind(store);
  store.read = async (tag, replica, seq) => {
    if (spoilt.has(seq)) throw new DamagedEntries(tag, replica, seq, seq, "spoilt");
    return read(tag, replica, seq, 1);
  };
  const asked = new Set<number>();
  const isWhole = isIntactOrRepaired(store, space, {
    isAlone: () => true,
    mend(_space, _log, seq) {
      asked.add(seq);
      if (seq === 5) spoilt.delete(seq);
    },
  });
  await vi.runAllTimersAsync();
  expect([await isWhole, [...asked], [...spoilt]]).toEqual([false, [2, 5], [2, 3]]);
});
