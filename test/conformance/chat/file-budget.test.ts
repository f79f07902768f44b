/**
 * The budget for files on a device, and the files that it must not evict.
 *
 * @module-tag slow
 */
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import type { Space } from "@skein/client/engine/space.ts";
import { lackingFilesText } from "@skein/client/views/devices/backup-text.ts";
import { createFileDownloader } from "@skein/client/runtime/api/file-downloader.ts";
import {
  changeStorageSettings,
  onStorageSettings,
  readStorageSettings,
  setKeptOffline,
} from "@skein/client/runtime/files/storage-settings-api.ts";
import { fileUsage } from "@skein/client/runtime/files/storage-usage-api.ts";
import { relayLimits } from "@skein/server/limits/limits.ts";
import type { AttachedFile } from "@skein/shared/chat/file.ts";
import { dayMs } from "@skein/shared/crdt/op/expiry.ts";
import type { ObjectRef } from "@skein/shared/crypto/encrypted-object.ts";
import { DeviceFileStore } from "@skein/shared/device/file-store.ts";
import { stores } from "@skein/shared/device/stores.ts";
import {
  another,
  eventually,
  openGeneral,
  type Person,
  spaceOf,
  type Talker,
  talking,
} from "../../support/app-people.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";
import { directMessage, untilHas, wipe } from "../../support/hosting.ts";
import { untilIdle } from "../../support/idle.ts";
import { serveStorage } from "../../support/relay-storage-routes.ts";

const minuteMs = 60_000;
const fileBytes = 1_000;

let world: AppWorld;
let relay: RelayHost;
beforeEach(() => {
  world = new AppWorld();
  world.relayTickMs = 1_000;
  world.fileGraceMs = 500;
  relay = world.relay();
  serveStorage(world, relay);
});
afterEach(() => world.end());

const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

async function stored(space: Space, text: string): Promise<ObjectRef> {
  const content = new Blob([text.padEnd(fileBytes)]);
  return (await space.files()).keep(content, () => {}, new AbortController().signal);
}

async function uploaded(space: Space, name: string, preview?: ObjectRef): Promise<AttachedFile> {
  const object = await stored(space, name);
  const file = { name, object, preview: preview && { width: 1, height: 1, object: preview } };
  await (await space.files()).say([file]);
  await expect.poll(() => space.core.outgoing.get().size, eventually).toBe(0);
  return file;
}

async function send({ space, channel }: Talker, name: string): Promise<AttachedFile> {
  const file = await uploaded(space, name);
  await channel.post("", undefined, [file]);
  return file;
}

/** Downloads a file if necessary, and returns its text. */
async function view(space: Space, { object }: Pick<AttachedFile, "object">) {
  const files = await space.files();
  await createFileDownloader()(files, object);
  return (await (await files.open(object, ""))?.text())?.trim();
}

async function namesOn({ space }: Pick<Person, "space">): Promise<string[]> {
  return (await (await space.files()).here()).map(({ file }) => file.name).toSorted();
}

async function limit({ browser, tab }: Person, files: number, limitsAll = false): Promise<void> {
  await untilIdle(browser);
  await sleep(1_000);
  await changeStorageSettings(tab.app, () => ({ budgetBytes: files * fileBytes, limitsAll }));
}

/** Ana owns the space, and Ben has downloaded her files in this order. */
async function withDownloads(...names: string[]) {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const files: AttachedFile[] = [];
  for (const name of names) files.push(await send(ana, name));
  await untilIdle(ana.browser, ben.browser);
  for (const file of files) await view(ben.space, file);
  return { ana, ben, files, file: files[0]! };
}

const isAtRelay = async ({ tag }: Space, { object }: AttachedFile): Promise<boolean> =>
  (await relay.store.blob(tag, object.chunks[0]!)) !== undefined;

