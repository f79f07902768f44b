/**
 * Attachments between whole apps, with only the browser mocked.
 *
 * @module-tag slow
 */
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import * as Y from "yjs";
import type { AttachedFile } from "@skein/shared/chat/file.ts";
import { nameOfObject } from "@skein/shared/crypto/encrypted-object.ts";
import { type StoredFile } from "@skein/shared/device/file-reads.ts";
import { DeviceFileStore } from "@skein/shared/device/file-store.ts";
import { blobId } from "@skein/shared/id/id.ts";
import { createFileDownloader } from "@skein/client/runtime/api/file-downloader.ts";
import { listPictures } from "@skein/client/views/files/list-pictures.ts";
import { accessTo, watchSource } from "@skein/client/views/files/voice-source.ts";
import { Cell } from "@skein/client/platform/observable.ts";
import { Records } from "@skein/shared/device/records.ts";
import { type ExportTarget } from "@skein/client/runtime/api/transfer.ts";
import { exportSpace } from "@skein/client/runtime/export/export-space.ts";
import type { OpenChannel } from "@skein/client/runtime/chat/api.ts";
import type { Space } from "@skein/client/engine/space.ts";
import { textQuery } from "@skein/client/model/search/text-query.ts";
import { QuotaExceeded } from "@skein/server/base/store-errors.ts";
import { openGeneral, spaceOf, together } from "../../support/app-people.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";
import { serveStorage } from "../../support/relay-storage-routes.ts";
import { fileIn, hashOf, looked } from "../../support/attachments.ts";
import { untilIdle } from "../../support/idle.ts";
import { PeerHub } from "../../support/peer-hub.ts";

const eventually = { timeout: 20_000, interval: 10 };
const chunkBytes = 196_608;

let world: AppWorld;
let relay: RelayHost;
beforeEach(() => {
  world = new AppWorld();
  relay = world.relay();
  serveStorage(world, relay);
});
afterEach(() => world.end());

/** Ana's and Ben's browsers, in one space. */
async function pair() {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const browsers = { ana: ana.browser, ben: ben.browser };
  return { ...browsers, anas: ana.tab, bens: ben.tab, tag: ana.space.tag };
}

/** Every chunk is different. */
function film(chunks: number): Uint8Array<ArrayBuffer> {
  const bytes = new Uint8Array(chunks * chunkBytes - 7);
  const words = new Uint32Array(bytes.buffer, 0, bytes.length >> 2);
  for (let at = 0; at < words.length; at += 64) words[at] = at;
  return bytes;
}

async function chosen(space: Space, name: string, bytes: BlobPart): Promise<AttachedFile> {
  const files = await space.files();
  const object = await files.keep(new Blob([bytes]), () => {}, new AbortController().signal);
  return { name, object, preview: undefined };
}

/** Sends as the composer does. */
async function send(space: Space, channel: OpenChannel, text: string, files: AttachedFile[]) {
  await (await space.files()).say(files);
  const posted = await channel.post(text, undefined, files);
  if (posted.kind !== "posted") throw new Error(posted.kind);
  return channel.receipt(posted.message);
}

it("an attachment downloads when opened, and its message counts as sent once it is uploaded", async () => {
  const { anas, bens, tag } = await pair();
  const [here, there] = [spaceOf(anas, tag), spaceOf(bens, tag)];
  const [mine, theirs] = [await openGeneral(here), await openGeneral(there)];
  const letRelayKeep = Promise.withResolvers<void>();
  const { store } = relay;
  const put = store.putBlob.bind(store);
  store.putBlob = async (...blob) => {
    await letRelayKeep.promise;
    return put(...blob);
  };

  const bytes = film(3);
  const receipt = await send(here, mine, "", [await chosen(here, "film.mp4", bytes)]);
  const file = await fileIn(theirs);
  expect(theirs.messages.get().at(-1)).toMatchObject({ text: "", files: [{ name: "film.mp4" }] });
  // Ben has the message, and nobody has the file.
  const core = anas.app.space(tag)?.core;
  const isStored = () => expect(core?.sent.get().storedTo).toBe(core?.head.get());
  await vi.waitFor(isStored, eventually);
  expect(here.sync.get()).toMatchObject({ waiting: 1, sendsFiles: true, equal: false });
  expect(receipt.get()).toMatchObject({ level: "waiting", waitsFor: "file" });
  expect(mine.info(mine.messages.get().at(-1)?.key ?? "").get().sentByMs).toBeUndefined();
  const transfers = (await there.files()).place(file.object);
  (await there.files()).fetch(file.object);
  await vi.waitFor(
    () => expect(transfers.get()).toMatchObject({ transfer: { stands: "nowhere" } }),
    eventually,
  );

  const own = await here.files();
  expect(await own.free([file.object])).toEqual([]);
  letRelayKeep.resolve();
  await vi.waitFor(() => expect(receipt.get().level).toBe("delivered"), eventually);
  expect(await looked(there, file)).toBe(hashOf(bytes));

  // Storage is freed by deleting files that can be downloaded again.
  expect(await own.here()).toMatchObject([{ authorName: "Ana", file }]);
  expect(await own.free([file.object])).toEqual([nameOfObject(file.object)]);
  expect(await own.here()).toEqual([]);
  expect(await own.open(file.object, "")).toBeUndefined();
  expect(await looked(here, file)).toBe(hashOf(bytes));
});

