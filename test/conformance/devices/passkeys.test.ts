/**
 * Recovering with a passkey, ending one, and what a relay and a device hold of it.
 *
 * @module-tag slow
 */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { LockedDoor } from "@skein/client/engine/api/devices.ts";
import type { RecoveryMeans } from "@skein/client/engine/api/passkeys.ts";
import { listedPasskeys } from "@skein/client/engine/devices/passkey-list.ts";
import { uploadToVault } from "@skein/client/engine/devices/passkey-relay.ts";
import { recoveryText } from "@skein/client/views/devices/passkey-status.ts";
import { MemoryRelayStore } from "@skein/server/store/memory.ts";
import { encryptEnding, vaultOf } from "@skein/shared/space/passkey-vault.ts";
import {
  another,
  arrive,
  eventually,
  inviteFrom,
  joined,
  openGeneral,
  type Person,
  spaceOf,
  type Talker,
  untilMembers,
} from "../../support/app-people.ts";
import { AppWorld, type RelayHost, type Tab } from "../../support/app-world.ts";
import {
  confirmMove,
  directMessage,
  restart,
  token,
  untilAt,
  untilHas,
  untilSays,
} from "../../support/hosting.ts";
import { untilIdle } from "../../support/idle.ts";
import { passkeyOf } from "../../support/passkeys.ts";
import { asText, recoverableOnDevice, textIn } from "../../support/recoverable.ts";
import { alsoOn, linked } from "../../support/second-device.ts";

const passkey = passkeyOf(1);
const cost = { memoryKib: 64, passes: 1, lanes: 1 };

let world: AppWorld;
let relay: RelayHost;
let ana: Person;
/** Was invited to a private relay, and has no token. */
let ben: Talker;
let devices = 0;
beforeEach(async () => {
  world = new AppWorld();
  relay = restart(world.relay(), { token });
  const first = await arrive(world, "Ana");
  const tag = await first.tab.app.createSpace("Garden");
  const enter = async (): Promise<boolean> =>
    (await first.tab.app.enterToken(tag, token)) === "taken";
  await vi.waitUntil(enter, eventually);
  ana = { ...first, space: spaceOf(first.tab, tag) };
  const second = await arrive(world, "Ben");
  const space = await joined(second.tab, await inviteFrom(ana.space));
  await untilMembers(space, 2);
  await untilIdle(ana.browser, second.browser);
  ben = { ...second, space, channel: await openGeneral(space) };
});
afterEach(() => world.end());

const meansOf = async ({ app }: Tab): Promise<RecoveryMeans> =>
  (await app.devices.passkeys()).means.get();
const statusOf = async (tab: Tab, host = passkey.host): Promise<string> =>
  recoveryText(await meansOf(tab), host);
const untilState = (tab: Tab, state: string): Promise<void> =>
  expect.poll(async () => (await meansOf(tab)).passkeys[0]?.state, eventually).toBe(state);
const newTab = (origin?: string): Promise<Tab> => world.browser(`new ${devices++}`, origin).tab();
const add = async ({ app }: Tab): Promise<boolean> => (await app.devices.passkeys()).add(passkey);
const vault = (): ReturnType<typeof vaultOf> =>
  vaultOf(ben.space.core.device.suite, passkey.secret);
const tryRecovery = async (): Promise<string> =>
  (await newTab()).app.devices.recoverWithPasskey(passkey.secret);

async function recovered(): Promise<Tab> {
  const tab = await newTab();
  expect(await tab.app.devices.recoverWithPasskey(passkey.secret)).toBe("restored");
  await untilHas(tab, ben.space);
  await expect.poll(() => tab.app.account.current.isSeedTemporary, eventually).toBe(false);
  return tab;
}