describe("the budget", () => {
  it("evicts the least recently opened files, and downloads them again on demand", async () => {
    const { ben, files, file } = await withDownloads("a", "b", "c", "d");
    await sleep(minuteMs);
    await (await ben.space.files()).open(file.object, "");
    await limit(ben, 2);
    expect(await namesOn(ben)).toEqual(["a", "d"]);
    const { kv } = ben.tab.app.device;
    expect(await fileUsage(kv, [ben.space.tag])).toEqual({ usedBytes: 2_000, missing: 2 });
    const [chunk] = files[1]!.object.chunks;
    expect(await new DeviceFileStore(kv, ben.space.tag).chunk(chunk!)).toBeUndefined();
    expect(await view(ben.space, files[1]!)).toBe("b");
  });

  it("is enforced soon after the app opens, and all tabs learn of it", async () => {
    const [ana, ben] = await talking(world, "Ana", "Ben");
    await limit(ben, 0);
    const late = await send(ana, "late");
    ben.tab.close();
    const tabs = [await another(ben), await another(ben)];
    await view(tabs[1]!.space, late);
    const places = await Promise.all(
      tabs.map(async ({ space }) => (await space.files()).place(late.object)),
    );
    const kinds = () => places.map((place) => place.get().kind);
    await expect.poll(kinds, eventually).toEqual(["here", "here"]);
    await sleep(35_000);
    expect(kinds()).toEqual(["away", "away"]);
  });

  it("spares a file for as long as another tab shows it", { timeout: 90 * minuteMs }, async () => {
    world.fileGraceMs = undefined;
    const { ana, ben, file } = await withDownloads("shown", "closed");
    ana.tab.close();
    const release = (await (await another(ben)).space.files()).hold(file.object);
    await limit(ben, 0);
    expect(await namesOn(ben)).toEqual(["closed", "shown"]);
    world.aheadMs += 55 * minuteMs;
    await sleep(11 * minuteMs);
    await limit(ben, 0);
    expect(await namesOn(ben)).toEqual(["shown"]);
    release();
  });

  it("evicts a newer file in place of one that the relay lacks", async () => {
    const { ana, ben, file } = await withDownloads("lost", "b", "c");
    await sleep(15_000);
    await relay.store.dropBlobs(ana.space.tag, file.object.chunks, Number.MAX_SAFE_INTEGER);
    await limit(ben, 2);
    expect(await namesOn(ben)).toEqual(["c", "lost"]);
  });

  it("keeps renewing the lease of an evicted file", async () => {
    const { ana, ben, file } = await withDownloads("a");
    await limit(ben, 0);
    for (const { tab } of [ana, ben]) tab.close();
    world.aheadMs += 40 * dayMs;
    const back = await another(ben);
    await sleep(20_000);
    expect(await namesOn(back)).toEqual([]);
    expect(await relay.store.sweepBlobs(world.env.clock.now() + 29 * dayMs, 100)).toBe(0);
    expect(await view(back.space, file)).toBe("a");
  });

  it("leaves a file that no owner downloaded with its author, who refills a wiped relay", async () => {
    const [ana, ben, cem] = await talking(world, "Ana", "Ben", "Cem");
    const file = await send(ben, "Ben's");
    await view(cem.space, file);
    for (const each of [ana, ben, cem]) await limit(each, 0);
    expect(await Promise.all([ana, ben, cem].map(namesOn))).toEqual([[], ["Ben's"], []]);
    wipe(relay);
    await expect.poll(() => isAtRelay(ana.space, file), eventually).toBe(true);
    expect(await view(cem.space, file)).toBe("Ben's");
  });

  it("applies to an owner's and an author's files only on request", async () => {
    const { ana, ben } = await withDownloads("Ana's");
    await view(ana.space, await send(ben, "Ben's"));
    await limit(ana, 0);
    expect(await namesOn(ana)).toEqual(["Ana's", "Ben's"]);
    await limit(ana, 0, true);
    expect(await namesOn(ana)).toEqual([]);
  });

  it("reads the first version of its settings", async () => {
    const [{ tab, space }] = await talking(world, "Ana");
    const value = { budgetBytes: 250_000_000, limitsAll: true, keptOffline: [space.tag] };
    await tab.app.device.kv.write([stores.meta], "strict", async (tx) => {
      tx.put(stores.meta, "file storage", { form: 1, value });
    });
    expect(await readStorageSettings(tab.app.device.kv)).toEqual(value);
  });
});