it("an upload resumes after two relay crashes and a tab reload", async () => {
  const { ana, anas, bens, tag } = await pair();
  const chunks = 40;
  const bytes = film(chunks);
  let [kept, given] = [0, 0];
  const [putsUntil, getsUntil] = [[12, 25], [45]];
  const { store } = relay;
  const [put, get] = [store.putBlob.bind(store), store.blob.bind(store)];
  const killAt = (count: number, at: number[]) => {
    if (count !== at[0]) return;
    at.shift();
    relay.stop();
    setTimeout(() => relay.start(), 50);
  };
  store.putBlob = async (...blob) => {
    const answer = await put(...blob);
    killAt(++kept, putsUntil);
    return answer;
  };
  store.blob = async (...blob) => {
    killAt(++given, getsUntil);
    return get(...blob);
  };

  const before = spaceOf(anas, tag);
  const file = await chosen(before, "film.mp4", bytes);
  await send(before, await openGeneral(before), "Our film", [file]);
  await vi.waitFor(() => expect(kept).toBeGreaterThan(18), eventually);
  anas.die();
  const here = spaceOf(await ana.tab(), tag);
  const mine = await openGeneral(here);
  const receipt = mine.receipt(mine.messages.get().at(-1)?.key ?? "");
  expect(receipt.get().level).toBe("waiting");
  await vi.waitFor(() => expect(receipt.get().level).not.toBe("waiting"), eventually);
  expect(putsUntil).toEqual([]);

  const there = spaceOf(bens, tag);
  const theirs = await openGeneral(there);
  expect(await looked(there, await fileIn(theirs))).toBe(hashOf(bytes));
  // Only the chunks in flight at each interruption are sent again.
  expect(kept).toBeLessThanOrEqual(chunks + 3 * 4);
  expect(given).toBeLessThanOrEqual(chunks + 4);
});

it("a channel's picture list finds pictures on both sides of 70 voice messages, and leaves the voice messages out", async () => {
  const [{ space }] = await together(world, "Ana");
  const channel = await openGeneral(space);
  const post = async (...names: string[]): Promise<AttachedFile[]> => {
    const kept = await Promise.all(names.map((name) => chosen(space, name, name)));
    const files = kept.map((file) => ({
      ...file,
      preview: { width: 1, height: 1, object: file.object },
    }));
    await send(space, channel, "", files);
    return files;
  };
  await post("a.png", "b.png");
  for (let count = 0; count < 7; count++)
    await post(...Array<string>(10).fill("Voice message.m4a"));
  const [last] = await post("c.png");
  await vi.waitFor(async () => {
    const listed = await listPictures([{ space, id: channel.id }], nameOfObject(last!.object));
    expect(listed.map(({ file }) => file.name)).toEqual(["a.png", "b.png", "c.png"]);
  }, eventually);
});

it("deleting a message deletes its attachment everywhere", async () => {
  const { anas, bens, tag } = await pair();
  const [here, there] = [spaceOf(anas, tag), spaceOf(bens, tag)];
  const [mine, theirs] = [await openGeneral(here), await openGeneral(there)];
  await send(here, mine, "For Ben", [await chosen(here, "letter.txt", "secret")]);
  const file = await fileIn(theirs);
  await looked(there, file);
  const sought = textQuery("has:file letter", { members: [], documents: [] });
  const isFound = async () => expect((await here.search(sought))?.texts).toHaveLength(1);
  await vi.waitFor(isFound, eventually);
  const { files: listed } = await (await there.files()).list(theirs.id);
  expect(listed).toMatchObject([{ authorName: "Ana", file: { name: "letter.txt" } }]);
  expect(await theirs.reach(listed[0]?.message ?? "")).toBe(theirs.messages.get().at(-1)?.key);
  mine.remove(mine.messages.get().at(-1)?.key ?? "");
  expect((await (await here.files()).list(mine.id)).files).toEqual([]);
  here.removals.finish();
  mine.close();
  await vi.waitFor(() => expect(theirs.messages.get().at(-1)?.isDeleted).toBe(true), eventually);
  expect(theirs.messages.get().at(-1)?.files).toEqual([]);
  expect(await (await there.files()).list(theirs.id)).toEqual({ files: [], before: undefined });
  for (const space of [here, there]) {
    const files = await space.files();
    await vi.waitFor(
      async () => expect(await files.open(file.object, "")).toBeUndefined(),
      eventually,
    );
  }
});

