import type { ReplicaId } from "@skein/shared/id/id.ts";
import type { LogHead } from "@skein/shared/log/store.ts";
import { expect, test } from "vitest";
import { ForkWatch } from "./leader-forks.ts";

const [ana, branch] = ["a1", "b1"] as ReplicaId[];
if (ana === undefined || branch === undefined) throw new Error("two ids");
const bytes = new Uint8Array(32);
const log: LogHead = { replica: ana, publicKey: bytes, from: 1, to: 4, hash: bytes };
const left = { signer: ana, seq: 3, hash: bytes, base: bytes };

const branches = [log, { ...log, replica: branch, branch: left }];
const forked = () => true;
const healed = () => false;

test("conflicting versions of a log are reported at once if resolved, and after two minutes if not", () => {
  const watch = new ForkWatch();
  watch.saw(ana, 1_000);
  expect(watch.facts([log], forked, 1_000)).toEqual([]);
  expect(watch.wakeAtMs(1_000)).toBe(121_000);
  expect(watch.facts([log], forked, 121_000)).toEqual([{ replica: ana, healed: false }]);
  expect(watch.wakeAtMs(121_000)).toBe(Number.POSITIVE_INFINITY);
  watch.saw(ana, 500_000);
  expect(watch.facts([log], forked, 500_000)).toHaveLength(1);
  expect(watch.facts(branches, healed, 501_000)).toEqual([{ replica: ana, healed: true }]);
});

test("losing the connection does not postpone the warning about conflicting versions of a log", () => {
  const watch = new ForkWatch();
  watch.saw(ana, 1_000);
  expect(watch.facts([log], healed, 60_000)).toEqual([]);
  expect(watch.facts([log], forked, 121_000)).toEqual([{ replica: ana, healed: false }]);
});

test("when a log splits into conflicting versions again after a repair, the warning waits the full two minutes again", () => {
  const watch = new ForkWatch();
  watch.saw(ana, 1_000);
  expect(watch.facts(branches, healed, 2_000)).toEqual([{ replica: ana, healed: true }]);
  expect(watch.wakeAtMs(2_000)).toBe(Number.POSITIVE_INFINITY);
  watch.saw(ana, 500_000);
  expect(watch.facts(branches, forked, 500_000)).toEqual([]);
  expect(watch.wakeAtMs(500_000)).toBe(620_000);
  expect(watch.facts(branches, forked, 620_000)).toEqual([{ replica: ana, healed: false }]);
});

test("a log's second split into conflicting versions is reported as unresolved, even though the first was resolved", () => {
  const watch = new ForkWatch();
  watch.saw(ana, 1_000);
  expect(watch.facts(branches, forked, 2_000)).toEqual([]);
  expect(watch.facts(branches, forked, 200_000)).toEqual([{ replica: ana, healed: false }]);
});

test("gives no warning about conflicting versions of a log if the conflict was never confirmed or was resolved before startup", () => {
  const watch = new ForkWatch();
  watch.saw(ana, 1_000);
  expect(watch.facts([log], healed, 9_000_000)).toEqual([]);
  expect(new ForkWatch().facts(branches, healed, 9_000_000)).toEqual([]);
});