describe("the budget evicts nothing", () => {
  it("of a member who has become an owner, even after a demotion", async () => {
    const { ana, ben } = await withDownloads("a");
    for (const role of ["owner", "editor"] as const) {
      await ana.space.setRole(ben.space.core.me, role);
      await expect.poll(() => ben.space.myRole.get(), eventually).toBe(role);
      await sleep(10_000);
      await limit(ben, 0);
      expect(await namesOn(ben)).toEqual(["a"]);
    }
  });

  it.each(["removed", "read-only"])("that a member sent who is now %s", async (state) => {
    const [ana, ben, cem] = await talking(world, "Ana", "Ben", "Cem");
    for (const file of [await send(cem, "Cem's"), await send(ana, "Ana's")])
      await view(ben.space, file);
    await untilIdle(ana.browser, ben.browser, cem.browser);
    const { me } = cem.space.core;
    await (state === "removed" ? ana.space.removeMember(me) : ana.space.setRole(me, "reader"));
    await sleep(10_000);
    await limit(ben, 0);
    expect(await namesOn(ben)).toEqual(["Cem's"]);
  });

  it("of a removed member, even on request", async () => {
    const { ana, ben, file } = await withDownloads("a");
    await ana.space.removeMember(ben.space.core.me);
    await expect.poll(() => ben.space.isRemoved.get(), eventually).toBe(true);
    await limit(ben, 0, true);
    await (await ben.space.files()).free([file.object]);
    expect(await namesOn(ben)).toEqual(["a"]);
  });

  it("of a conversation, unless it applies to all files", async () => {
    const [ana, ben] = await talking(world, "Ana", "Ben");
    const direct = await directMessage(ana, ben, "Hello");
    const file = await send({ ...ana, space: direct, channel: await openGeneral(direct) }, "a");
    const space = await untilHas(ben.tab, direct);
    await view(space, file);
    await limit(ben, 0);
    expect(await namesOn({ space })).toEqual(["a"]);
    await limit(ben, 0, true);
    expect(await namesOn({ space })).toEqual([]);
  });

  it("of a note, and no preview", async () => {
    const [ana, ben] = await talking(world, "Ana", "Ben");
    const note = await ana.space.notes.open(await ana.space.catalog.createNote("Bees"));
    const map = await uploaded(ana.space, "map");
    await note.files.attach([map]);
    await note.close();
    const photo = await uploaded(ana.space, "photo", await stored(ana.space, "small"));
    await ana.channel.post("", undefined, [photo]);
    for (const each of [map, photo, photo.preview!]) await view(ben.space, each);
    await limit(ben, 0);
    expect(await namesOn(ben)).toEqual(["map"]);
    expect(await (await ben.space.files()).open(photo.preview!.object, "")).toBeDefined();
  });

  it("on a peer", async () => {
    world.keepsFiles = true;
    const { ben } = await withDownloads("a");
    await limit(ben, 0, true);
    expect(await namesOn(ben)).toEqual(["a"]);
  });

  it("without a relay", async () => {
    const { ben } = await withDownloads("a");
    relay.stop();
    await limit(ben, 0, true);
    expect(await namesOn(ben)).toEqual(["a"]);
  });

  it("if the relay's blobs expire", async () => {
    serveStorage(world, relay, { ...relayLimits, leaseMs: 7 * dayMs });
    const { ben } = await withDownloads("a");
    expect(await (await ben.space.files()).relayUsage()).toMatchObject({ idleFileDays: 7 });
    await limit(ben, 0, true);
    expect(await namesOn(ben)).toEqual(["a"]);
  });
});