it("deleting a message stops its attachment's download, even one in progress", async () => {
  const { anas, bens, tag } = await pair();
  const [here, there] = [spaceOf(anas, tag), spaceOf(bens, tag)];
  const [mine, theirs] = [await openGeneral(here), await openGeneral(there)];
  const [letter, other] = [
    await chosen(here, "letter.txt", "secret"),
    await chosen(here, "b", "b"),
  ];
  const receipt = await send(here, mine, "For Ben", [letter]);
  await vi.waitFor(() => expect(receipt.get().level).toBe("delivered"), eventually);
  const letRelayGive = Promise.withResolvers<void>();
  const get = relay.store.blob.bind(relay.store);
  relay.store.blob = async (...blob) => {
    await letRelayGive.promise;
    return get(...blob);
  };
  const files = await there.files();
  const place = files.place(letter.object);
  files.fetch(letter.object);
  const isComing = () => expect(place.get()).toMatchObject({ transfer: { way: "in" } });
  await vi.waitFor(isComing, eventually);
  mine.remove(mine.messages.get().at(-1)?.key ?? "");
  here.removals.finish();
  mine.close();
  await vi.waitFor(() => expect(theirs.messages.get().at(-1)?.isDeleted).toBe(true), eventually);
  await vi.waitFor(() => expect(place.get()).toMatchObject({ transfer: undefined }), eventually);
  letRelayGive.resolve();
  const sent = await send(here, await openGeneral(here), "", [other]);
  await vi.waitFor(() => expect(sent.get().level).toBe("delivered"), eventually);
  await looked(there, other);
  expect(await files.open(letter.object, "")).toBeUndefined();
});

it("frees an attachment's storage if the tab crashed right after its message was deleted", async () => {
  const { ana, anas, tag } = await pair();
  const space = spaceOf(anas, tag);
  const mine = await openGeneral(space);
  const letter = await chosen(space, "letter.txt", "secret");
  const receipt = await send(space, mine, "For Ben", [letter]);
  await vi.waitFor(() => expect(receipt.get().level).toBe("delivered"), eventually);
  const [disk] = ana.disks.values();
  if (disk === undefined) throw new Error("no disk");
  const shelf = new DeviceFileStore(disk.open(), tag);
  const drop = vi.spyOn(DeviceFileStore.prototype, "drop").mockReturnValue(new Promise(() => {}));
  onTestFinished(() => drop.mockRestore());
  mine.remove(mine.messages.get().at(-1)?.key ?? "");
  space.removals.finish();
  mine.close();
  await vi.waitFor(() => expect(drop).toHaveBeenCalled(), eventually);
  anas.die();
  drop.mockRestore();
  expect(await shelf.all()).toHaveLength(1);
  world.aheadMs += 8 * 24 * 3_600_000;
  const after = spaceOf(await ana.tab(), tag);
  // Leases are renewed once a week, a minute after a device connects.
  await vi.waitFor(async () => {
    world.aheadMs += 2_000;
    after.network.syncNow();
    expect(await shelf.all()).toEqual([]);
  }, eventually);
});

it("frees the storage of old unfinished downloads and unsent attachments", async () => {
  const { ana, anas, tag } = await pair();
  const space = spaceOf(anas, tag);
  const kept = await chosen(space, "a", "a");
  await chosen(space, "b", "b");
  const part = await chosen(space, "c", "c");
  const drafted = await chosen(space, "d", "d");
  const files = await space.files();
  await files.intoDraft(space.core.documents.general, drafted, 1);
  // The tab crashes partway through a large file.
  const isReading = Promise.withResolvers<void>();
  const large = new Blob([film(9)]);
  const slice = (from?: number, to?: number) => {
    if ((from ?? 0) < 8 * chunkBytes) return large.slice(from, to);
    isReading.resolve();
    return { arrayBuffer: () => new Promise<never>(() => {}) } as unknown as Blob;
  };
  void files.keep({ size: large.size, slice }, () => {}, new AbortController().signal);
  await isReading.promise;
  anas.die();
  const [disk] = ana.disks.values();
  if (disk === undefined) throw new Error("no disk");
  const shelf = new DeviceFileStore(disk.open(), tag);
  const atMs = Date.now() - 31 * 24 * 3_600_000;
  const isKept = (row: StoredFile) => nameOfObject(row.object) === nameOfObject(kept.object);
  const begun = (await shelf.all()).filter((row) => !isKept(row));
  for (const row of begun) await shelf.keep({ ...row, atMs });
  await shelf.keep({ object: part.object, as: "coming", atMs });
  await ana.tab();
  const left = async () => (await shelf.all()).map(({ object }) => nameOfObject(object)).toSorted();
  const stays = [kept, drafted].map(({ object }) => nameOfObject(object)).toSorted();
  await vi.waitFor(async () => expect(await left()).toEqual(stays), eventually);
  const gone = begun.filter(({ object }) => !stays.includes(nameOfObject(object)));
  expect(gone.flatMap(({ object }) => object.chunks)).toHaveLength(2 + 8);
  for (const id of gone.flatMap(({ object }) => object.chunks)) {
    expect(await shelf.chunk(id)).toBeUndefined();
  }
});

