/**
 * A small space, which has no snapshot, after more key rotations than an invite holds.
 *
 * @module-tag slow
 */
import { expect, it, onTestFinished, vi } from "vitest";
import { createFileDownloader } from "@skein/client/runtime/api/file-downloader.ts";
import type { Space } from "@skein/client/engine/space.ts";
import { keysToHand } from "@skein/client/engine/core/key-record.ts";
import { compareBytes, toHex } from "@skein/shared/bytes/bytes.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { OwnRegisterStore } from "@skein/shared/device/own-register-store.ts";
import { decodeKeyPage, encodeKeyPage } from "@skein/shared/space/key-pages.ts";
import {
  another,
  arrive,
  eventually,
  inviteFrom,
  joined,
  openGeneral,
  spaceOf,
  talking,
  textsIn,
  untilNewKeys,
} from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";

const removals = 200;

it("a new member and a recovered device can read the whole history after 200 member removals", async () => {
  const world = new AppWorld();
  onTestFinished(() => world.end());
  world.relay();
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const { core, tag } = ana.space;
  const files = await ana.space.files();
  ben.tab.close();
  const said: string[] = [];
  // Readmitting one member rotates as often as removing 200, without 200 devices.
  for (let count = 1; count <= removals; count++) {
    if (count > 1) await ana.space.setRole(ben.space.core.me, "editor");
    await core.untilApplied(core.head.get());
    await ana.space.removeMember(ben.space.core.me);
    await core.untilApplied(core.head.get());
    if (count % 10 !== 0) continue;
    await untilNewKeys(ana.space, count + 1);
    const text = `After ${count}`;
    const object = await files.keep(new Blob([text]), () => {}, new AbortController().signal);
    const attached = [{ name: "count.txt", object, preview: undefined }];
    await files.say(attached);
    await ana.channel.post(text, undefined, attached);
    said.push(text);
  }
  await vi.waitFor(() => expect(ana.space.sync.get().equal).toBe(true), eventually);
  const [link, words] = [await inviteFrom(ana.space), await ana.tab.app.account.recoveryWords()];
  await untilIdle(ana.browser);
  // Nobody is online to answer a key request.
  ana.tab.close();

  // Until the log explains the newest key, a device combines it with the last key that the log does
  // explain. Which combinations it has stored therefore depends on how the log arrived.
  const hers = core.record.get().contentKeys;
  const combinations = new Set(
    hers.slice(0, -1).map((key) => {
      const parts = [key, ...hers.slice(-1)].sort(compareBytes);
      return toHex(core.device.suite.hash("skein/joined-content-keys", ...parts));
    }),
  );
  const readsAll = async (space: Space): Promise<void> => {
    const channel = await vi.waitFor(() => openGeneral(space), eventually);
    await vi.waitFor(() => expect(textsIn(channel)).toEqual(said), eventually);
    const theirs = await space.files();
    const contents = channel.messages
      .get()
      .flatMap((message) => message.files)
      .map(async ({ object }) => {
        await createFileDownloader()(theirs, object);
        return (await theirs.open(object, ""))?.text();
      });
    expect(await Promise.all(contents)).toEqual(said);
    // Its own invites will carry the newest keys, which open the archive.
    const record = space.core.record.get();
    const contentKeys = record.contentKeys.filter((key) => !combinations.has(toHex(key)));
    expect(keysToHand({ ...record, contentKeys })).toEqual(keysToHand(core.record.get()));
  };
  const cleo = await arrive(world, "Cleo");
  await readsAll(await joined(cleo.tab, link));
  cleo.tab.close();
  const recovered = await world.browser("Ana’s new phone").tab();
  expect(await recovered.app.account.link(words)).toBe("restored");
  await readsAll(await vi.waitFor(() => spaceOf(recovered, tag), eventually));
}, 420_000);

it("a new member ignores forged keys in the archive of old encryption keys, and can still read messages", async () => {
  const invented = Array.from({ length: 250 }, (_, at) => new Uint8Array(32).fill(at));
  const inventedIn = ({ core }: Space): number =>
    core.record.get().contentKeys.filter((key) => new Set(key).size === 1).length;
  // The owner's page has too many keys to be true. Cleo, an editor, publishes a plausible number.
  const { setKeyPage, setProfile } = Object.getOwnPropertyDescriptors(OwnRegisterStore.prototype);
  vi.spyOn(OwnRegisterStore.prototype, "setKeyPage").mockImplementation(function (
    this: OwnRegisterStore,
    page,
    value,
  ) {
    const keys = decodeKeyPage(value);
    if (isMalformed(keys)) throw keys;
    setKeyPage.value?.call(this, page, encodeKeyPage([...invented, ...keys]));
  });
  vi.spyOn(OwnRegisterStore.prototype, "setProfile").mockImplementation(function (
    this: OwnRegisterStore,
    name,
  ) {
    setProfile.value?.call(this, name);
    if (name === "Cleo") setKeyPage.value?.call(this, 0, encodeKeyPage(invented.slice(0, 20)));
  });
  onTestFinished(() => void vi.restoreAllMocks());
  const world = new AppWorld();
  onTestFinished(() => world.end());
  world.relay();
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const { core } = ana.space;
  ben.tab.close();
  for (let count = 1; count <= 100; count++) {
    if (count > 1) await ana.space.setRole(ben.space.core.me, "editor");
    await core.untilApplied(core.head.get());
    await ana.space.removeMember(ben.space.core.me);
    await core.untilApplied(core.head.get());
    if (count % 10 === 0) await untilNewKeys(ana.space, count + 1);
  }
  await ana.channel.post("Last");
  const link = await inviteFrom(ana.space);
  await untilIdle(ana.browser);
  ana.tab.close();

  const cleo = await arrive(world, "Cleo");
  const theirs = await joined(cleo.tab, link);
  const channel = await vi.waitFor(() => openGeneral(theirs), eventually);
  await vi.waitFor(() => expect(textsIn(channel)).toEqual(["Last"]), eventually);
  const { space } = await another(ana);
  await untilIdle(cleo.browser, ana.browser);
  expect([space, theirs].map(inventedIn)).toEqual([0, 0]);
}, 180_000);
