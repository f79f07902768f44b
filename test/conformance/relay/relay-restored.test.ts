/**
 * A running relay's database is restored from an older backup. Devices upload the lost entries
 * again as soon as one of them writes or requests those entries.
 */
import { expect, it } from "vitest";
import { MemoryRelayStore } from "../../../server/src/store/memory.ts";
import type { RelayStore } from "../../../server/src/store/store.ts";
import { DeviceWorld } from "../../support/device-world.ts";

/** A store and its backup, which receives every write until the backup is taken. */
function withBackup() {
  const backup = new MemoryRelayStore();
  let now: MemoryRelayStore = new MemoryRelayStore();
  let isMade = false;
  const store = new Proxy(now, {
    get(_target, name: keyof RelayStore) {
      return (...words: unknown[]): unknown => {
        const ask = (of: RelayStore): unknown => Reflect.apply(of[name], of, words);
        if (!isMade) ask(backup);
        return ask(now);
      };
    },
  });
  return { store, make: () => (isMade = true), restore: () => (now = backup) };
}

it("a restored relay recovers lost entries when a device next writes", async () => {
  const world = await DeviceWorld.begin();
  const { store, make, restore } = withBackup();
  const relay = world.relay(store);
  const [ana, ben] = [await world.device(), await world.device()];
  for (const device of [ana, ben]) await device.connect(relay);
  await ana.post("before");
  await world.settle(2_000);
  make();
  await ana.post("lost");
  await world.settle(2_000);
  restore();
  await ana.post("after");
  await world.settle(2_000);
  const newcomer = await world.device();
  for (const device of [ana, ben]) device.cut();
  await newcomer.connect(relay);
  await world.settle(2_000);
  expect(await newcomer.texts()).toEqual(["before", "lost", "after"]);
  expect(world.bugs).toEqual([]);
});

it("a restored relay recovers lost entries when a device requests them, without any write", async () => {
  const world = await DeviceWorld.begin();
  const { store, make, restore } = withBackup();
  const relay = world.relay(store);
  const ana = await world.device();
  await ana.connect(relay);
  await ana.post("before");
  await world.settle(2_000);
  make();
  await ana.post("lost");
  await world.settle(2_000);
  restore();
  const newcomer = await world.device();
  await newcomer.connect(relay);
  for (let second = 0; second < 5; second++) await world.settle(1_000);
  expect(await newcomer.texts()).toEqual(["before", "lost"]);
  expect(world.bugs).toEqual([]);
});
