/** A phone is linked, its profile is copied, and it is revoked. The copy's keys decrypt nothing new. */
import { expect } from "@playwright/test";
import type { StoredIdentity } from "@skein/client/engine/core/identity.ts";
import type { SpaceRecord } from "@skein/client/engine/core/space-records.ts";
import { webSuite } from "@skein/client/engine/crypto/web-suite.ts";
import { SqliteStore } from "@skein/server/store/sqlite/store.ts";
import { type CopiedKeys, readableWith } from "../support/copied-keys.ts";
import { untilIdle } from "../support/idle.ts";
import { loadBrowserData, makeKeysExtractable, saveBrowserData } from "../upgrade/browser-data.ts";
import { faultsOf } from "./harness/accessibility.ts";
import { createEditLink, openAudience } from "./harness/audiences.ts";
import { type DeviceTab, keepToRelays, openTab } from "./harness/device.ts";
import {
  linkInto,
  openAdvanced,
  press,
  readWords,
  recoverWith,
  renameThisDevice,
  revokeOther,
  showWords,
} from "./harness/own-devices.ts";
import { RelayProcess } from "./harness/relay-process.ts";
import { test } from "./harness/test.ts";

/** Reads the format of `saveBrowserData`, with private keys as bytes. */
function decode(encoded: unknown): unknown {
  if (!Array.isArray(encoded)) return encoded;
  const [type, value] = encoded as [string, unknown];
  if (type === "CryptoKey") return decode(["", (value as [{ d: string }])[0].d]);
  if (typeof value === "string") return new Uint8Array(Buffer.from(value, "base64"));
  if (!Array.isArray(value)) return undefined;
  const items = value.map(decode);
  return type === "Object" ? Object.fromEntries(items as [string, unknown][]) : items;
}

async function keysIn(profile: string): Promise<CopiedKeys> {
  const { databases } = JSON.parse(profile) as {
    databases: { stores: Record<string, unknown[]> }[];
  };
  const rows = (name: string) =>
    new Map(
      databases.flatMap(({ stores }) => stores[name] ?? []).map(decode) as [
        string,
        { value: unknown },
      ][],
    );
  const identity = rows("meta").get("identity")?.value as StoredIdentity;
  const suite = await webSuite();
  return {
    suite,
    seed: identity.seed,
    agreement: await suite.agreementPairFromSeed(identity.device.agreement.secret as Uint8Array),
    spaces: [...rows("spaces").values()].map(({ value }) => value as SpaceRecord),
  };
}

async function openDirect({ page, composer }: DeviceTab, name: string): Promise<void> {
  await page.getByRole("region", { name: "Direct messages" }).getByRole("link").click();
  await expect(composer).toHaveAccessibleName(`Message to ${name}`);
}

let relay: RelayProcess;
test.beforeEach(async () => void (relay = await RelayProcess.start()));
test.afterEach(() => relay.remove());

for (const way of ["from the first device", "with only the recovery words"]) {
  test(`keys copied from a phone decrypt nothing written after the phone is revoked ${way}`, async ({
    browser,
  }) => {
    const { origin } = relay;
    const open = async (profile?: string): Promise<DeviceTab> => {
      const context = await browser.newContext();
      await keepToRelays(context);
      await makeKeysExtractable(context);
      if (profile !== undefined) await loadBrowserData(context, origin, profile);
      return openTab(context, origin);
    };
    const copyOf = ({ page }: DeviceTab) => saveBrowserData(page.context(), origin);

    const [ben, laptop, phone] = [await open(), await open(), await open()];
    await ben.introduce("Ben");
    await ben.createSpace("Garden");
    await laptop.introduce("Ana");
    await laptop.join(await ben.invite());
    await laptop.page.getByRole("button", { name: "New conversation" }).click();
    await laptop.page.getByRole("checkbox", { name: "Ben" }).check();
    await laptop.page.keyboard.press("Enter");
    await expect(laptop.composer).toHaveAccessibleName("Message to Ben");
    await laptop.say("old-direct.");
    await linkInto(laptop, phone);
    await openDirect(phone, "Ben");
    await phone.openSettings("Devices and recovery");
    await renameThisDevice(phone, "old-phone.");
    await untilIdle(ben, laptop, phone);
    const stolen = await copyOf(phone);
    await phone.page.close();

    // Written after the copy was made, so only decryption can reveal it.
    await ben.openChannel();
    await ben.say("old-channel.");
    await untilIdle(ben, laptop);
    await ben.page.goto("about:blank");

    let ana = laptop;
    let words: string | undefined;
    if (way === "with only the recovery words") {
      words = await readWords(laptop);
      await laptop.page.close();
      ana = await open();
      await recoverWith(ana, words);
      await openDirect(ana, "Ben");
    }
    // The reader must follow the rotations with these keys, which are as old as the phone's.
    const control = await copyOf(ana);
    await openAdvanced(ana);
    const row = ana.page
      .getByRole("group")
      .getByRole("paragraph")
      .filter({ hasText: "old-phone." });
    await expect(row).toContainText("Can be fully revoked");
    await revokeOther(ana, words, "old-phone.");
    const progress = ana.page.getByRole("list", { name: "Revocation progress" });
    await expect(progress).toContainText("Waiting for an owner to open Skein: Ben");
    expect(await faultsOf(ana.page)).toEqual([]);
    await ben.page.goto(origin);
    await expect(progress.getByRole("listitem")).toHaveText([
      /Garden.*keys have changed/,
      /1 conversation.*keys have changed/,
    ]);
    await renameThisDevice(ana, "new-setting.");
    await ana.page.getByRole("dialog").getByRole("button", { name: "Close" }).click();

    const copy = await open(stolen);
    await expect(copy.page.getByText("This device was revoked")).toBeVisible();
    await ana.say("new-direct.");
    await ben.openChannel();
    await ben.say("new-channel.");
    await ana.openChannel();
    await expect(ana.message("new-channel.")).toBeVisible();
    await ana.newChannel("plans", { isPrivate: true });
    await ana.say("new-private.");
    await untilIdle(ana, ben);

    await relay.down();
    const store = await SqliteStore.open({ folder: relay.data, onDied: () => {} });
    if (!(store instanceof SqliteStore)) throw store;
    const readBy = async (profile: string): Promise<string[]> => {
      const text = await readableWith(await keysIn(profile), store);
      return [...new Set(text.match(/(old|new)-[a-z]+(?=\.)/g))].sort();
    };
    try {
      const old = ["old-channel", "old-direct", "old-phone"];
      expect(await readBy(stolen)).toEqual(old);
      expect(await readBy(control)).toEqual([
        "new-channel",
        "new-direct",
        "new-private",
        "new-setting",
        ...old,
      ]);
    } finally {
      await store.close();
    }
  });
}

