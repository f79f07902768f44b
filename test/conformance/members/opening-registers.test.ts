/** A large space opens from bundles of its registers, which never outlast a change to those. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { deleteSpaceRows } from "@skein/client/engine/core/space-records.ts";
import { maintainOutline } from "@skein/client/engine/spaces/leader-outline.ts";
import { beginningWith } from "@skein/shared/device/key.ts";
import { KvFailure } from "@skein/shared/device/kv.ts";
import { bundlesOf, readBundles } from "@skein/shared/device/register-bundles.ts";
import { deviceStores, stores } from "@skein/shared/device/stores.ts";
import {
  another,
  arrive,
  eventually,
  inviteFrom,
  joined,
  type Talker,
  talking,
  untilMembers,
} from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";
import { deviceOf, revoke } from "../../support/revoking.ts";
import { alsoOn } from "../../support/second-device.ts";

let world: AppWorld;
let ana: Talker;
let ben: Talker;
beforeEach(async () => {
  world = new AppWorld();
  world.relay();
  [ana, ben] = await talking(world, "Ana", "Ben");
  await ana.channel.post("Hello");
  await untilIdle(ana.browser, ben.browser);
  maintainOutline(ben.space.core, 2).close();
  // This stores the bundles.
  ben = await reload();
});
afterEach(async () => {
  vi.restoreAllMocks();
  await world.end();
});

/** Opens Ben's next page from the outline, and resolves as soon as it has its members. */
async function reload(prepare?: (page: Talker) => void): Promise<Talker> {
  await untilIdle(ben.browser);
  ben.tab.close();
  const { promise: shown, resolve: paint } = Promise.withResolvers<void>();
  const page = await another(ben, { first: { space: ben.space.tag, isChannel: true, shown } });
  expect(page.space.core.preview?.outline).toBeDefined();
  prepare?.(page);
  paint();
  await page.space.core.ready;
  return page;
}

const namesAt = ({ space }: Talker): string[] => space.members.get().map(({ name }) => name);

async function admitReader() {
  const rita = await arrive(world, "Rita");
  const space = await joined(rita.tab, await inviteFrom(ana.space, "reader"));
  await untilMembers(ben.space, 3);
  await untilIdle(ana.browser, ben.browser, rita.browser);
  return { ...rita, space };
}

async function replaceBundle(topic: string, value: unknown): Promise<void> {
  const { device, tag, keyring } = ben.space.core;
  const key = [bundlesOf(tag), await keyring.registerName(topic)];
  await device.kv.write([stores.registers], "strict", async (tx) =>
    tx.put(stores.registers, key, value),
  );
}

it("opening reads other members' receipts only after the members are loaded", async () => {
  const isWhole: boolean[] = [];
  const { space } = await reload(({ space: { core } }) => {
    const { store } = core.device;
    const registers = store.registers.bind(store);
    vi.spyOn(store, "registers").mockImplementation((tag, of) => {
      if (tag === core.tag) isWhole.push(of === undefined);
      return registers(tag, of);
    });
  });
  expect(isWhole).toEqual([false]);
  const { board } = space.core;
  await expect.poll(() => board.clock(ana.space.core.replica).size, eventually).toBeGreaterThan(0);
});

it("reading stored bundles writes nothing, even after new receipts", async () => {
  const { device, tag, keyring } = ben.space.core;
  const name = await keyring.registerName("profile");
  await untilIdle(ana.browser, ben.browser);
  await readBundles(device.kv, tag, [name]);
  await ben.channel.post("Hi");
  await untilIdle(ana.browser, ben.browser);
  const stored = (await device.store.registers(tag)).filter((each) => each.name === name);
  const write = vi.spyOn(device.kv, "write");
  expect(await readBundles(device.kv, tag, [name])).toEqual(stored);
  expect([stored.length, write.mock.calls.length]).toEqual([2, 0]);
});

it("the first membership that a page publishes includes the read-only members", async () => {
  await admitReader();
  const sizes: number[] = [];
  await reload(({ space: { core } }) => {
    core.membership.subscribe(() => sizes.push(core.membership.get().members.size));
  });
  expect(sizes).toEqual([3]);
});

it("a page opens with the name that another tab has stored since the last opening", async () => {
  await ana.tab.app.rename("Anna");
  await expect.poll(() => namesAt(ben), eventually).toEqual(["Anna", "Ben"]);
  expect(namesAt(await reload())).toEqual(["Anna", "Ben"]);
});

