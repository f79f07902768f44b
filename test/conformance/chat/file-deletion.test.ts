/**
 * Deleting a file looks up the other references to its chunks, instead of reading every file.
 *
 * @module-tag slow
 */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { filesOf, keepSharedFiles } from "@skein/client/runtime/erasure/shared-files.ts";
import { NoteFiles } from "@skein/client/runtime/files/note-files.ts";
import type { AttachedFile } from "@skein/shared/chat/file.ts";
import { orderKey } from "@skein/shared/crdt/order-key.ts";
import { nameOfObject } from "@skein/shared/crypto/encrypted-object.ts";
import { DeviceFileStore } from "@skein/shared/device/file-store.ts";
import { beginningWith } from "@skein/shared/device/key.ts";
import type { Key, Reading } from "@skein/shared/device/kv.ts";
import { stores } from "@skein/shared/device/stores.ts";
import { filesAfter } from "@skein/shared/read-models/file-rows.ts";
import { type Talker, talking } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { sentFile } from "../../support/attachments.ts";
import { untilIdle } from "../../support/idle.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));
const fileStores: readonly string[] = [stores.files, stores.keptFiles, stores.words];

async function deleteLastMessage({ browser, space, channel }: Talker): Promise<void> {
  await untilIdle(browser);
  channel.remove(channel.messages.get().findLast(({ isDeleted }) => !isDeleted)!.key);
  space.removals.finish();
  await untilIdle(browser);
  await sleep(2_000);
}

async function isStored({ space: { core } }: Talker, { object }: AttachedFile): Promise<boolean> {
  const store = new DeviceFileStore(core.device.kv, core.tag);
  return (await store.kept(nameOfObject(object))) !== undefined;
}

async function indexKeys({ space: { core } }: Talker): Promise<Key[]> {
  const rows = await core.device.kv.read([stores.words], (tx) =>
    tx.range(stores.words, beginningWith(core.tag, "chunk")),
  );
  return rows.map(({ key }) => key);
}

/** Counts the rows about files that `work` reads, in any kind of transaction. */
async function rowsRead({ space }: Talker, work: () => Promise<void>): Promise<number> {
  const { inner } = space.core.device.kv;
  let count = 0;
  const counting = <Tx extends Reading>(tx: Tx): Tx =>
    new Proxy(tx, {
      get(target, name) {
        const member: unknown = Reflect.get(target, name);
        if (typeof member !== "function") return member;
        return (store: string, ...rest: unknown[]) => {
          const result: unknown = member.call(target, store, ...rest);
          if (result instanceof Promise && fileStores.includes(store))
            void result.then((rows) => (count += Array.isArray(rows) ? rows.length : 1));
          return result;
        };
      },
    });
  const [read, write] = [inner.read.bind(inner), inner.write.bind(inner)];
  vi.spyOn(inner, "read").mockImplementation((scope, body) =>
    read(scope, (tx) => body(counting(tx))),
  );
  vi.spyOn(inner, "write").mockImplementation((scope, durability, body) =>
    write(scope, durability, (tx) => body(counting(tx))),
  );
  await work().finally(() => vi.restoreAllMocks());
  return count;
}

it("reads no more rows to delete a file when the space has ten times as many", async () => {
  const [ana] = await talking(world, "Ana");
  // An open channel reads the files of its loaded messages again, so the others go elsewhere.
  const id = await ana.space.catalog.createChannel("photos");
  const elsewhere = { ...ana, channel: await ana.space.chat.open(id) };
  const rowsToDelete = async (): Promise<number> => {
    const file = await sentFile(ana);
    await untilIdle(ana.browser);
    const { key } = ana.channel.messages.get().at(-1)!;
    const count = await rowsRead(ana, async () => {
      ana.channel.remove(key);
      ana.space.removals.finish();
      await sleep(5_000);
    });
    expect(await isStored(ana, file)).toBe(false);
    return count;
  };
  for (let count = 0; count < 10; count++) await sentFile(elsewhere);
  // The daily renewal reads every file, and the first deletion completes the index.
  await sleep(15_000);
  await rowsToDelete();
  const few = await rowsToDelete();
  for (let count = 10; count < 100; count++) await sentFile(elsewhere);
  expect(few).toBeGreaterThan(0);
  expect(await rowsToDelete()).toBe(few);
});

it("reads no more rows to find an erased note's files when the space has ten times as many", async () => {
  const [ana] = await talking(world, "Ana");
  const { core, catalog } = ana.space;
  const note = await catalog.createNote("Roses");
  await new NoteFiles(core, note).attach([await sentFile(ana)]);
  const rowsToErase = async (more: number): Promise<number> => {
    for (let count = 0; count < more; count++) await sentFile(ana);
    await sleep(15_000);
    const going = await filesOf(core, [note]);
    expect(going).toHaveLength(1);
    // This completes the index.
    await keepSharedFiles(core, going);
    return rowsRead(ana, async () => keepSharedFiles(core, await filesOf(core, [note])));
  };
  const few = await rowsToErase(3);
  expect(few).toBeGreaterThan(0);
  expect(await rowsToErase(27)).toBe(few);
});

it("keeps a file until its last message is deleted, and then removes it from the index", async () => {
  const [ana] = await talking(world, "Ana");
  await sentFile(ana);
  await deleteLastMessage(ana);
  const file = await sentFile(ana);
  await ana.channel.post("Again", undefined, [file]);
  await deleteLastMessage(ana);
  expect(await isStored(ana, file)).toBe(true);
  await deleteLastMessage(ana);
  expect(await isStored(ana, file)).toBe(false);
  expect(await indexKeys(ana)).toEqual([]);
});

it("keeps a shared file that was stored without the index, behind many others", async () => {
  const [ana] = await talking(world, "Ana");
  for (let count = 0; count < 70; count++) await sentFile(ana);
  const file = await sentFile(ana);
  await ana.channel.post("Again", undefined, [file]);
  await untilIdle(ana.browser);
  const { device, tag } = ana.space.core;
  const { from, before } = beginningWith(tag);
  await device.kv.write([stores.words], "relaxed", async (tx) =>
    tx.deleteRange(stores.words, from, before),
  );
  await deleteLastMessage(ana);
  expect(await isStored(ana, file)).toBe(true);
  expect(await indexKeys(ana)).toHaveLength(71);
});

it("stores the first version of the index", async () => {
  const [ana] = await talking(world, "Ana");
  const { object } = await sentFile(ana);
  await sentFile(ana);
  await deleteLastMessage(ana);
  const { device, tag } = ana.space.core;
  const [[placed], version] = await device.kv.read([stores.files, stores.words], (tx) =>
    Promise.all([filesAfter(tx, tag, undefined, 1), tx.get(stores.words, [tag, "chunks indexed"])]),
  );
  expect(version).toBe(1);
  expect(await indexKeys(ana)).toEqual([
    [tag, "chunk", object.chunks[0], ana.channel.id, orderKey(placed!)],
  ]);
});
