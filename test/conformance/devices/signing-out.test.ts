/**
 * A user signs out one device from another. The device erases everything, and the user loses
 * nothing.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { deviceStores } from "@skein/shared/device/stores.ts";
import type { DeviceId } from "@skein/shared/id/id.ts";
import {
  another,
  arrive,
  eventually,
  openGeneral,
  spaceOf,
  talking,
  textsIn,
} from "../../support/app-people.ts";
import { AppWorld, type Browser, type Tab } from "../../support/app-world.ts";
import { untilAt } from "../../support/hosting.ts";
import { untilIdle } from "../../support/idle.ts";
import { alsoOn, linked, storeWords } from "../../support/second-device.ts";
import { type LockedDoor, outKey } from "@skein/client/engine/api/devices.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

const deviceOf = ({ app }: Tab): DeviceId => {
  const { device } = app.me.get() ?? {};
  if (device === undefined) throw new Error("nobody is here");
  return device;
};
const signOut = ({ app }: Tab, device: DeviceId) =>
  app.setSetting(outKey(device), String(world.env.clock.now()));

/** The stores that are not empty. */
async function left({ disks }: Browser): Promise<readonly string[]> {
  const kv = [...disks.values()][0]?.open();
  if (kv === undefined) throw new Error("no disk");
  const all = { from: Number.NEGATIVE_INFINITY, before: ["\uffff"], limit: 1 } as const;
  const rows = await Promise.all(
    deviceStores.map((store) => kv.read([store], (tx) => tx.range(store, all))),
  );
  return deviceStores.filter((_, at) => rows[at]?.length !== 0);
}

it("a device signed out while offline sends its changes, then erases its data in all tabs", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const second = await alsoOn(world, ana);
  const { browser } = second;
  const device = deviceOf(second.tab);
  browser.online.set(false);
  await second.channel.post("Written on the way");
  await vi.waitFor(() => expect(second.space.sync.get().waiting).toBe(1), eventually);
  second.tab.close();
  await signOut(ana.tab, device);
  const devices = await ana.tab.app.devices.own();
  expect(devices.get()).toMatchObject([{ isThis: true }, { device, isTold: true }]);

  const anew = [vi.fn<() => void>(), vi.fn<() => void>()];
  const tabs: Tab[] = [];
  for (const onLocked of anew) tabs.push((await another(second, { onLocked })).tab);
  expect(tabs[1]?.app.me.get()?.name).toBe("Ana");
  browser.online.set(true);
  for (const each of anew) await vi.waitFor(() => expect(each).toHaveBeenCalled(), eventually);
  await vi.waitFor(() => expect(textsIn(ben.channel)).toEqual(["Written on the way"]), eventually);
  await vi.waitFor(() => expect(devices.get()).toMatchObject([{ isThis: true }]), eventually);
  expect(ana.space.members.get().find(({ isMe }) => isMe)?.devices).toHaveLength(1);
  for (const tab of tabs) tab.close();
  expect(await left(browser)).toEqual(["meta"]);

  for (const tab of [await browser.tab(), await browser.tab()]) {
    expect(tab.app.me.get()).toBeUndefined();
    expect(tab.app.troubles.get()).toMatchObject([{ kind: "signed out" }]);
  }
  // It is then a new device, which is not signed out.
  const again = await linked(ana.tab, browser);
  const space = await vi.waitFor(() => spaceOf(again, ana.space.tag), eventually);
  await vi.waitFor(() => expect(space.chat.channels.get()).toHaveLength(1), eventually);
  await (await openGeneral(space)).post("Here again");
  await vi.waitFor(() => expect(textsIn(ben.channel)).toContain("Here again"), eventually);
  expect(again.app.troubles.get()).toEqual([]);
  await vi.waitFor(() => expect(devices.get()).toMatchObject([{}, { isTold: false }]), eventually);
});

it("a device that is signed out after missing a move sends its changes to the new relay first", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const second = await alsoOn(world, ana);
  await untilIdle(ana.browser, ben.browser, second.browser);
  second.browser.online.set(false);
  await second.channel.post("Written on the way");
  await signOut(ana.tab, deviceOf(second.tab));
  await untilIdle(ana.browser);
  const next = world.relay("https://new.test");
  await (await ana.space.relay()).announce("new.test");
  await untilAt(ben.space, next);
  next.stop();
  second.browser.online.set(true);
  await sleep(5_000);
  next.start();
  await vi.waitFor(() => expect(textsIn(ben.channel)).toEqual(["Written on the way"]), eventually);
});

it("a signed-out device with a passphrase erases itself once unlocked, and stops asking for the passphrase", async () => {
  const { tab } = await arrive(world, "Ana");
  const browser = world.browser("Ana’s second");
  const second = await linked(tab, browser);
  const device = deviceOf(second);
  const cost = { memoryKib: 64, passes: 1, lanes: 1 };
  await second.app.lock.setPassphrase("four words of mine", cost);
  second.close();
  await signOut(tab, device);

  const onLocked = vi.fn<() => void>();
  const unlock = vi.fn<(door: LockedDoor) => Promise<void>>(async (door) => {
    expect(await door.open("four words of mine")).toBe(true);
  });
  const opened = await browser.tab({ onLocked, unlock });
  expect(unlock).toHaveBeenCalled();
  await vi.waitFor(() => expect(onLocked).toHaveBeenCalled(), eventually);
  opened.close();
  const { app } = await browser.tab();
  expect(app.troubles.get()).toMatchObject([{ kind: "signed out" }]);
});

it.each([0, 1])(
  "one of two devices that sign each other out stays signed in, with %i other devices",
  async (others) => {
    const { browser, tab } = await arrive(world, "Ana");
    if (others > 0) await linked(tab, world.browser("Ana’s phone"));
    const onLocked = vi.fn<() => void>();
    const away = world.browser("Ana’s second");
    await linked(tab, away).then(async (first) => {
      await storeWords(first, await tab.app.account.recoveryWords());
      await untilIdle(browser, away);
      first.close();
    });
    away.online.set(false);
    const second = await away.tab({ onLocked });
    const devices = await tab.app.devices.own();
    await signOut(tab, deviceOf(second));
    world.aheadMs += 1_000;
    await signOut(second, deviceOf(tab));
    away.online.set(true);
    await vi.waitFor(() => expect(onLocked).toHaveBeenCalled(), eventually);
    const only = [{ isThis: true, isTold: false }, { custody: "none" }].slice(0, 1 + others);
    await vi.waitFor(() => expect(devices.get()).toMatchObject(only), eventually);
    expect(await left(browser)).toContain("spaces");
  },
);

it("an erased page writes nothing outside the database when it closes", async () => {
  const [{ browser, tab, channel }] = await talking(world, "Ana");
  await channel.post("regretted");
  const key = () => channel.messages.get()[0]?.key ?? "";
  await vi.waitFor(() => expect(channel.nameOf(key())).toBeDefined(), eventually);
  browser.marks.set("skein.just-read", "a note");
  channel.remove(key());
  channel.changeDraft({ text: "The key is under the pot" });
  await tab.app.lock.erase();
  tab.hide();
  expect(Object.fromEntries(browser.marks)).toEqual({});
});
