/**
 * Who holds the seed, what needs it, and what a device without it can do to the person's other devices.
 *
 * @module-tag slow
 */
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { outKey } from "@skein/client/engine/api/devices.ts";
import { type SpaceRecord, SpaceRecords } from "@skein/client/engine/core/space-records.ts";
import { identityRecords } from "@skein/client/engine/core/identity.ts";
import { custodyKey, forgetKey } from "@skein/client/engine/devices/device-requests.ts";
import { goneKey } from "@skein/client/engine/devices/signed-out.ts";
import { PersonalSettings } from "@skein/client/engine/core/settings.ts";
import { SpaceCore } from "@skein/client/engine/core/space-core.ts";
import { ownSpaceOf } from "@skein/client/engine/devices/listed-keys.ts";
import { rotateWithout } from "@skein/client/engine/devices/personal-rotation.ts";
import { memberOf } from "@skein/client/engine/devices/custody.ts";
import { signRevocation } from "@skein/shared/space/revoking.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import { encodeOwnSpace, ownSpaceKey } from "@skein/shared/space/own-space.ts";
import {
  another,
  eventually,
  inviteFrom,
  joined,
  openGeneral,
  type Person,
  spaceOf,
  type Talker,
  talking,
} from "../../support/app-people.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";
import { type CopiedKeys, readableWith } from "../../support/copied-keys.ts";
import { directMessage, untilAt, untilHas, untilSays, wipe } from "../../support/hosting.ts";
import { untilIdle } from "../../support/idle.ts";
import { asText, recoverableOnDevice } from "../../support/recoverable.ts";
import { untilProgress } from "../../support/revoking.ts";
import { alsoOn, linked, storeWords } from "../../support/second-device.ts";

const cheap = { passphrase: "four cups of tea", cost: { memoryKib: 64, passes: 1, lanes: 1 } };
const strangersWords = `${"abandon ".repeat(11)}about`;
/** The setting that says "left", without leaving the space itself. */
const left = "\u0001\u0002";

let world: AppWorld;
let relay: RelayHost;
let ana: Talker;
let ben: Talker;
let phone: Talker;
let words: string;
let seed: string;
beforeEach(async () => {
  world = new AppWorld();
  relay = world.relay();
  [ana, ben] = await talking(world, "Ana", "Ben");
  await ana.channel.post("Before");
  phone = await alsoOn(world, ana, "phone");
  words = (await ana.tab.app.account.recoveryWords()) ?? "";
  seed = asText(ana.space.core.identity().seed ?? new Uint8Array());
  await untilIdle(ana.browser, ben.browser, phone.browser);
});
afterEach(() => world.end());

const idOf = ({ space }: Person) => space.core.identity().deviceId;
const managerOf = ({ tab }: Pick<Person, "tab">) => tab.app.devices.manager();
const recordsOf = async ({ space }: Person): Promise<SpaceRecord[]> =>
  (await new SpaceRecords(space.core.device.kv).all()).map(({ value }) => value);
const untilPersonal = (person: Person, expected: object) =>
  expect
    .poll(async () => (await recordsOf(person)).find(({ kind }) => kind === "personal"), eventually)
    .toMatchObject(expected);
const untilSetting = ({ tab }: Pick<Person, "tab">, key: string, value: string | undefined) =>
  expect.poll(() => tab.app.setting(key).get(), eventually).toBe(value);
const storesSeed = async ({ space }: Person) =>
  (await recoverableOnDevice(space.core)).includes(seed);

async function settingsOf({ tab }: Person): Promise<PersonalSettings> {
  const set = vi.spyOn(PersonalSettings.prototype, "set");
  const written = tab.app.setSetting("probe", "1");
  const settings = set.mock.contexts[0] as PersonalSettings;
  set.mockRestore();
  await written;
  return settings;
}

async function copyOf(person: Person): Promise<CopiedKeys> {
  const { device, identity } = person.space.core;
  const me = identity();
  return {
    suite: device.suite,
    agreement: me.device.agreement,
    seed: me.seed,
    spaces: await recordsOf(person),
  };
}

async function revoke(by: Pick<Person, "tab">, lost: Person, secret?: string): Promise<void> {
  const manager = await managerOf(by);
  expect(await manager.revoke(idOf(lost), secret)).toBe("revoked");
  await expect
    .poll(() => manager.stateOf(idOf(lost)), eventually)
    .toMatchObject({ isListSafe: true });
}

async function recovered(): Promise<Person> {
  const browser = world.browser("Ana’s new laptop");
  const tab = await browser.tab();
  expect(await tab.app.account.link(words)).toBe("restored");
  return { browser, tab, space: await untilHas(tab, ana.space) };
}

