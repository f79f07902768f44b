/** Background work that a storage failure interrupts is repeated, and its warning then ends. */
import { setTimeout as sleep } from "node:timers/promises";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { LedSpace } from "@skein/client/engine/leader/led-space.ts";
import { PersonalSettings } from "@skein/client/engine/core/settings.ts";
import { SpaceRecords, spaceRecords } from "@skein/client/engine/core/space-records.ts";
import { KvFailure } from "@skein/shared/device/kv.ts";
import { another, eventually, type Talker, talking } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { untilHas, untilSays } from "../../support/hosting.ts";
import { untilIdle } from "../../support/idle.ts";

const failure = new KvFailure("failed", "The disk is busy.");

let world: AppWorld;
let ana: Talker;
let ben: Talker;
beforeEach(async () => {
  world = new AppWorld();
  world.relay();
  [ana, ben] = await talking(world, "Ana", "Ben");
});
afterEach(async () => {
  vi.restoreAllMocks();
  await world.end();
});

const untilWarnings = (...kinds: string[]) =>
  expect.poll(() => ben.tab.app.troubles.get().map(({ kind }) => kind), eventually).toEqual(kinds);

async function expectWarningUntilRestored(broken: { mockRestore(): void }): Promise<void> {
  await untilWarnings("storage failed");
  await sleep(10_000);
  await untilWarnings("storage failed");
  broken.mockRestore();
  await untilWarnings();
}

it("a space's new name is saved once storage recovers from a failure", async () => {
  const { core } = ben.space;
  const broken = vi.spyOn(core, "changeRecord").mockRejectedValue(failure);
  await ana.space.core.appendMembership({ kind: "name", spaceName: "Orchard" });
  await expectWarningUntilRestored(broken);
  expect(core.record.get().name).toBe("Orchard");
});

it.each(["leave", "putAway"] as const)(
  "%s(), which removes a space from the device, completes once storage recovers from a failure",
  async (action) => {
    const { app } = ben.tab;
    await app.setOffline(true);
    await ben.channel.post("Goodbye");
    await app[action](ben.space.tag);
    const broken = vi.spyOn(ben.space.core, "changeRecord").mockRejectedValue(failure);
    await app.setOffline(false);
    await expectWarningUntilRestored(broken);
    await expect.poll(() => app.space(ben.space.tag) === undefined, eventually).toBe(true);
    await untilSays(ana.space, ["Goodbye"]);
  },
);

it("retries reading devices' status records after a storage failure, and clears the warning", async () => {
  const { core } = ben.space;
  const read = vi.spyOn(core.device.store, "registers").mockRejectedValueOnce(failure);
  core.registers.readRegisters();
  await untilWarnings("storage failed");
  await untilWarnings();
  expect(read).toHaveResolvedTimes(1);
});

it("reloads the settings after a storage failure", async () => {
  const set = vi.spyOn(PersonalSettings.prototype, "set");
  await ben.tab.app.setSetting("motto", "Dig");
  await untilIdle(ben.browser);
  const settings = set.mock.contexts[0] as PersonalSettings;
  const load = vi.spyOn(settings, "load").mockRejectedValue(failure);
  settings.core.onMissed.emit();
  await untilWarnings("storage failed");
  load.mockReset();
  await untilWarnings();
  expect(load).toHaveResolved();
});

it("leaving a space clears its storage warnings", async () => {
  const { device, tag } = ben.space.core;
  device.troubles.storage(`any service ${tag}`, failure);
  await ben.tab.app.leave(tag);
  await untilWarnings();
  expect(ben.tab.app.space(tag)).toBeUndefined();
});

it("a space syncs if it is removed from the device during startup and then restored", async () => {
  const { tag } = ben.space;
  const { tab } = await another(ben);
  const slowDisk = Promise.withResolvers<void>();
  // oxlint-disable-next-line typescript/unbound-method -- called with its instance
  const { peerSpace } = LedSpace.prototype;
  let isStarting = false;
  vi.spyOn(LedSpace.prototype, "peerSpace").mockImplementation(async function (this: LedSpace) {
    const prepared = await peerSpace.call(this);
    if (this.core.tag !== tag) return prepared;
    isStarting = true;
    return slowDisk.promise.then(() => prepared);
  });
  ben.tab.close();
  await vi.waitUntil(() => isStarting, eventually);
  await tab.app.putAway(tag);
  await vi.waitUntil(() => tab.app.space(tag) === undefined, eventually);
  slowDisk.resolve();
  await untilIdle(ben.browser);
  await tab.app.joining.bringBack(tag);
  await ana.channel.post("Welcome back");
  const space = await untilHas(tab, ana.space);
  await expect.poll(() => space.sync.get().equal, eventually).toBe(true);
  await untilSays(space, ["Welcome back"]);
});

it("retries applying postponed changes after a storage failure, and clears the warning", async () => {
  const first = ben.tab;
  ben = await another(ben);
  const replay = vi.spyOn(ben.space.core.device.store, "replayDeferred").mockRejectedValue(failure);
  first.close();
  await untilWarnings("storage failed");
  replay.mockReset();
  await untilWarnings();
  expect(replay).toHaveResolvedWith("applied");
});

it("if leaving a space fails with a storage error, neither the space nor the user's private notes are marked as left", async () => {
  const { app } = ben.tab;
  await app.conversations.onlyMe(ben.space.tag);
  await untilIdle(ben.browser);
  const records = new SpaceRecords(ben.space.core.device.kv);
  const { kv } = ben.space.core.device;
  const write = kv.write.bind(kv);
  vi.spyOn(kv, "write").mockImplementation((names, durability, body) =>
    write(names, durability, async (tx) => {
      const result = await body(tx);
      if (names.includes("spaces") && (await spaceRecords(kv).read(tx, ben.space.tag))?.left)
        throw failure;
      return result;
    }),
  );
  await expect(app.leave(ben.space.tag)).rejects.toBe(failure);
  expect((await records.all()).map(({ value }) => value.left)).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
});

it("reading who owns a space does not throw after the user has left and its keys are deleted", async () => {
  await ben.tab.app.leave(ben.space.tag);
  await expect.poll(() => ben.space.core.record.get().left, eventually).toBe("gone");
  expect(ben.space.ownership.get()).toMatchObject({ managesOwners: false });
});