it("an attachment is sent only if it is fully stored, and cannot be discarded while sending", async () => {
  const { anas, tag } = await pair();
  const space = spaceOf(anas, tag);
  const files = await space.files();
  const channel = space.core.documents.general;
  const [kept, forgotten] = [await chosen(space, "a", "a"), await chosen(space, "b", "b")];
  await files.discard(channel, forgotten);
  expect(await files.say([kept, forgotten])).toEqual([forgotten]);
  expect(space.core.outgoing.get().size).toBe(0);
  expect(await files.say([kept])).toEqual([]);
  await files.discard(channel, kept);
  expect(await files.open(kept.object, "")).toBeDefined();
});

it("a member cannot delete another's attachment by referencing it in their own message", async () => {
  const { anas, bens, tag } = await pair();
  const [here, there] = [spaceOf(anas, tag), spaceOf(bens, tag)];
  const [mine, theirs] = [await openGeneral(here), await openGeneral(there)];
  const bytes = film(9);
  const sent = await chosen(here, "film.mp4", bytes);
  let hasRoom = false;
  const put = relay.store.putBlob.bind(relay.store);
  relay.store.putBlob = async (space, id, ...rest) => {
    if (!hasRoom && sent.object.chunks.includes(id)) throw new QuotaExceeded();
    return put(space, id, ...rest);
  };
  const receipt = await send(here, mine, "My film", [sent]);
  const file = await fileIn(theirs);

  const { key: theirKey, chunks } = file.object;
  const key = theirKey.map((byte) => byte ^ 1);
  const first = { key, size: chunkBytes, chunks: chunks.slice(0, 1) };
  const nobodys = blobId(new Uint8Array(32));
  const more = { key, size: 10 * chunkBytes, chunks: [nobodys, ...chunks] };
  const preview = { width: 8, height: 8, object: first };
  const letter = await chosen(there, "letter.txt", "secret");
  await (await there.files()).say([letter]);
  const made = { name: "more.mp4", object: more, preview: undefined };
  await theirs.post("Mine now", undefined, [{ ...file, preview }, made, letter]);
  const last = () => mine.messages.get().at(-1);
  await vi.waitFor(() => expect(last()?.text).toBe("Mine now"), eventually);
  const own = await here.files();
  for (const [object, end] of [
    [first, { kind: "here" }],
    [more, { kind: "away", transfer: { stands: "nowhere" } }],
  ] as const) {
    const place = own.place(object);
    own.fetch(object);
    await vi.waitFor(() => expect(place.get()).toMatchObject(end), eventually);
    expect(await own.open(object, "")).toBeUndefined();
  }
  await looked(here, letter);

  theirs.remove(theirs.messages.get().at(-1)?.key ?? "");
  there.removals.finish();
  theirs.close();
  const isGone = async () => expect(await own.open(letter.object, "")).toBeUndefined();
  await vi.waitFor(isGone, eventually);
  expect(receipt.get()).toMatchObject({ level: "waiting", waitsFor: "file" });
  hasRoom = true;
  here.network.syncNow();
  await vi.waitFor(() => expect(receipt.get().level).toBe("delivered"), eventually);
  expect(await looked(there, file)).toBe(hashOf(bytes));
});

it("an attachment still opens after the device cleans up an incomplete forged file that reuses its data", async () => {
  const { ana, anas, tag } = await pair();
  const here = spaceOf(anas, tag);
  const bytes = film(3);
  const file = await chosen(here, "film.mp4", bytes);
  const receipt = await send(here, await openGeneral(here), "My film", [file]);
  await vi.waitFor(() => expect(receipt.get().level).toBe("delivered"), eventually);
  relay.stop();
  const chunks = [blobId(new Uint8Array(32)), ...file.object.chunks];
  const made = { key: file.object.key, size: 4 * chunkBytes, chunks };
  const shelf = new DeviceFileStore(here.core.device.kv, tag);
  await shelf.keep({ object: made, as: "whole", atMs: Date.now() });
  expect(await (await here.files()).open(made, "")).toBeUndefined();
  expect(await looked(here, file)).toBe(hashOf(bytes));

  await shelf.keep({ object: made, as: "coming", atMs: 0 });
  anas.close();
  const again = spaceOf(await ana.tab(), tag);
  const kept = () => new DeviceFileStore(again.core.device.kv, tag).kept(nameOfObject(made));
  await vi.waitFor(async () => expect(await kept()).toBeUndefined(), eventually);
  expect(await looked(again, file)).toBe(hashOf(bytes));
});