async function managing(): Promise<Person> {
  const device = await recovered();
  await storeWords(device.tab, words);
  return device;
}

describe("the recovery seed", () => {
  it("is never shown on a recovered device, which deletes it once it has caught up", async () => {
    const browser = world.browser("Ana’s new laptop");
    browser.online.set(false);
    const offline = await browser.tab();
    await offline.app.account.link(words);
    expect(await offline.app.account.recoveryWords()).toBeUndefined();
    expect(await offline.app.account.link()).toEqual({ kind: "refusal", reason: "not from here" });
    await revoke(ana, phone);
    offline.close();
    browser.online.set(true);
    const tab = await browser.tab();
    const laptop = { browser, tab, space: await untilHas(tab, ana.space) };
    await untilSetting(ana, custodyKey(idOf(laptop)), "none");
    expect(await storesSeed(laptop)).toBe(false);
    await untilPersonal(laptop, { seeds: { role: "editor" } });

    const copy = await copyOf(laptop);
    await revoke(ana, laptop);
    await untilProgress(ana.tab, laptop, { Garden: "done" });
    await ana.channel.post("Secret plan");
    await untilSays(ben.space, ["Before", "Secret plan"]);
    expect((await readableWith(copy, relay.store)).match(/Before|Secret \w+/g)).toEqual(["Before"]);
  });

  it("is deleted where release 0.5.0 kept it after a recovery, but not after a restored backup", async () => {
    const browser = world.browser("restored");
    const tab = await browser.tab();
    await tab.app.backups.restore((await ana.tab.app.backups.backUp(cheap)).file, cheap);
    const devices = [await managing(), { browser, tab, space: await untilHas(tab, ana.space) }];
    const upgraded: Person[] = [];
    for (const device of devices) {
      await identityRecords(device.space.core.device.kv).update("identity", (held) => {
        const { isSeedTemporary: _omitted, ...released } = held!;
        return released;
      });
      device.tab.close();
      const next = await device.browser.tab();
      upgraded.push({ ...device, tab: next, space: await untilHas(next, ana.space) });
    }
    expect(upgraded.map((each) => each.tab.app.account.custody.get())).toEqual(["none", "words"]);
    await expect
      .poll(() => Promise.all(upgraded.map(storesSeed)), eventually)
      .toEqual([false, true]);
  });

  it("restores a user who confirmed the words before their first connection", async () => {
    const browser = world.browser("Cleo");
    browser.online.set(false);
    const tab = await browser.tab();
    await tab.app.introduce("Cleo");
    const own = (await tab.app.account.recoveryWords()) ?? "";
    await (
      await managerOf({ tab })
    ).protect(own, { here: { kind: "none" }, removesElsewhere: true });
    const orchard = spaceOf(tab, await tab.app.createSpace("Orchard"));
    browser.online.set(true);
    await untilAt(orchard, relay);
    await untilIdle(browser);
    tab.close();
    const next = await world.browser("Cleo’s new laptop").tab();
    await next.app.account.link(own);
    expect((await untilHas(next, orchard)).tag).toBe(orchard.tag);
  });

  it("is not stored on a linked device, which needs the recovery words to link or back up", async () => {
    const { app } = phone.tab;
    await untilPersonal(phone, { seeds: { role: "editor" } });
    expect(await app.account.link()).toEqual({ kind: "refusal", reason: "not from here" });
    await expect(app.backups.backUp(cheap)).rejects.toThrow("A backup needs the recovery words,");
    const manager = await managerOf(phone);
    await expect(manager.revoke(idOf(ana))).rejects.toThrow("needs the recovery words");
    await expect(manager.signOut(idOf(ana))).rejects.toThrow("needs the recovery words");
    await expect(manager.revoke(idOf(ana), strangersWords)).rejects.toThrow("wrong recovery words");

    const tablet = await linked(phone.tab, world.browser("tablet"), { secret: words });
    await untilHas(tablet, ana.space);
    expect(tablet.app.account.custody.get()).toBe("none");
    const restored = await world.browser("restored").tab();
    await restored.app.backups.restore((await app.backups.backUp(cheap, words)).file, cheap);
    expect(await restored.app.account.recoveryWords()).toBe(words);
    expect([await storesSeed(ana), await storesSeed(phone)]).toEqual([true, false]);
  });

  it("is stored on a linked device only on request, which can then create backups and link more devices", async () => {
    const second = await linked(ana.tab, world.browser("second"));
    await untilHas(second, ana.space);
    expect(await second.app.account.recoveryWords()).toBeUndefined();
    await storeWords(second, words);
    expect(await second.app.account.recoveryWords()).toBe(words);
    expect((await second.app.backups.backUp(cheap)).damaged).toEqual([]);
    await untilHas(await linked(second, world.browser("third")), ana.space);
    await second.app.setSetting(outKey(idOf(phone)), "1");
    const { former } = await managerOf(ana);
    await expect.poll(() => former.get(), eventually).toMatchObject([{ device: idOf(phone) }]);
  });

  it("is deleted from other devices only after the recovery words are typed, and can be kept under a passphrase", async () => {
    const old = await managing();
    await phone.tab.app.setSetting(forgetKey(idOf(old)), "1");
    const manager = await managerOf(ana);
    const protection = { here: { kind: "passphrase", ...cheap }, removesElsewhere: true } as const;
    expect(await manager.protect(strangersWords, protection)).toBe(false);
    await untilIdle(ana.browser, phone.browser, old.browser);
    expect([await storesSeed(ana), await storesSeed(old)]).toEqual([true, true]);

    const otherTab = (await another(ana)).tab;
    expect(await manager.protect(words, protection)).toBe(true);
    const devices = await ana.tab.app.devices.own();
    await expect
      .poll(() => devices.get().map(({ custody }) => custody), eventually)
      .toEqual(["passphrase", "none", "none"]);
    for (const each of [ana, old]) await untilPersonal(each, { seeds: { role: "editor" } });
    expect([await storesSeed(ana), await storesSeed(old)]).toEqual([false, false]);
    await expect.poll(() => otherTab.app.account.recoveryWords(), eventually).toBeUndefined();
    expect(await otherTab.app.account.recoveryWords("four cups of coffee")).toBeUndefined();
    expect(await otherTab.app.account.recoveryWords(cheap.passphrase)).toBe(words);

    await revoke({ tab: otherTab }, phone, cheap.passphrase);
    for (const each of [ana, old])
      await untilPersonal(each, { entered: 2, seeds: { role: "editor" } });
    await (
      await managerOf(old)
    ).protect(words, { here: { kind: "words" }, removesElsewhere: false });
    await untilPersonal(old, { seeds: { role: "owner" } });
  });
});

