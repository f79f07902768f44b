/**
 * Whole apps drop the grants of old keys, and still read, join and remove.
 *
 * @module-tag slow
 */
import { setTimeout as pause } from "node:timers/promises";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { Space } from "@skein/client/engine/space.ts";
import { changeMember, readEpochs } from "@skein/client/engine/keys/key-change.ts";
import { OwnRegisterStore } from "@skein/shared/device/own-register-store.ts";
import { entriesWithin } from "@skein/shared/clock/version-vector.ts";
import { Leases } from "@skein/shared/device/snapshot/leases.ts";
import { offersOf } from "@skein/shared/device/snapshot/offers.ts";
import { snapshotPolicy } from "@skein/shared/device/snapshot/policy.ts";
import { isRetired } from "@skein/shared/space/epoch-operation.ts";
import {
  another,
  arrive,
  eventually,
  inviteFrom,
  joined,
  talking,
  textsIn,
} from "../../support/app-people.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";
import { untilSays } from "../../support/hosting.ts";
import { untilIdle } from "../../support/idle.ts";
import { rotate } from "../../support/turnover.ts";

vi.setConfig({ testTimeout: 400_000 });
const dayMs = 86_400_000;
const slowly = { timeout: 80_000, interval: 1_000 };

let world: AppWorld;
let relay: RelayHost;
beforeEach(() => {
  world = new AppWorld();
  world.snapshots = {
    ...snapshotPolicy,
    spreadMs: 100,
    idleAfterMs: 100,
    pruneEntries: 1,
    retireBytes: 1_000,
  };
  relay = world.relay();
});
afterEach(() => {
  vi.restoreAllMocks();
  return world.end();
});

/** The numbers of the certificates whose grants the device stores. */
const granted = async ({ core }: Space) =>
  (await readEpochs(core)).all.filter((epoch) => !isRetired(epoch)).map(({ n }) => n);

it("a newcomer and a returning member can read all messages from a snapshot that omits old key rotations", async () => {
  const [ana, ben, cleo] = await talking(world, "Ana", "Ben", "Cleo");
  await rotate(ana.space, 2);
  await untilIdle(ana.browser, cleo.browser);
  await cleo.tab.app.setOffline(true);
  await cleo.channel.post("Under a retired key");
  await rotate(ana.space, 12);
  await ana.channel.post("Meanwhile");
  for (const { space } of [ana, ben])
    await expect.poll(() => granted(space), slowly).toEqual([12, 13, 14]);
  const { core, tag } = ana.space;
  await expect
    .poll(() => offersOf(core.board.notices, (log) => core.memberOf(log)), slowly)
    .toMatchObject([{ witnesses: [ben.space.core.me], refusedBy: [] }]);
  await expect.poll(() => relay.store.command(tag), slowly).toBeDefined();
  world.aheadMs += 31 * dayMs;
  await relay.prune();
  expect((await relay.store.heads(tag)).map(({ from }) => from)).not.toContain(1);
  await pause(5_000);

  const doras = await joined((await arrive(world, "Dora")).tab, await inviteFrom(ana.space));
  await untilSays(doras, ["Meanwhile"]);
  expect(await granted(doras)).toEqual([12, 13, 14]);
  await cleo.tab.app.setOffline(false);
  for (const space of [doras, cleo.space])
    await untilSays(space, ["Under a retired key", "Meanwhile"]);
  await pause(40_000);
  expect(await relay.store.certificate(tag)).toMatchObject({ n: 14 });
});

it("a member removed by an offline owner is locked out, even if the keys were rotated many times meanwhile", async () => {
  const [ana, ben, eve] = await talking(world, "Ana", "Ben", "Eve");
  await ana.space.setRole(ben.space.core.me, "owner");
  await rotate(ana.space, 1);
  await untilIdle(ana.browser, ben.browser);
  await ben.tab.app.setOffline(true);
  await ben.space.removeMember(eve.space.core.me);
  await rotate(ana.space, 13);
  await expect.poll(() => granted(ana.space), slowly).toEqual([12, 13, 14]);
  ana.tab.close();
  const reopened = await another(ana);
  await ben.tab.app.setOffline(false);
  await expect.poll(() => eve.space.core.record.get().removed, slowly).toBeDefined();
  await untilIdle(ana.browser, ben.browser);
  await reopened.channel.post("Without Eve");
  await expect.poll(() => textsIn(ben.channel), eventually).toEqual(["Without Eve"]);
  for (const { space } of [reopened, ben])
    expect(eve.space.core.keyring.has(space.core.keyring.current)).toBe(false);
});

it("drops the records of old key rotations although a member's device has never published its features, and that device catches up", async () => {
  const silent = vi.spyOn(OwnRegisterStore.prototype, "setItems").mockReturnValue(false);
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await ben.tab.app.setOffline(true);
  await ben.channel.post("Unsent");
  await ben.space.core.untilApplied(ben.space.core.head.get());
  await rotate(ana.space, 7);
  await ana.channel.post("Meanwhile");
  await rotate(ana.space, 7);
  await expect.poll(() => granted(ana.space), slowly).toEqual([12, 13, 14]);

  silent.mockRestore();
  ben.tab.close();
  const updated = await another(ben);
  await updated.tab.app.setOffline(false);
  for (const { channel } of [ana, updated])
    await expect.poll(() => textsIn(channel).toSorted(), slowly).toEqual(["Meanwhile", "Unsent"]);
  await expect.poll(() => granted(updated.space), slowly).toEqual([12, 13, 14]);
});

it("a returning member receives a key that the owner created offline, even after the relay has pruned the entry that carried it", async () => {
  const [ana, , cleo] = await talking(world, "Ana", "Ben", "Cleo");
  const { core, tag } = ana.space;
  for (const { tab } of [cleo, ana]) await tab.app.setOffline(true);
  await changeMember(core, undefined, true);
  await core.untilApplied(core.head.get());
  const between = core.keyring.current;
  await changeMember(core, undefined, true);
  await ana.tab.app.setOffline(false);
  await rotate(ana.space, 12);
  await expect.poll(() => relay.store.command(tag), slowly).toBeDefined();
  world.aheadMs += 31 * dayMs;
  await relay.prune();
  ana.tab.close();
  await cleo.tab.app.setOffline(false);
  await expect.poll(() => cleo.space.core.keyring.has(between), slowly).toBe(true);
});

it("an owner publishes another snapshot if the key history is compacted again while the first is uploading", async () => {
  const [{ space }] = await talking(world, "Ana");
  const uploaded = Promise.withResolvers<boolean>();
  const upload = vi.spyOn(Leases.prototype, "bring").mockReturnValueOnce(uploaded.promise);
  await rotate(space, 14);
  await expect.poll(() => upload.mock.calls, slowly).toHaveLength(1);
  await rotate(space, 10);
  await expect.poll(() => granted(space), slowly).toEqual([22, 23, 24]);
  uploaded.resolve(true);
  const { board, replica, vector } = space.core;
  await expect
    .poll(() => board.notices.get(replica)?.published?.entries, slowly)
    .toBe(entriesWithin(vector.get()));
});