it("a page opens without a read-only member who has left since the last opening", async () => {
  const rita = await admitReader();
  ben = await reload();
  expect(namesAt(ben)).toEqual(["Ana", "Ben", "Rita"]);
  await rita.tab.app.leave(rita.space.tag);
  await untilMembers(ben.space, 2);
  expect(namesAt(await reload())).toEqual(["Ana", "Ben"]);
});

it("a page opens with a revocation that only a read-only member's register has", async () => {
  const rita = await admitReader();
  const phone = await alsoOn(world, rita);
  ben = await reload();
  ana.tab.close();
  await revoke(rita.tab, phone);
  const revokedAt = ({ space }: Talker) => space.core.membership.get().revoked;
  const revoked = [{ device: deviceOf(phone), isLogged: false }];
  await expect.poll(() => revokedAt(ben), eventually).toMatchObject(revoked);
  expect(revokedAt(await reload())).toMatchObject(revoked);
});

it("a page opens without a member who was removed since the last opening", async () => {
  const rita = await admitReader();
  ben = await reload();
  expect(namesAt(ben)).toEqual(["Ana", "Ben", "Rita"]);
  await ana.space.removeMember(rita.space.core.me);
  await untilMembers(ben.space, 2);
  expect(namesAt(await reload())).toEqual(["Ana", "Ben"]);
});

it("a page takes the evaluated membership from its cache, until an entry changes it", async () => {
  const { device, tag } = ben.space.core;
  const fresh = ben.space.core.membership.get();
  await untilIdle(ben.browser);
  // Only a page that uses the cache can know this name.
  await device.kv.write([stores.receipts], "strict", async (tx) => {
    const row = new Map((await tx.get(stores.receipts, [tag, "opened 1"])) as Map<string, object>);
    const [key, stored] = [...row].find(([name]) => name.startsWith("membership"))!;
    const { membership } = stored as { membership: object };
    expect(membership).toEqual(fresh);
    row.set(key, { ...stored, membership: { ...membership, spaceName: "Cached" } });
    tx.put(stores.receipts, [tag, "opened 1"], row);
  });
  ben = await reload();
  expect(ben.space.core.membership.get()).toEqual({ ...fresh, spaceName: "Cached" });

  await ana.space.core.appendMembership({ kind: "name", spaceName: "Orchard" });
  await untilIdle(ana.browser, ben.browser);
  expect(ben.space.core.membership.get().spaceName).toBe("Orchard");
  ben = await reload();
  expect(ben.space.core.membership.get()).toEqual(ana.space.core.membership.get());
});

it("rebuilds a bundle that is not a list", async () => {
  await admitReader();
  await replaceBundle("introduction", 7);
  expect(namesAt(await reload())).toEqual(["Ana", "Ben", "Rita"]);
});

it("reads the registers that a corrupted bundle lacks once the members are shown", async () => {
  await admitReader();
  await replaceBundle("introduction", []);
  const page = await reload();
  expect(namesAt(page)).toEqual(["Ana", "Ben"]);
  await expect.poll(() => namesAt(page), eventually).toEqual(["Ana", "Ben", "Rita"]);
});

it("opens with all members if a bundle cannot be stored", async () => {
  await admitReader();
  const errors: unknown[] = [];
  const page = await reload(({ space: { core } }) => {
    core.onTrouble.on((error) => errors.push(error));
    vi.spyOn(core.device.kv, "write").mockRejectedValueOnce(new KvFailure("quota", "full"));
  });
  expect(namesAt(page)).toEqual(["Ana", "Ben", "Rita"]);
  expect(errors.filter(Boolean)).toEqual([]);
});

it("deleting a space deletes its bundles, and they are not stored again", async () => {
  const { device, tag, keyring } = ben.space.core;
  const { kv } = device;
  const name = await keyring.registerName("profile");
  await untilIdle(ana.browser, ben.browser);
  await ben.tab.app.setOffline(true);
  const count = async (): Promise<number> =>
    (
      await kv.read([stores.registers], (tx) =>
        tx.range(stores.registers, beginningWith(bundlesOf(tag))),
      )
    ).length;
  expect(await count()).toBeGreaterThan(0);
  await kv.write(deviceStores, "strict", async (tx) => deleteSpaceRows(tx, tag));
  await readBundles(kv, tag, [name]);
  expect(await count()).toBe(0);
});
