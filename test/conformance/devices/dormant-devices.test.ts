/**
 * A device that was last used on an earlier release has published no features. Its absence delays
 * no revocation, and it catches up once it is updated.
 *
 * @module-tag slow
 */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { outKey } from "@skein/client/engine/api/devices.ts";
import type { Space } from "@skein/client/engine/space.ts";
import { withKeysAhead } from "@skein/client/engine/core/key-record.ts";
import { PersonalSettings } from "@skein/client/engine/core/settings.ts";
import { readEpochs } from "@skein/client/engine/keys/key-change.ts";
import { OwnRegisterStore } from "@skein/shared/device/own-register-store.ts";
import { type Denial, denialGrant, encodeEpoch } from "@skein/shared/space/epoch-operation.ts";
import { staying } from "@skein/shared/space/epochs.ts";
import { membershipKinds } from "@skein/shared/space/membership-operation.ts";
import { newKeys, encryptGrants } from "@skein/shared/space/rotation.ts";
import {
  another,
  eventually,
  type Talker,
  talking,
  textsIn,
  untilNewKeys,
} from "../../support/app-people.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";
import { recoverableAtRelay } from "../../support/recoverable.ts";
import { deviceOf, ignoreRevocations, revoke, untilProgress } from "../../support/revoking.ts";
import { alsoOn } from "../../support/second-device.ts";

let world: AppWorld;
let relay: RelayHost;
beforeEach(() => {
  world = new AppWorld();
  relay = world.relay();
  vi.spyOn(OwnRegisterStore.prototype, "setItems").mockReturnValue(false);
});
afterEach(() => {
  vi.restoreAllMocks();
  return world.end();
});

/** Ana revokes her phone while Ben's tablet, which lacks the recovery words, has an unsent message. */
async function revokedWhileDormant(): Promise<Record<"ana" | "phone" | "ben" | "tablet", Talker>> {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const [phone, tablet] = [await alsoOn(world, ana), await alsoOn(world, ben)];
  await ana.channel.post("Before");
  await untilIdle(ana.browser, phone.browser, ben.browser, tablet.browser);
  tablet.browser.online.set(false);
  await tablet.channel.post("Unsent");
  await untilIdle(tablet.browser);
  tablet.tab.close();
  ignoreRevocations(phone);
  await revoke(ana.tab, phone);
  await untilProgress(ana.tab, phone, { Garden: "done" });
  return { ana, phone, ben, tablet };
}

/** Rotates the keys with denials that only versions 0.3.0 to 0.5.0 wrote. */
async function rotateWith({ core }: Space, denials: readonly Denial[]): Promise<void> {
  const { suite, env } = core.device;
  const { certificates, seeds } = core.record.get();
  if (seeds.role !== "owner") throw new Error("no owner keys");
  const before = { certificate: certificates.at(-1)!, admin: seeds.admin };
  const keys = await newKeys(suite, env.random, before, false);
  const recipients = staying(core.membership.get()).filter(({ device }) =>
    denials.every((each) => each.device !== device),
  );
  const grants = [
    ...denials.map(denialGrant),
    ...(await encryptGrants(suite, core.tag, keys, recipients)),
  ];
  const payload = encodeEpoch(keys.certificates[0]!, grants);
  await core.append(core.documents.membership, () => [{ kind: membershipKinds.epoch, payload }]);
  const coming = { ...keys, contentKeys: [keys.contentKey] };
  await core.changeRecord((record) => withKeysAhead(record, coming, true));
}

const newestEpoch = async ({ space }: Talker) => (await readEpochs(space.core)).all.at(-1);

async function expectCaughtUp(ana: Talker, dormant: Talker): Promise<Talker> {
  dormant.browser.online.set(true);
  const updated = await another(dormant);
  for (const { channel } of [ana, updated])
    await expect
      .poll(() => textsIn(channel).toSorted(), eventually)
      .toEqual(["Before", "Secret", "Unsent"]);
  return updated;
}

it("a revocation completes without a dormant device, also in a new conversation, and the device catches up", async () => {
  const { ana, phone, ben, tablet } = await revokedWhileDormant();
  const others = [ben.space.core.me];
  await ana.tab.app.conversations.start(ana.space.tag, { kind: "private", name: "plans", others });
  await ana.channel.post("Secret");
  await untilIdle(ana.browser, ben.browser);
  await untilProgress(ana.tab, phone, { Garden: "done" });

  const { space } = await expectCaughtUp(ana, tablet);
  await expect
    .poll(() => space.conversations.rows.get(), eventually)
    .toMatchObject([{ name: "plans" }]);
  const readable = await recoverableAtRelay(phone.space.core, relay.store);
  expect(["Before", "Secret"].filter((text) => readable.includes(text))).toEqual(["Before"]);
});

it("a provisional revocation in the log is finished by another rotation", async () => {
  const { ana, phone, tablet } = await revokedWhileDormant();
  await rotateWith(ana.space, [{ device: deviceOf(phone), reason: "provisional" }]);
  await untilNewKeys(ana.space, 6);
  await untilProgress(ana.tab, phone, { Garden: "done" });
  expect(await newestEpoch(ana)).toMatchObject({
    n: 5,
    denials: [{ device: deviceOf(phone), reason: "revoked" }],
  });
  await ana.channel.post("Secret");
  await expectCaughtUp(ana, tablet);
});

it("a device that the log excludes for its old app gets the keys without another rotation", async () => {
  const { ana, phone, ben, tablet } = await revokedWhileDormant();
  await rotateWith(ana.space, [
    { device: deviceOf(phone), reason: "revoked" },
    { device: deviceOf(tablet), reason: "outdated" },
  ]);
  await untilNewKeys(ben.space, 4);
  await expect
    .poll(async () => (await newestEpoch(ana))?.held.get(deviceOf(tablet)), eventually)
    .toBe("editor");
  await ana.channel.post("Secret");
  await untilIdle(ana.browser, ben.browser);

  // Nobody answers a key request, so the keys must come from Ben's list of spaces.
  for (const { tab } of [ana, ben]) tab.close();
  tablet.browser.online.set(true);
  const { space, channel } = await another(tablet);
  await expect.poll(() => textsIn(channel), eventually).toContain("Secret");
  expect(space.core.record.get().certificates).toHaveLength(4);
  expect(space.isRemoved.get()).toBe(false);
});

it("an unsigned request to sign out is cancelled, even from a device that has never reported how it stores the words", async () => {
  const [ana] = await talking(world, "Ana");
  const set = Object.getOwnPropertyDescriptor(PersonalSettings.prototype, "set")!
    .value as PersonalSettings["set"];
  vi.spyOn(PersonalSettings.prototype, "set").mockImplementation(async function (
    this: PersonalSettings,
    key,
    value,
  ) {
    if (!key.endsWith("/custody")) await set.call(this, key, value);
  });
  const { browser, tab } = await alsoOn(world, ana);
  const { app } = tab;
  await untilIdle(ana.browser, browser);
  const key = outKey(deviceOf(ana));
  await app.setSetting(key, "1");
  await expect.poll(() => app.setting(key).get(), eventually).toBe("1");
  await expect.poll(() => app.setting(key).get(), eventually).toBeUndefined();
  expect((await app.devices.own()).get()).toHaveLength(2);
});