test("a phone revoked using the recovery passphrase can be erased, and then regains access with the recovery words", async ({
  browser,
}) => {
  const open = async (): Promise<DeviceTab> => {
    const context = await browser.newContext();
    await keepToRelays(context);
    return openTab(context, relay.origin);
  };
  const [laptop, phone] = [await open(), await open()];
  await laptop.introduce("Ana");
  await laptop.createSpace("Garden");
  await laptop.openChannel();
  await laptop.say("Before");
  await linkInto(laptop, phone, "Write down the words");
  const words = await showWords(laptop);
  await phone.openChannel();
  await expect(phone.message("Before")).toBeVisible();

  const passphrase = laptop.page.getByLabel("Recovery passphrase", { exact: true });
  await openAdvanced(laptop);
  await press(laptop, "Protect words …");
  await laptop.page.getByLabel("Your recovery words").fill(words);
  await passphrase.fill("four cups of tea");
  await press(laptop, "Save");
  await press(laptop, /^Revoke /);
  await passphrase.fill("four cups of coffee");
  await press(laptop, "Continue");
  await expect(laptop.page.getByText("Incorrect passphrase.")).toBeVisible();
  await passphrase.fill("four cups of tea");
  await press(laptop, "Continue");
  await press(laptop, "Revoke device");
  await expect(laptop.page.getByRole("list", { name: "Revocation progress" })).toContainText(
    "keys have changed",
  );
  await press(laptop, "Close");
  await laptop.say("After");
  await untilIdle(laptop);
  await laptop.page.close();

  await expect(phone.page.getByText("This device was revoked")).toBeVisible();
  await expect(await phone.openOutbox()).toContainText("just before this device was revoked");
  await phone.syncPill.click();
  await phone.openSettings("Devices and recovery");
  await press(phone, "Erase this device …");
  await press(phone, "Erase and start over");
  await recoverWith(phone, words);
  await phone.openChannel();
  await expect(phone.message("After")).toBeVisible();
});

test("a guest link invalidated by a device revocation is replaced with a new one", async ({
  browser,
}) => {
  const [laptop, phone] = [
    await openTab(await browser.newContext(), relay.origin),
    await openTab(await browser.newContext(), relay.origin),
  ];
  await laptop.introduce("Ana");
  await laptop.createSpace("Garden");
  await laptop.newNote("Plan");
  const old = await createEditLink(laptop);
  await linkInto(laptop, phone);
  await untilIdle(laptop, phone);
  await phone.page.close();
  await laptop.openSettings("Devices and recovery");
  await revokeOther(laptop);
  await untilIdle(laptop);
  await laptop.page.reload();

  await openAudience(laptop);
  const guests = laptop.page.getByRole("region", { name: "Guests" });
  await expect(guests).toContainText("This link to edit has ended");
  await expect(guests.getByRole("button", { name: "Copy link" })).toHaveCount(0);
  await press(laptop, "Replace link");
  await expect(guests.getByRole("button", { name: "Copy link" })).toBeVisible();
  expect(await guests.getByLabel("Link to edit").inputValue()).not.toBe(old);
});