it("an attachment still opens after the device frees the storage of a forged file that reuses part of its data", async () => {
  const { anas, tag } = await pair();
  const here = spaceOf(anas, tag);
  const file = await chosen(here, "film.mp4", film(3));
  const receipt = await send(here, await openGeneral(here), "My film", [file]);
  await vi.waitFor(() => expect(receipt.get().level).toBe("delivered"), eventually);
  const made = { ...file.object, size: chunkBytes, chunks: file.object.chunks.slice(1, 2) };
  await new DeviceFileStore(here.core.device.kv, tag).keep({ object: made, as: "whole", atMs: 0 });
  const files = await here.files();
  expect(await files.free([made])).toEqual([nameOfObject(made)]);
  expect(await files.open(file.object, "")).toBeDefined();
});

it("downloads an attachment again if a stored chunk is corrupted", async () => {
  const { anas, tag } = await pair();
  const here = spaceOf(anas, tag);
  const bytes = film(3);
  const file = await chosen(here, "film.mp4", bytes);
  const receipt = await send(here, await openGeneral(here), "My film", [file]);
  await vi.waitFor(() => expect(receipt.get().level).toBe("delivered"), eventually);
  const spoilt = file.object.chunks.slice(1).map((id) => ({ id, bytes: new Uint8Array(9) }));
  await new DeviceFileStore(here.core.device.kv, tag).put(spoilt);
  expect(await (await here.files()).open(file.object, "")).toBeUndefined();
  expect(await looked(here, file)).toBe(hashOf(bytes));
});

it("an opened attachment arrives even if the downloading tab crashes", async () => {
  const { anas, ben, bens, tag } = await pair();
  const here = spaceOf(anas, tag);
  const bytes = film(3);
  await send(here, await openGeneral(here), "", [await chosen(here, "film.mp4", bytes)]);
  const there = spaceOf(await ben.tab(), tag);
  const file = await fileIn(await openGeneral(there));
  const letRelayGive = Promise.withResolvers<void>();
  const get = relay.store.blob.bind(relay.store);
  relay.store.blob = async (...blob) => {
    await letRelayGive.promise;
    return get(...blob);
  };
  const files = await there.files();
  const place = files.place(file.object);
  files.fetch(file.object);
  const isComing = () => expect(place.get()).toMatchObject({ transfer: { way: "in" } });
  await vi.waitFor(isComing, eventually);
  bens.die();
  letRelayGive.resolve();
  await vi.waitFor(() => expect(place.get().kind).toBe("here"), eventually);
});

it("an attachment counts as sent even if the uploading tab crashes before reporting it", async () => {
  const { ana, anas, tag } = await pair();
  const letRelayKeep = Promise.withResolvers<void>();
  const put = relay.store.putBlob.bind(relay.store);
  relay.store.putBlob = async (...blob) => {
    await letRelayKeep.promise;
    return put(...blob);
  };
  const there = spaceOf(await ana.tab(), tag);
  const file = await chosen(there, "letter.txt", "dear Ben");
  const receipt = await send(there, await openGeneral(there), "", [file]);
  const { core } = spaceOf(anas, tag);
  await vi.waitFor(() => expect(core.outgoing.get().size).toBe(1), eventually);
  ana.muted.add(anas.number);
  letRelayKeep.resolve();
  await vi.waitFor(() => expect(core.outgoing.get().size).toBe(0), eventually);
  anas.die();
  await vi.waitFor(() => expect(receipt.get().level).toBe("delivered"), eventually);
});

it("an attachment transfers directly while the relay is down, and uploads when it is back", async () => {
  world.peers = new PeerHub();
  const { anas, bens, tag } = await pair();
  const [here, there] = [spaceOf(anas, tag), spaceOf(bens, tag)];
  await vi.waitFor(() => expect(here.sync.get().devicesDirect).toBe(1), eventually);
  relay.stop();
  const [mine, theirs] = [await openGeneral(here), await openGeneral(there)];
  const bytes = film(6);
  const receipt = await send(here, mine, "", [await chosen(here, "film.mp4", bytes)]);
  const file = await fileIn(theirs);
  expect(receipt.get()).toMatchObject({ level: "waiting", waitsFor: "file" });
  expect(await looked(there, file)).toBe(hashOf(bytes));
  await vi.waitFor(() => expect(receipt.get().level).toBe("delivered"), eventually);

  relay.start();
  const isThere = file.object.chunks.map(
    (id) => async () => expect(await relay.store.blob(tag, id)).toBeDefined(),
  );
  for (const look of isThere) await vi.waitFor(look, eventually);
});