describe("a request to free files", () => {
  it("spares a file that the relay lists but cannot read", async () => {
    const { ana, file, files } = await withDownloads("damaged", "intact");
    const read = relay.store.blob.bind(relay.store);
    relay.store.blob = async (space, id) =>
      id === file.object.chunks[0] ? undefined : read(space, id);
    await (await ana.space.files()).free(files.map(({ object }) => object));
    expect(await namesOn(ana)).toEqual(["damaged"]);
  });

  it("spares a file that is back in a draft, and the chunks that it shares", async () => {
    const { ana, file } = await withDownloads("a");
    const other = await send(ana, "b");
    const store = new DeviceFileStore(ana.space.core.device.kv, ana.space.tag);
    const forged = { ...file.object, chunks: [...file.object.chunks, ...other.object.chunks] };
    await store.keep({ object: forged, as: "whole", atMs: 0 });
    await store.unsay([file.object], 0);
    const files = await ana.space.files();
    expect(await files.free([file.object, forged])).toHaveLength(1);
    expect(await files.open(file.object, "")).toBeDefined();
  });
});

describe("a space that is kept offline", () => {
  it("is announced to the device's other tabs", async () => {
    const { ben } = await withDownloads();
    const listener = vi.fn<() => void>();
    onStorageSettings((await another(ben)).tab.app, listener);
    await setKeptOffline(ben.tab.app, ben.space.tag, true);
    await expect.poll(() => listener.mock.calls.length, eventually).toBe(1);
  });

  it("downloads old and new files, also in conversations, and frees none", async () => {
    const [ana, ben] = await talking(world, "Ana", "Ben");
    const direct = await directMessage(ana, ben, "Hello");
    await send({ ...ana, space: direct, channel: await openGeneral(direct) }, "private");
    const old = await send(ana, "old");
    await untilHas(ben.tab, direct);
    await untilIdle(ana.browser, ben.browser);
    await setKeptOffline(ben.tab.app, ben.space.tag, true);
    await expect.poll(() => namesOn(ben), eventually).toEqual(["old"]);
    ben.tab.close();
    const back = await another(ben);
    await send(ana, "new");
    await expect.poll(() => namesOn(back), eventually).toEqual(["new", "old"]);
    expect(await namesOn({ space: spaceOf(back.tab, direct.tag) })).toEqual(["private"]);
    await limit(back, 0, true);
    expect(await (await back.space.files()).free([old.object])).toEqual([]);
    expect(await namesOn(back)).toEqual(["new", "old"]);
  });

  it("stops downloading when that is turned off, except the files that a view wants", async () => {
    const [ana, ben] = await talking(world, "Ana", "Ben");
    const [wanted] = [await send(ana, "wanted"), await send(ana, "other")];
    await untilIdle(ana.browser, ben.browser);
    await ben.tab.app.setOffline(true);
    await setKeptOffline(ben.tab.app, ben.space.tag, true);
    (await ben.space.files()).fetch(wanted.object);
    await sleep(500);
    await setKeptOffline(ben.tab.app, ben.space.tag, false);
    await ben.tab.app.setOffline(false);
    await sleep(10_000);
    expect(await namesOn(ben)).toEqual(["wanted"]);
  });
});

describe("after an eviction", () => {
  it("an export downloads the file", async () => {
    const { ben } = await withDownloads("a.txt");
    await limit(ben, 0);
    expect(await namesOn(ben)).toEqual([]);
    const write = vi.fn<(path: string, bytes: string | AsyncIterable<Uint8Array>) => Promise<void>>(
      async (_path, bytes) => void (typeof bytes === "string" || (await Array.fromAsync(bytes))),
    );
    const exported = await ben.space.exportTo({ write }, { bring: createFileDownloader() });
    expect(exported.missing).toBe(0);
    expect(write).toHaveBeenCalledWith("files/general/a.txt", expect.anything());
  });

  it("a backup names the space whose files it lacks", async () => {
    const { ben } = await withDownloads("a");
    const cheap = { passphrase: "four cups of tea", cost: { memoryKib: 64, passes: 1, lanes: 1 } };
    expect(lackingFilesText(await ben.tab.app.backups.backUp(cheap))).toBeUndefined();
    await limit(ben, 0);
    expect(lackingFilesText(await ben.tab.app.backups.backUp(cheap))).toContain("Garden");
  });
});
