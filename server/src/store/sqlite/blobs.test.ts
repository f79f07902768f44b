/** Tests blobs whose rows and files disagree, and databases from before blobs were files. */
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { afterEach, describe, expect, test } from "vitest";
import type { Env } from "@skein/shared/env.ts";
import { type BlobId, spaceTag } from "@skein/shared/id/id.ts";
import { blobIdOf } from "@skein/shared/log/blob.ts";
import { newCopyName } from "../../blobs/blob-bytes.ts";
import { relaySuite } from "../../base/suite.ts";
import { systemEnv } from "../../base/system-env.ts";
import { StoreRefused } from "../store.ts";
import { SqliteStore } from "./store.ts";
import { blobCost } from "../store.ts";

const day = 86_400_000;
let now = 1_800_000_000_000;
const env: Env = { clock: { now: () => now }, random: systemEnv.random };
const space = spaceTag(new Uint8Array(16).fill(0xa0));
const otherSpace = spaceTag(new Uint8Array(16).fill(0xb0));

const cleanups: (() => Promise<void> | void)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).toReversed()) await cleanup();
});

describe("a blob whose file", () => {
  test.each(["spoilt", "cut short", "gone"])(
    "is %s counts as missing, and can be uploaded again",
    async (how) => {
      const { store, folder, lost } = await openFresh();
      const { id, bytes } = blob(1, 1_000);
      await store.putBlob(space, id, bytes, now + day);
      const [path = ""] = filesIn(folder);
      const content = readFileSync(path);
      if (how === "spoilt") writeFileSync(path, content.with(500, 0xee));
      else if (how === "cut short") writeFileSync(path, content.subarray(0, 999));
      else rmSync(path);
      expect(await store.blob(space, id)).toBeUndefined();
      expect(lost).toEqual([1]);
      expect(await store.usage(space)).toMatchObject({ blobBytes: 0 });
      expect(await store.keepBlobs(space, [id], now + day)).toEqual([id]);
      expect(await store.putBlob(space, id, bytes, now + day)).toBe("kept");
      expect(await store.blob(space, id)).toHaveLength(1_000);
    },
  );
});

describe("the blob consistency check", () => {
  test("finds files unreferenced for a day, and blobs whose files are missing", async () => {
    const { store, folder, lost } = await openFresh();
    const blobs = Array.from({ length: 12 }, (_, index) => blob(index, 10));
    for (const { id, bytes } of blobs) await store.putBlob(space, id, bytes, now + 9 * day);
    // Files left by a crash between writing the file and its row: one recent, one old.
    const [old, young] = [blob(100, 10), blob(101, 10)].map(({ id, bytes }, index) => {
      const written: Env = { ...env, clock: { now: () => now - (index === 0 ? 2 * day : 0) } };
      const path = join(folder, "blobs", id.slice(0, 2), newCopyName(id, written));
      mkdirSync(join(path, ".."), { recursive: true });
      writeFileSync(path, bytes);
      return path;
    });
    if (old === undefined || young === undefined) throw new Error("there are two");
    const gone = filesIn(folder).filter((path) => path.includes(blobs[4]?.id ?? "?"));
    expect(gone).toHaveLength(1);
    for (const path of gone) rmSync(path);

    const [stocktaking] = store.upkeep;
    if (stocktaking === undefined) throw new Error("a store takes stock");
    let slices = 1;
    while ((await stocktaking.slice(3)) >= 3) slices++;
    expect(slices).toBeGreaterThan(3);
    expect([existsSync(old), existsSync(young)]).toEqual([false, true]);
    expect(lost).toEqual([1]);
    const ids = blobs.map(({ id }) => id);
    expect(await store.keepBlobs(space, ids, now)).toEqual([blobs[4]?.id]);
    expect(filesIn(folder)).toHaveLength(12);
    // The scan then starts again.
    now += 2 * day;
    while ((await stocktaking.slice(1_000)) >= 1_000);
    expect([existsSync(young), filesIn(folder).length]).toEqual([false, 11]);
    expect(lost).toEqual([1]);
  });
});

