/** Storage that the browser may erase, or has erased. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import {
  another,
  eventually,
  openGeneral,
  spaceOf,
  talking,
  textsIn,
  untilKept,
} from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { PeerHub } from "../../support/peer-hub.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
});
afterEach(() => world.end());

it.each([true, false])(
  "a message that only a peer has is treated as sent only if that peer's storage is persistent (%s)",
  async (isPersistent) => {
    world.isPersistent = isPersistent;
    world.peers = new PeerHub();
    const relay = world.relay();
    const [ana, ben] = await talking(world, "Ana", "Ben");
    await vi.waitFor(
      () => expect(ana.space.sync.get()).toMatchObject({ devicesDirect: 1, waiting: 0 }),
      eventually,
    );
    relay.stop();
    await ana.channel.post("Hello");
    const { core } = ana.space;
    await vi.waitFor(() => expect(textsIn(ben.channel)).toEqual(["Hello"]), eventually);
    await vi.waitFor(
      () => expect(core.ledger.deliveredTo(ben.space.core.replica, core.log)).toBe(core.head.get()),
      eventually,
    );
    expect(core.sent.get().sentTo === core.head.get()).toBe(isPersistent);
  },
);

it("after the browser erases its storage, an open tab restores the device with a new log and the latest passphrase", async () => {
  world.relay();
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await ana.channel.post("before");
  await untilKept(ben.space, ana.space);
  const cost = { memoryKib: 64, passes: 1, lanes: 1 };
  await ana.tab.app.lock.setPassphrase("first", cost);
  const other = await another(ana);
  const state = ana.tab.app.lock.state.get();
  await other.tab.app.lock.setPassphrase("second", cost);
  await vi.waitFor(() => expect(ana.tab.app.lock.state.get()).not.toBe(state), eventually);

  ana.browser.disks.clear();
  for (const { tab } of [ana, other]) tab.app.databaseEnded("erased");
  for (const { tab } of [ana, other]) await tab.app.backups.restoreErased();
  ana.browser.closeAll();
  const opened: boolean[] = [];
  const tab = await ana.browser.tab({
    unlock: async (door) => void opened.push(await door.open("first"), await door.open("second")),
  });
  expect(opened).toEqual([false, true]);
  const space = spaceOf(tab, ana.space.tag);
  expect(space.core.replica).not.toBe(ana.space.core.replica);
  const channel = await vi.waitFor(() => openGeneral(space), eventually);
  await vi.waitFor(() => expect(textsIn(channel)).toEqual(["before"]), eventually);
  await channel.post("after");
  await vi.waitFor(() => expect(textsIn(ben.channel)).toEqual(["before", "after"]), eventually);
  expect(ben.space.members.get()).toHaveLength(2);
  expect([...ben.tab.app.troubles.get(), ...tab.app.troubles.get()]).toEqual([]);
});
