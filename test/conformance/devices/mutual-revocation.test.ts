/** Managing devices that remove each other at the same time must not lose the last copy of the seed. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { SpaceCore } from "@skein/client/engine/core/space-core.ts";
import { PersonalSettings } from "@skein/client/engine/core/settings.ts";
import { goneKey } from "@skein/client/engine/devices/signed-out.ts";
import { outKey } from "@skein/client/engine/api/devices.ts";
import { eventually, type Person, talking } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { untilHas } from "../../support/hosting.ts";
import { untilIdle } from "../../support/idle.ts";
import { linked, storeWords } from "../../support/second-device.ts";

let world: AppWorld;
let first: Person;
let second: Person;
beforeEach(async () => {
  world = new AppWorld();
  world.relay();
  [first] = await talking(world, "Ana");
  const browser = world.browser("second");
  const tab = await linked(first.tab, browser);
  second = { browser, tab, space: await untilHas(tab, first.space) };
  await storeWords(tab, await first.tab.app.account.recoveryWords());
  await untilIdle(first.browser, browser);
});
afterEach(() => {
  vi.restoreAllMocks();
  return world.end();
});

const idOf = ({ space }: Person) => space.core.identity().deviceId;
const revoke = async ({ tab }: Person, target: Person) =>
  (await tab.app.devices.manager()).revoke(idOf(target));
const signOut = async ({ tab }: Person, target: Person) =>
  (await tab.app.devices.manager()).signOut(idOf(target));

it("two devices that revoke each other concurrently both keep the recovery words, until one repeats its revocation", async () => {
  // Neither appends its rotation until both have made one.
  const both = Promise.withResolvers<void>();
  const append = vi.spyOn(SpaceCore.prototype, "appendMembership");
  append.mockImplementation(async function (this: SpaceCore, ...operations) {
    if (append.mock.calls.length === 2) {
      append.mockRestore();
      both.resolve();
    }
    await both.promise;
    return this.appendMembership(...operations);
  });
  await Promise.all([revoke(first, second), revoke(second, first)]);
  for (const { tab } of [first, second]) {
    const { former } = await tab.app.devices.manager();
    await expect.poll(() => former.get(), eventually).toHaveLength(2);
  }
  const custody = () => [first, second].map(({ tab }) => tab.app.account.custody.get());
  expect(custody()).toEqual(["words", "words"]);
  await revoke(first, second);
  await expect.poll(custody, eventually).toEqual(["words", "none"]);
});

it("refuses to revoke or sign out from a device that has begun to erase itself", async () => {
  const attempts = Promise.withResolvers<unknown>();
  // oxlint-disable-next-line typescript/unbound-method -- called with its `this` below
  const { set } = PersonalSettings.prototype;
  vi.spyOn(PersonalSettings.prototype, "set").mockImplementation(function (
    this: PersonalSettings,
    key,
    value,
  ) {
    if (key === goneKey(idOf(first))) {
      const bySetting = first.tab.app.setSetting(outKey(idOf(second)), "1");
      attempts.resolve(
        Promise.allSettled([revoke(first, second), signOut(first, second), bySetting]),
      );
    }
    return set.call(this, key, value);
  });
  await signOut(second, first);
  const refused = { status: "rejected", reason: new Error("this device is being signed out") };
  expect(await attempts.promise).toEqual([refused, refused, refused]);
  const devices = await second.tab.app.devices.own();
  await expect
    .poll(() => devices.get(), eventually)
    .toMatchObject([{ isThis: true, isTold: false, custody: "words" }]);
});

it("a device ignores a remote sign-out from the device that it is revoking", async () => {
  const { locks } = first.space.core.device.platform;
  const isGone = () => first.tab.app.setting(goneKey(idOf(first))).get() !== undefined;
  const isWaiting = async () =>
    (await locks.query()).pending?.some(({ name }) => name?.endsWith("/removing devices"));
  vi.spyOn(SpaceCore.prototype, "appendMembership").mockImplementationOnce(async function (
    this: SpaceCore,
    ...operations
  ) {
    await signOut(second, first);
    await vi.waitUntil(async () => isGone() || isWaiting(), eventually);
    return this.appendMembership(...operations);
  });
  await revoke(first, second);
  await expect.poll(() => second.tab.app.account.custody.get(), eventually).toBe("none");
  await untilIdle(first.browser);
  expect(isGone()).toBe(false);
  expect((await first.browser.tab()).app.account.custody.get()).toBe("words");
});