describe("the personal space (a user's settings and list of spaces, synced between their devices)", () => {
  it("cannot be read by a revoked device after the revocation, even where written by a device that was unaware of it", async () => {
    const tablet = await alsoOn(world, ana, "tablet");
    await untilIdle(ana.browser, tablet.browser);
    await tablet.tab.app.setOffline(true);
    const copy = await copyOf(phone);
    await revoke(ana, phone);
    await untilPersonal(phone, { removed: {}, certificates: { length: 1 } });
    const orchard = spaceOf(tablet.tab, await tablet.tab.app.createSpace("Secret orchard"));
    await untilIdle(tablet.browser);
    await tablet.tab.app.setOffline(false);
    await untilHas(ana.tab, orchard);
    await ana.tab.app.setSetting("motto", "Secret motto");
    await untilSetting(tablet, "motto", "Secret motto");
    await untilIdle(ana.browser, tablet.browser);

    const readable = await readableWith(copy, relay.store);
    expect(readable.match(/Before|Secret \w+/g)).toEqual(["Before"]);
    const control = await readableWith(await copyOf(tablet), relay.store);
    expect(new Set(control.match(/Secret (orchard|motto)/g)).size).toBe(2);
  });

  it("opens with the recovery words after two key rotations", async () => {
    const tablet = await alsoOn(world, ana, "tablet");
    await revoke(tablet, phone, words);
    await untilPersonal(ana, { entered: 2 });
    await revoke(ana, tablet);
    await ana.tab.app.setSetting("motto", "Still me");
    await untilIdle(ana.browser);
    ana.tab.close();
    const found = await recovered();
    await untilSetting(found, "motto", "Still me");
    await untilSays(found.space, ["Before"]);
    expect((await managerOf(found)).former.get()).toHaveLength(2);
  });

  it("opens with the recovery words after more key rotations than fit in a handshake", async () => {
    phone.tab.close();
    const rotations = limits.certificatesMax + 1;
    await ana.tab.app.setSetting("motto", "Still me");
    const { core } = await settingsOf(ana);
    const me = core.identity();
    const proof = await signRevocation(
      core.device.suite,
      await memberOf(core.device, me),
      idOf(phone),
    );
    for (let n = 1; n <= rotations; n++) {
      await rotateWithout(core, me.seed, idOf(phone), proof);
      await untilPersonal(ana, { entered: n + 1, ahead: undefined });
    }
    await untilIdle(ana.browser);
    ana.tab.close();
    const { app } = await world.browser("new").tab();
    await app.account.link(words);
    // Each generation takes two refusals, two seconds apart.
    await expect.poll(() => app.setting("motto").get(), { timeout: 120_000 }).toBe("Still me");
  }, 180_000);

  it("is flagged as unsafe after two concurrent device revocations, and syncs new spaces again once a revocation is repeated", async () => {
    const tablet = await alsoOn(world, ana, "tablet");
    const [laptop, desktop] = [await managing(), await alsoOn(world, ana, "desktop")];
    await untilIdle(ana.browser, tablet.browser, laptop.browser, desktop.browser);
    const copies = [await copyOf(phone), await copyOf(tablet)];
    for (const { tab } of [phone, tablet]) tab.close();
    const [here, there] = [await managerOf(ana), await managerOf(laptop)];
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
    await Promise.all([here.revoke(idOf(phone)), there.revoke(idOf(tablet))]);
    for (const lost of [phone, tablet]) await untilProgress(ana.tab, lost, { Garden: "done" });
    await untilIdle(ana.browser, laptop.browser, desktop.browser);
    for (const manager of [here, there])
      expect(await manager.stateOf(idOf(phone))).toMatchObject({ isListSafe: false });
    await ana.channel.post("Secret plan");

    // Its keys cannot be listed yet, so the only device that has them must not erase itself.
    const orchard = spaceOf(desktop.tab, await desktop.tab.app.createSpace("Secret orchard"));
    await here.signOut(idOf(desktop));
    await untilIdle(ana.browser, desktop.browser);
    await revoke(ana, phone);
    await untilHas(laptop.tab, orchard);
    await expect.poll(() => here.former.get(), eventually).toHaveLength(3);
    await untilSays(ben.space, ["Before", "Secret plan"]);
    for (const copy of copies)
      expect((await readableWith(copy, relay.store)).match(/Before|Secret \w+/g)).toEqual([
        "Before",
      ]);
  });

  it("lists a space that was created offline just before closing", async () => {
    phone.browser.online.set(false);
    await untilIdle(phone.browser);
    const orchard = spaceOf(phone.tab, await phone.tab.app.createSpace("Orchard"));
    phone.tab.close();
    phone.browser.online.set(true);
    await phone.browser.tab();
    expect((await untilHas((await recovered()).tab, orchard)).tag).toBe(orchard.tag);
  });

  it("opens with the recovery words at a relay that has lost the key rotation", async () => {
    phone.tab.close();
    await revoke(ana, phone);
    wipe(relay);
    await ana.tab.app.setSetting("motto", "Still me");
    const copy = await copyOf(ana);
    await expect
      .poll(async () => (await readableWith(copy, relay.store)).includes("Still me"), eventually)
      .toBe(true);
    ana.tab.close();
    await untilSetting(await recovered(), "motto", "Still me");
  });

  it("is unchanged by a revocation attempted offline or for an invalid device", async () => {
    const manager = await managerOf(ana);
    await expect(manager.revoke(idOf(ana))).rejects.toThrow("itself");
    await expect(manager.revoke(idOf(ben))).rejects.toThrow("not one of your devices");
    await ana.tab.app.setOffline(true);
    await expect.poll(() => ana.space.sync.get().network.kind, eventually).toBe("off");
    expect(await manager.revoke(idOf(phone))).toBe("offline");
    expect(manager.former.get()).toEqual([]);
  });
});

