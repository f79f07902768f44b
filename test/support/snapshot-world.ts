/** Test devices that publish, confirm and load snapshots after a few messages, without delays. */
import { snapshotEngines } from "@skein/shared/read-models/snapshot/engines.ts";
import type { SnapshotPolicy } from "@skein/shared/device/snapshot/policy.ts";
import { MemoryRelayStore } from "../../server/src/store/memory.ts";
import { type DeviceOptions, DeviceWorld } from "./device-world.ts";
import type { SnapshotOptions } from "@skein/shared/simulated/party.ts";

const eager: SnapshotPolicy = {
  worthEntries: 20,
  decideWithinMs: 5_000,
  idleAfterMs: 0,
  publishEntries: 20,
  spreadMs: 0,
  stepEntries: 7,
  witnesses: 2,
  replayEntriesMax: 10_000,
  renewEveryMs: 3_600_000,
  pruneEntries: 20,
  againAfterMs: 3_000,
};

export const never = Number.MAX_SAFE_INTEGER;
/** A policy that loads snapshots but never publishes or confirms them. */
export const passive = { publishEntries: never, witnesses: 0 };

export async function beginWithSnapshots() {
  const world = await DeviceWorld.begin();
  const store = new MemoryRelayStore();
  const relay = world.relay(store);
  const engines = async () => snapshotEngines(world.suite, world.catalog);
  const device = (
    policy: Partial<SnapshotPolicy> = {},
    isOwner = false,
    others: Omit<DeviceOptions, "snapshots"> & Partial<SnapshotOptions> = {},
  ) =>
    world.device({
      ...others,
      snapshots: { engines, ...others, policy: { ...eager, ...policy }, isOwner },
    });
  return { world, store, relay, device, engines };
}

export const numbered = (from: number, to: number): string[] =>
  Array.from({ length: to - from + 1 }, (_, index) => `message ${from + index}`);