it("a passkey recovers a member's private conversation on a private relay", async () => {
  const direct = await directMessage(ben, ana, "Only for you");
  expect(await statusOf(ben.tab)).toMatch(/^You cannot recover yet/);
  expect(await add(ben.tab)).toBe(true);
  expect(await statusOf(ben.tab)).toBe("You can recover with your passkey.");
  await untilIdle(ana.browser, ben.browser);
  const { me } = ben.space.core;
  ben.tab.close();

  const tab = await recovered();
  expect(tab.app.me.get()).toMatchObject({ name: "Ben", member: me });
  await untilSays(await untilHas(tab, direct), ["Only for you"]);
  const [listed] = (await meansOf(tab)).passkeys;
  expect(listed?.usedBy).toMatchObject([{ device: tab.app.me.get()?.device }]);
});

it("a device recovered with a passkey stores the words until the user has a copy", async () => {
  await add(ben.tab);
  await untilIdle(ben.browser);
  const words = (await ben.tab.app.account.recoveryWords()) ?? "";
  ben.tab.close();
  const { app } = await recovered();
  expect(await app.account.recoveryWords()).toBe(words);

  const manager = await app.devices.manager();
  await manager.protect(words, { here: { kind: "none" }, removesElsewhere: true });
  const [personal] = app.held.personalSpace();
  await personal.untilSent(personal.head.get());
  expect((await recovered()).app.account.current.seed).toBeUndefined();
});

it("neither the relay nor a linked device holds the seed or a key to it", async () => {
  await add(ben.tab);
  const phone = await alsoOn(world, ben);
  await untilState(phone.tab, "ready");
  const { tag, contentKey, seeds } = await vault();
  const registers = await relay.store.registers(tag);
  expect(registers).toHaveLength(1);
  const seed = ben.tab.app.account.current.seed ?? new Uint8Array();
  const secrets = [seed, passkey.secret, contentKey, seeds.admin].map((each) => asText(each));
  const [personal] = phone.tab.app.held.personalSpace();
  const onDevice = await recoverableOnDevice(personal);
  expect(onDevice).toContain(asText(seeds.write));
  for (const held of [textIn(registers), onDevice])
    expect(secrets.filter((secret) => held.includes(secret))).toEqual([]);
});

it("a device without the seed cannot end or replace the passkey at the relay", async () => {
  await add(ben.tab);
  const { device } = ben.space.core;
  const [listed] = listedPasskeys(ben.tab.app.held.personalSpace()[1]);
  const { tag } = await vault();
  const [genuine] = await relay.store.registers(tag);
  if (listed === undefined || genuine === undefined) throw new Error("no passkey");
  const otherSeed = new Uint8Array(16);
  const forged = await encryptEnding(device.suite, device.env.random, tag, genuine.name, otherSeed);
  expect(await uploadToVault(device, { ...listed, tag }, forged)).toBe("stored");
  expect(await tryRecovery()).toBe("restored");
});

it("an unknown passkey, or a relay that is down, leaves the device without an identity", async () => {
  const { app } = await newTab();
  expect(await app.devices.recoverWithPasskey(passkey.secret)).toBe("unknown");
  restart(relay, { token: undefined });
  expect(await app.devices.recoverWithPasskey(passkey.secret)).toBe("unknown");
  relay.stop();
  expect(await app.devices.recoverWithPasskey(passkey.secret)).toBe("unreachable");
  expect(app.me.get()).toBeUndefined();
});

it("a passkey that is added offline counts only once the relay has it", async () => {
  relay.stop();
  expect(await add(ben.tab)).toBe(false);
  expect(await statusOf(ben.tab)).toMatch(/^You cannot recover yet: your passkey has not/);
  relay.start();
  await untilState(ben.tab, "ready");
  expect(await tryRecovery()).toBe("restored");
});

it("a device without the seed uploads the passkey to a relay that was restored without it", async () => {
  await add(ben.tab);
  await untilIdle(ben.browser);
  ben.tab.close();
  await recovered();
  restart(relay, { store: new MemoryRelayStore() });
  const { tag } = await vault();
  await expect.poll(() => relay.store.registers(tag), eventually).toHaveLength(1);
  await recovered();
});