it("a device that received an attachment directly uploads it once its author is offline", async () => {
  world.peers = new PeerHub();
  const { anas, bens, tag } = await pair();
  const [here, there] = [spaceOf(anas, tag), spaceOf(bens, tag)];
  await vi.waitFor(() => expect(here.sync.get().devicesDirect).toBe(1), eventually);
  // Ben's device has just checked whether the relay has all files.
  await new Records<string, number>(there.core.device.kv, "meta", {
    form: 1,
    upgrade: () => 0,
  }).update(`files/${tag}`, () => Date.now());
  relay.stop();
  const bytes = film(1);
  await send(here, await openGeneral(here), "", [await chosen(here, "film.mp4", bytes)]);
  const file = await fileIn(await openGeneral(there));
  expect(await looked(there, file)).toBe(hashOf(bytes));
  anas.close();
  relay.start();
  await vi.waitFor(() => expect(there.sync.get().network.kind).toBe("connected"), eventually);
  const [chunk = blobId(new Uint8Array(32))] = file.object.chunks;
  // In steps too short for a connection to time out.
  const isThere = async () => {
    world.aheadMs += 10_000;
    there.network.syncNow();
    expect(await relay.store.blob(tag, chunk)).toBeDefined();
  };
  await vi.waitFor(isThere, { timeout: 10_000, interval: 100 });
});

it("an export includes attachments, downloads missing ones and lists unavailable ones", async () => {
  const { anas, bens, tag } = await pair();
  const [here, there] = [spaceOf(anas, tag), spaceOf(bens, tag)];
  const mine = await openGeneral(here);
  const bytes = film(3);
  const [sent, key] = [await chosen(here, "film.mp4", bytes), new Uint8Array(32)];
  await send(here, mine, "Our film", [sent]);
  const lost = { key, size: 8, chunks: [blobId(key)] };
  await mine.post("", undefined, [{ name: "letter.txt", object: lost, preview: undefined }]);
  const theirs = await openGeneral(there);
  await vi.waitFor(() => expect(theirs.messages.get()).toHaveLength(2), eventually);

  const written = new Map<string, string>();
  const target: ExportTarget = {
    async write(path, content) {
      if (typeof content === "string") return void written.set(path, content);
      const chunks: Uint8Array[] = [];
      for await (const chunk of content) chunks.push(chunk);
      written.set(path, hashOf(Buffer.concat(chunks)));
    },
  };
  expect(await exportSpace(there, target, { bring: createFileDownloader(500) })).toMatchObject({
    missing: 1,
  });
  expect([...written.keys()]).toEqual([
    "files/general/film.mp4",
    "channels/general.md",
    "space.json",
  ]);
  expect(written.get("files/general/film.mp4")).toBe(hashOf(bytes));
  expect(written.get("channels/general.md")).toContain("*letter.txt is missing*");
});

it("a note's attachment can be looked up from another note, and a member who connects later extends its expiry at the relay", async () => {
  const { ben, anas, bens, tag } = await pair();
  const [here, there] = [spaceOf(anas, tag), spaceOf(bens, tag)];
  const id = await here.catalog.createNote("Bees");
  const mine = await here.notes.open(id);
  const map = await chosen(here, "map.txt", "behind the shed");
  await (await here.files()).say([map]);
  await mine.files.attach([map]);
  const name = nameOfObject(map.object);
  const [theirs, another] = [await there.notes.open(id), await here.catalog.createNote("A copy")];
  const found = await vi.waitFor(async () => {
    const file = await theirs.files.find(name);
    if (file === undefined) throw new Error("not there yet");
    return file;
  }, eventually);
  expect(found).toEqual(map);
  expect(await looked(there, found)).toBe(hashOf(Buffer.from("behind the shed")));
  expect(await (await there.files()).here()).toMatchObject([{ channel: id, authorName: "Ana" }]);
  // Its reference may have been copied to another note.
  const copy = await here.notes.open(another);
  expect(await copy.files.find(name)).toEqual(map);
  expect(await copy.files.find("00")).toBeUndefined();
  await Promise.all([mine, theirs, copy].map((note) => note.close()));

  anas.die();
  bens.die();
  world.aheadMs += 8 * 24 * 3_600_000;
  const { store } = relay;
  const renewed = new Set<string>();
  const keep = store.keepBlobs.bind(store);
  store.keepBlobs = async (space, blobs, ...rest) => {
    for (const blob of blobs) renewed.add(blob);
    return keep(space, blobs, ...rest);
  };
  const later = spaceOf(await ben.tab(), tag);
  await vi.waitFor(() => {
    world.aheadMs += 2_000;
    later.network.syncNow();
    expect([...renewed]).toEqual(expect.arrayContaining([...map.object.chunks]));
  }, eventually);
});

