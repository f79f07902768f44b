/** Backups of a device whose logs have undetected corruption. */
import { afterEach, beforeEach, expect, it } from "vitest";
import type { Segment } from "@skein/shared/device/log-segments.ts";
import { beginningWith } from "@skein/shared/device/key.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import {
  another,
  eventually,
  spaceOf,
  talking,
  type Talker,
  textsIn,
  untilAlone,
  untilKept,
} from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";

let world: AppWorld;
let ana: Talker;
let ben: Talker;
beforeEach(async () => {
  world = new AppWorld();
  world.relay();
  [ana, ben] = await talking(world, "Ana", "Ben");
  await ben.channel.post("Plums?");
  await untilKept(ana.space, ben.space);
  await ana.space.core.untilSent(ana.space.core.head.get());
});
afterEach(() => world.end());

const cheap = { passphrase: "four cups of tea", cost: { memoryKib: 64, passes: 1, lanes: 1 } };

function spoil(log: ReplicaId): Promise<void> {
  const { device, tag } = ana.space.core;
  return device.kv.write([stores.segments], "strict", async (tx) => {
    for (const { key, value } of await tx.range(stores.segments, beginningWith(tag, log))) {
      const segment = value as Segment;
      tx.put(stores.segments, key, { ...segment, bytes: segment.bytes.toReversed() });
    }
  });
}

async function goOffline(): Promise<void> {
  await ana.tab.app.setOffline(true);
  await untilAlone(ana);
}

async function restored(file: Blob) {
  const browser = world.browser("a new one");
  browser.online.set(false);
  const tab = await browser.tab();
  await tab.app.backups.restore(file, cheap);
  return spaceOf(tab, ana.space.tag);
}

it("a backup recovers corrupted entries from the relay, even in a follower tab", async () => {
  const other = await another(ana);
  const { log } = ben.space.core;
  await spoil(log);
  const { file, damaged } = await other.tab.app.backups.backUp(cheap);
  expect(damaged).toEqual([]);
  const { device, tag } = (await restored(file)).core;
  const run = await device.store.read(tag, log, 1, 1_000_000);
  expect(run?.entries).toHaveLength(ben.space.core.head.get());
});

it("a backup succeeds with unrecoverable entries, and reports what is incomplete", async () => {
  await goOffline();
  await spoil(ben.space.core.log);
  const { file, damaged } = await ana.tab.app.backups.backUp(cheap);
  expect(damaged).toEqual([{ kind: "shared", name: "Garden" }]);
  const channel = await (await restored(file)).chat.open(ana.channel.id);
  expect(textsIn(channel)).toEqual(["Plums?"]);

  await ana.tab.app.setOffline(false);
  await expect.poll(() => ana.space.sync.get().equal, eventually).toBe(true);
  expect((await ana.tab.app.backups.backUp(cheap)).damaged).toEqual([]);
});
