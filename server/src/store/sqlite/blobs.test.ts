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
import { afterEach, describe, expect, test } from "vitest";
import type { Env } from "@skein/shared/env.ts";
import { type BlobId, spaceTag } from "@skein/shared/id/id.ts";
import { blobIdOf } from "@skein/shared/log/blob.ts";
import { newCopyName } from "../../blobs/blob-bytes.ts";
import { relaySuite } from "../../base/suite.ts";
import { systemEnv } from "../../base/system-env.ts";
import { StoreRefused } from "../store.ts";
import { SqliteStore } from "./store.ts";

const day = 86_400_000;
let now = 1_800_000_000_000;
const env: Env = { clock: { now: () => now }, random: systemEnv.random };
const space = spaceTag(new Uint8Array(16).fill(0xa0));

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