it("a device that stores everything downloads attachments automatically, including missed ones", async () => {
  const { anas, tag } = await pair();
  const here = spaceOf(anas, tag);
  const mine = await openGeneral(here);
  await send(here, mine, "", [await chosen(here, "before.txt", "before")]);
  world.keepsFiles = true;
  const peer = await world.browser("peer").tab();
  await peer.app.introduce("Peer");
  const open = { role: "editor", expiresMs: undefined, uses: undefined } as const;
  const invite = await here.createInvite(open);
  if (invite.kind !== "link") throw new Error(invite.detail);
  await peer.app.join(invite.url);
  await send(here, mine, "", [await chosen(here, "after.txt", "after")]);
  const files = await spaceOf(peer, tag).files();
  await vi.waitFor(async () => {
    const names = (await files.here()).map(({ file }) => file.name);
    expect(names.toSorted()).toEqual(["after.txt", "before.txt"]);
  }, eventually);
});

it("a conversation's unsent attachment is counted in the status of its parent space", async () => {
  const { anas, tag } = await pair();
  const inner = spaceOf(
    anas,
    await anas.app.conversations.start(tag, { kind: "private", name: "films", others: [] }),
  );
  const letRelayKeep = Promise.withResolvers<void>();
  const put = relay.store.putBlob.bind(relay.store);
  relay.store.putBlob = (...blob) => letRelayKeep.promise.then(() => put(...blob));
  await send(inner, await openGeneral(inner), "", [await chosen(inner, "film.mp4", film(1))]);
  const { sync } = spaceOf(anas, tag);
  await vi.waitFor(() => expect(sync.get().sendsFiles).toBe(true), eventually);
  letRelayKeep.resolve();
  await vi.waitFor(() => expect(sync.get().sendsFiles).toBe(false), eventually);
});

it("an edit can remove an attachment's caption, after which quotes show the file name", async () => {
  const [ana] = await together(world, "Ana");
  const channel = await openGeneral(ana.space);
  await send(ana.space, channel, "For Ben", [await chosen(ana.space, "letter.txt", "Dear Ben")]);
  await vi.waitFor(() => expect(channel.messages.get()[0]?.pending).toBe(false), eventually);
  const key = channel.messages.get()[0]?.key ?? "";
  await channel.edit(key, " ");
  await channel.post("Which one?", key);
  const earlier = [{ text: "For Ben" }];
  expect(channel.messages.get()).toMatchObject([
    { text: "", earlier },
    { answers: { text: "letter.txt" } },
  ]);
  await channel.edit(key, "For Cleo");
  expect(channel.messages.get()[0]).toMatchObject({ text: "For Cleo", earlier });
});

it("a refused upload shows its reason, also in the space's status, and retries immediately on request", async () => {
  const [ana] = await together(world, "Ana");
  const { app } = ana.tab;
  const inner = spaceOf(
    ana.tab,
    await app.conversations.start(ana.space.tag, { kind: "private", name: "films", others: [] }),
  );
  const small = await chosen(inner, "small", "plums");
  const whole = await chosen(inner, "plums.png", "more plums");
  const picture = { ...whole, preview: { object: small.object, width: 1, height: 1 } };
  let hasRoom = false;
  const put = relay.store.putBlob.bind(relay.store);
  relay.store.putBlob = async (space, id, ...rest) => {
    if (!hasRoom && small.object.chunks.includes(id)) throw new QuotaExceeded();
    return put(space, id, ...rest);
  };
  const receipt = await send(inner, await openGeneral(inner), "", [picture]);
  const sending = (await inner.files()).sending(picture);
  const onNames = vi.fn<(names: readonly string[]) => void>();
  (await inner.files()).watchStanding("no room there", onNames);
  await vi.waitFor(() => {
    // The picture itself is there.
    expect(inner.core.outgoing.get().size).toBe(1);
    expect(sending.get()?.stands).toBe("no room there");
    expect(ana.space.sync.get().filesStand).toBe("no room there");
    expect(onNames).toHaveBeenLastCalledWith(["plums.png"]);
  }, eventually);
  // A known name does not cause another scan of the space's files.
  const reads = vi.spyOn(inner.core.device.kv, "read");
  const { changes } = await inner.files();
  changes.set(changes.get() + 1);
  expect(reads).not.toHaveBeenCalled();
  reads.mockRestore();

  hasRoom = true;
  // In a follower tab. The automatic retry would take 15 seconds.
  (await ana.browser.tab()).app.connectNow();
  await vi.waitFor(() => expect(receipt.get().level).toBe("sent"), {
    ...eventually,
    timeout: 7_000,
  });
  expect(ana.space.sync.get().filesStand).toBeUndefined();
  await vi.waitFor(() => expect(onNames).toHaveBeenLastCalledWith([]), eventually);
});