describe("a version 4 database with inline blobs", () => {
  const [shared, empty, third] = [blob(1, 300), blob(2, 0), blob(3, 40)];
  const openOld = async () => {
    const folder = newFolder();
    const old = new DatabaseSync(join(folder, "skein.db"));
    old.exec(readFileSync(new URL("../fixtures/version-4.sql", import.meta.url), "utf8"));
    old.close();
    return { folder, store: await open(folder) };
  };
  const moveOut = async (store: SqliteStore) => {
    for (const { slice } of store.upkeep) while ((await slice(2)) >= 2);
  };
  const lengths = async (store: SqliteStore) => {
    const all = [shared, empty, third].map(({ id }) => store.blob(space, id));
    const other = store.blob(otherSpace, shared.id);
    return (await Promise.all([...all, other])).map((bytes) => bytes?.length);
  };

  test("opens with all blobs, and moves them into files while in use", async () => {
    const { folder, store } = await openOld();
    expect(filesIn(folder)).toEqual([]);
    expect(await lengths(store)).toEqual([300, 0, 40, 300]);
    expect(await store.usage(space)).toMatchObject({
      bytes: 0,
      blobBytes: blobCost(340) + 2 * blobCost(0),
    });
    await moveOut(store);
    expect(filesIn(folder)).toHaveLength(4);
    expect(await lengths(store)).toEqual([300, 0, 40, 300]);
    await store.close();
    const again = await open(folder);
    expect(await lengths(again)).toEqual([300, 0, 40, 300]);
    const database = new DatabaseSync(join(folder, "skein.db"), { readOnly: true });
    expect(database.prepare("SELECT count(*) AS left FROM blobs_within").get()).toEqual({
      left: 0,
    });
    database.close();
  });

  test("deletes blobs on expiry or request, both before and after they have moved into files", async () => {
    for (const moved of [false, true]) {
      const { folder, store } = await openOld();
      if (moved) await moveOut(store);
      const start = 1_800_000_000_000;
      expect(await store.sweepBlobs(start + 999, 9)).toBe(0);
      expect(await store.sweepBlobs(start + 1_000, 9)).toBe(1);
      expect(await lengths(store)).toEqual([undefined, 0, 40, 300]);
      expect(await store.dropBlobs(space, [third.id], start + day)).toBe(1);
      expect(await lengths(store)).toEqual([undefined, 0, undefined, 300]);
      await moveOut(store);
      expect(filesIn(folder)).toHaveLength(2);
    }
  });
});

test("a store with a missing blob folder does not open until an empty one is created", async () => {
  const { store, folder } = await openFresh();
  const { id, bytes } = blob(1, 100);
  await store.putBlob(space, id, bytes, now + day);
  await store.close();
  const path = join(folder, "blobs");
  renameSync(path, join(folder, "elsewhere"));
  const refused = await SqliteStore.open(optionsFor(folder));
  expect(refused).toMatchObject({
    name: "StoreRefused",
    message: expect.stringMatching(/blobs is missing.*Restore the folder/) as string,
  });
  renameSync(join(folder, "elsewhere"), path);
  const again = await open(folder);
  expect(await again.blob(space, id)).toHaveLength(100);
});

function blob(index: number, length: number): { id: BlobId; bytes: Uint8Array } {
  const bytes = new Uint8Array(length).fill(index);
  return { id: blobIdOf(relaySuite(), bytes), bytes };
}

const filesIn = (folder: string): string[] =>
  readdirSync(join(folder, "blobs"), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name));

function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), "skein-store-"));
  cleanups.push(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

const optionsFor = (folder: string, lost: number[] = []) => ({
  folder,
  env,
  onDied: (error: Error) => {
    throw error;
  },
  onBlobsLost: (count: number) => void lost.push(count),
});

async function open(folder: string, lost: number[] = []): Promise<SqliteStore> {
  const store = await SqliteStore.open(optionsFor(folder, lost));
  if (store instanceof StoreRefused) throw store;
  cleanups.push(() => store.close());
  return store;
}

async function openFresh() {
  const [folder, lost] = [newFolder(), []];
  return { folder, lost, store: await open(folder, lost) };
}