describe("a stolen device", () => {
  it("cannot sign out another, or hide from revocation", async () => {
    for (const key of [outKey(idOf(ana)), goneKey(idOf(ana))]) {
      await phone.tab.app.setSetting(custodyKey(idOf(phone)), "");
      await phone.tab.app.setSetting(key, "1");
      await untilSetting(phone, key, undefined);
    }
    await untilIdle(ana.browser, phone.browser);
    expect(await storesSeed(ana)).toBe(true);
    await phone.tab.app.setSetting(goneKey(idOf(phone)), "1");
    const { former } = await managerOf(ana);
    await expect.poll(() => former.get(), eventually).toMatchObject([{ isRevoked: false }]);
    await revoke(ana, phone);
  });

  it("cannot make itself irrevocable by falsely claiming to hold the user's identity keys", async () => {
    await phone.tab.app.setSetting(custodyKey(idOf(phone)), "keys");
    await untilSetting(ana, custodyKey(idOf(phone)), "keys");
    const devices = await ana.tab.app.devices.own();
    expect(devices.get().map(({ custody }) => custody)).toEqual(["words", undefined]);
  });

  it("cannot destroy a space by leaving it: the user can restore it with its conversations and unsent changes", async () => {
    const direct = await directMessage(ana, ben, "Between us");
    await untilIdle(ana.browser, phone.browser);
    await ana.tab.app.setOffline(true);
    await ana.channel.post("Unsent");
    const { tag } = ana.space;
    await phone.tab.app.setSetting(ownSpaceKey(tag), left);
    await untilIdle(phone.browser);
    phone.tab.close();
    await ana.tab.app.setOffline(false);
    await expect.poll(() => ana.tab.app.space(tag), eventually).toBeUndefined();
    await untilIdle(ana.browser);
    expect(await ana.space.core.device.store.heads(tag)).not.toEqual([]);

    await revoke(ana, phone);
    const manager = await managerOf(ana);
    expect((await manager.stateOf(idOf(phone))).lost).toEqual([{ tag, name: "Garden" }]);
    await manager.restoreSpace(idOf(phone), tag);
    await untilSays(await untilHas(ana.tab, direct), ["Between us"]);
    await (await openGeneral(await untilHas(ana.tab, ana.space))).post("Back");
    await untilSays(ben.space, ["Before", "Unsent", "Back"]);
  });

  it("is also revoked in a space that approves the user's join request only after the revocation", async () => {
    const orchard = spaceOf(ben.tab, await ben.tab.app.createSpace("Orchard"));
    await untilAt(orchard, relay);
    const link = await orchard.createInvite({
      role: "editor",
      expiresMs: undefined,
      uses: 1,
      asks: true,
    });
    if (link.kind !== "link") throw new Error(link.detail);
    await ana.tab.app.joining.ask(link.url);
    const asker = await vi.waitUntil(() => orchard.invites.askers.get()[0], eventually);
    phone.tab.close();
    await revoke(ana, phone);
    await orchard.invites.answer(asker.id, true);
    await expect
      .poll(() => orchard.core.membership.get().revoked, eventually)
      .toMatchObject([{ device: idOf(phone) }]);
  });

  it.each(["garbage", "wrong keys"])(
    "cannot stop the user from restoring a space by overwriting its record in their list of spaces with %s",
    async (kind) => {
      ana.tab.close();
      const record = phone.space.core.record.get();
      const forged = ownSpaceOf({
        ...record,
        seeds: { ...record.seeds, read: new Uint8Array(32) },
      });
      const value = kind === "garbage" || forged === undefined ? kind : encodeOwnSpace(forged);
      const settings = await settingsOf(phone);
      await settings.set(ownSpaceKey(ana.space.tag), value);
      await settings.set("motto", "Hidden");
      await untilIdle(phone.browser);
      phone.tab.close();
      const tab = await world.browser("new").tab();
      await tab.app.account.link(words);
      await untilSetting({ tab }, "motto", "Hidden");
      await revoke({ tab }, phone, words);
      expect(tab.app.spaces.get()).toEqual([]);
      await (await managerOf({ tab })).restoreSpace(idOf(phone), ana.space.tag);
      await untilSays(await untilHas(tab, ana.space), ["Before"]);
    },
  );
});