it("removing a space from the device waits for pending uploads and for changes made meanwhile", async () => {
  const { ana, anas, bens, tag } = await pair();
  const here = spaceOf(anas, tag);
  const [mine, theirs] = [await openGeneral(here), await openGeneral(spaceOf(bens, tag))];
  relay.store.putBlob = () => Promise.reject(new QuotaExceeded());
  await send(here, mine, "My film", [await chosen(here, "film.mp4", film(1))]);
  await fileIn(theirs);
  await anas.app.putAway(tag);
  await new Promise((done) => setTimeout(done, 1_000));
  ana.online.set(false);
  await mine.post("Never mind");
  mine.remove(mine.messages.get()[0]?.key ?? "");
  here.removals.finish();
  mine.close();
  await vi.waitFor(() => expect(here.sync.get().sendsFiles).toBe(false), eventually);
  await new Promise((done) => setTimeout(done, 1_500));
  ana.online.set(true);
  await vi.waitFor(() => expect(theirs.messages.get().at(-1)?.text).toBe("Never mind"), eventually);
  await vi.waitFor(() => expect(anas.app.space(tag)).toBeUndefined(), eventually);
});

/** Resolves with Ana's copy of the space once Ben has left. */
async function leftWith(bytes: Uint8Array<ArrayBuffer>) {
  const { anas, bens, tag } = await pair();
  const [here, there] = [spaceOf(bens, tag), spaceOf(anas, tag)];
  const file = await chosen(here, "film.mp4", bytes);
  await send(here, await openGeneral(here), "My film", [file]);
  await bens.app.leave(tag);
  await vi.waitFor(() => expect(bens.app.space(tag)).toBeUndefined(), eventually);
  return { there, file };
}

it("a leaving member's attachment uploads before they lose access", async () => {
  const put = relay.store.putBlob.bind(relay.store);
  relay.store.putBlob = async (...blob) => {
    await new Promise((done) => setTimeout(done, 500));
    return put(...blob);
  };
  const bytes = film(16);
  const { there, file } = await leftWith(bytes);
  expect(await looked(there, file)).toBe(hashOf(bytes));
});

it("an attachment that no relay accepts does not prevent leaving", async () => {
  relay.store.putBlob = () => Promise.reject(new QuotaExceeded());
  const { there } = await leftWith(film(1));
  await vi.waitFor(() => expect(there.members.get()).toHaveLength(1), eventually);
});

it.each(["it is deleted", "its author is blocked", "the listener is removed"] as const)(
  "a voice message plays on without its player, until %s",
  async (event) => {
    const { ana, ben, anas, bens, tag } = await pair();
    const [here, there] = [spaceOf(anas, tag), spaceOf(bens, tag)];
    const [mine, theirs] = [await openGeneral(here), await openGeneral(there)];
    await send(here, mine, "", [await chosen(here, "voice.webm", "Plums")]);
    const { object } = await fileIn(theirs);
    const [voice] = mine.messages.get();
    const files = await there.files();
    const source = { files, channel: theirs.id, access: accessTo(bens.app, there) };
    const isShown = new Cell(true);
    const onGone = vi.fn<() => void>();
    onTestFinished(watchSource(source, nameOfObject(object), isShown, onGone));
    await untilIdle(ana, ben);
    isShown.set(false);
    await send(here, mine, "", [await chosen(here, "letter.txt", "Pears")]);
    await untilIdle(ana, ben);
    expect(onGone).not.toHaveBeenCalled();

    if (event === "it is deleted") {
      mine.remove(voice!.key);
      here.removals.finish();
    } else if (event === "its author is blocked") {
      await (await there.moderation()).setBlocked(here.core.me, true);
    } else await here.removeMember(there.core.me);
    await vi.waitFor(() => expect(onGone).toHaveBeenCalled(), eventually);
  },
);

it("a note is shown as sent only once its files are uploaded, also one pasted from another note", async () => {
  const { anas, bens, tag } = await pair();
  const here = spaceOf(anas, tag);
  const uploads = Promise.withResolvers<void>();
  const put = relay.store.putBlob.bind(relay.store);
  relay.store.putBlob = (...all) => uploads.promise.then(() => put(...all));
  const map = await chosen(here, "map.txt", "behind the shed");
  await (await here.files()).say([map]);
  const notes = [
    await here.notes.open(await here.catalog.createNote("Bees")),
    await here.notes.open(await here.catalog.createNote("A copy")),
  ];
  await notes[0]?.files.attach([map]);
  for (const { doc, fragment } of notes) {
    const element = new Y.XmlElement("file");
    element.setAttribute("file", nameOfObject(map.object));
    doc.getXmlFragment(fragment).push([element]);
  }
  const levels = () => notes.map(({ level }) => level.get());
  await expect.poll(levels, eventually).toMatchObject([{ otherDevices: 1 }, { otherDevices: 1 }]);
  expect(levels()).toMatchObject([{ level: "waiting" }, { level: "waiting" }]);
  uploads.resolve();
  await expect
    .poll(levels, eventually)
    .toMatchObject([{ level: "delivered" }, { level: "delivered" }]);
  anas.die();
  expect(await looked(spaceOf(bens, tag), map)).toBe(hashOf(Buffer.from("behind the shed")));
});