it("an ended passkey recovers nothing, also after the relay is restored from a backup", async () => {
  await add(ben.tab);
  const { tag } = await vault();
  const [registers, certificate] = [
    await relay.store.registers(tag),
    await relay.store.certificate(tag),
  ];
  if (certificate === undefined) throw new Error("no vault");
  const passkeys = await ben.tab.app.devices.passkeys();
  expect(await passkeys.end(tag)).toBe(true);
  expect(await passkeys.words(passkey.secret)).toBeUndefined();
  expect(await tryRecovery()).toBe("ended");

  ben.tab.close();
  const store = new MemoryRelayStore();
  await store.putCertificate(tag, certificate, certificate.hash);
  await store.putRegisters(tag, registers);
  restart(relay, { store });
  await another(ben);
  await expect.poll(() => store.registers(tag), eventually).toMatchObject([{ number: 2 }]);
  expect(await tryRecovery()).toBe("ended");
});

it("a passkey links and revokes in place of the words, which return to the device when it ends", async () => {
  await add(ben.tab);
  await untilIdle(ben.browser);
  const [words, lost] = [await ben.tab.app.account.recoveryWords(), ben.tab.app.account.current];
  const { tab } = await alsoOn(world, ben);
  await untilState(tab, "ready");
  ben.tab.close();
  const passkeys = await tab.app.devices.passkeys();
  expect(await passkeys.words(passkeyOf(2).secret)).toBeUndefined();
  const secret = await passkeys.words(passkey.secret);
  expect(secret).toBe(words);

  await untilHas(await linked(tab, world.browser("tablet"), { secret }), ben.space);
  expect(await (await tab.app.devices.manager()).revoke(lost.deviceId, secret)).toBe("revoked");
  await recovered();
  const { tag } = await vault();
  await expect(passkeys.end(tag)).rejects.toThrow("recovery words");
  expect(await passkeys.end(tag, secret)).toBe(true);
  expect(await tab.app.account.recoveryWords()).toBe(words);
  expect(await statusOf(tab)).toMatch(/^You cannot recover yet/);
});

it("after a move to a new domain, the words recover and the old passkey does not count", async () => {
  await ben.channel.post("Before the move");
  await add(ben.tab);
  const words = (await ben.tab.app.account.recoveryWords()) ?? "";
  const manager = await ben.tab.app.devices.manager();
  await manager.protect(words, { here: { kind: "none" }, removesElsewhere: true });
  expect(await statusOf(ben.tab)).toBe("You can recover with your passkey or your recovery words.");
  await untilIdle(ana.browser, ben.browser);
  relay.stop();
  const moved = restart(world.relay("http://new.test"), { store: relay.store, token });

  const tab = await newTab(moved.origin);
  expect(await tab.app.account.link(words)).toBe("restored");
  const space = await untilHas(tab, ben.space);
  await confirmMove(space, relay);
  await untilAt(space, moved);
  await untilSays(space, ["Before the move"]);
  expect(await statusOf(tab, "new.test")).toBe("You can recover with your recovery words.");
  expect(await (await tab.app.devices.passkeys()).add(passkeyOf(2, "new.test"), words)).toBe(true);
});

it("a passkey unlocks the device across a change of passphrase, until it ends", async () => {
  await add(ben.tab);
  const { lock } = ben.tab.app;
  await expect(lock.setPasskey(passkey)).rejects.toThrow("passphrase");
  await lock.setPassphrase("four words of mine", cost);
  await lock.setPasskey(passkey);
  await lock.setPassphrase("five other words of mine", cost);
  ben.tab.close();

  const opened: boolean[] = [];
  const unlock = async (door: LockedDoor): Promise<void> => {
    expect(door.passkey).toEqual(passkey.credential);
    for (const { secret } of [passkeyOf(2), passkey])
      opened.push(await door.openWithPasskey(secret));
  };
  const { app } = await ben.browser.tab({ unlock });
  expect([opened, app.me.get()?.name]).toEqual([[false, true], "Ben"]);
  expect(app.lock.state.get().hasPasskey).toBe(true);
  await (await app.devices.passkeys()).end((await vault()).tag);
  await expect.poll(() => app.lock.state.get().hasPasskey, eventually).toBeUndefined();
});