describe("a space that was left from a linked device", () => {
  let bens: Talker;
  beforeEach(async () => {
    bens = await alsoOn(world, ben, "phone");
    await bens.tab.app.leave(ben.space.tag);
    await vi.waitUntil(() => ben.tab.app.space(ben.space.tag) === undefined, eventually);
    await untilIdle(ben.browser);
  });

  it("is deleted from the others after 30 days", async () => {
    const stored = async () => [
      (await ben.space.core.device.store.heads(ben.space.tag)).length > 0,
      (await recordsOf(ben)).some(({ retained }) => retained !== undefined),
    ];
    expect(await stored()).toEqual([true, true]);
    world.aheadMs += 31 * 86_400_000;
    await ben.browser.tab();
    await expect.poll(stored, eventually).toEqual([false, false]);
  });

  it.each(["there", "here"])("can be joined again %s", async (where) => {
    await vi.waitFor(
      () => expect(ana.space.core.record.get().entered).toBeGreaterThan(1),
      eventually,
    );
    await expect.poll(() => bens.tab.app.space(ben.space.tag), eventually).toBeUndefined();
    await untilIdle(ana.browser, bens.browser);
    await joined((where === "here" ? ben : bens).tab, await inviteFrom(ana.space));
    const space = await untilHas(ben.tab, ben.space);
    await untilSays(space, ["Before"]);
    await (await openGeneral(space)).post("Back");
    await untilSays(ana.space, ["Before", "Back"]);
  });
});
