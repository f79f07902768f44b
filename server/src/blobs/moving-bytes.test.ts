import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { blobId } from "@skein/shared/id/id.ts";
import { systemEnv } from "../base/system-env.ts";
import { type CopyName, newCopyName } from "./blob-bytes.ts";
import { BlobFiles } from "./blob-files.ts";
import { MovingBytes } from "./moving-bytes.ts";

/** An old backend with three blob copies, and an empty new one. */
function move() {
  const names = [1, 2, 3].map((byte) =>
    newCopyName(blobId(new Uint8Array(32).fill(byte)), systemEnv),
  );
  const left = new Map(names.map((name, index) => [name, Uint8Array.of(index)]));
  const folder = mkdtempSync(join(tmpdir(), "skein-blobs-"));
  const files = new BlobFiles(folder);
  const moving = new MovingBytes(
    {
      get: async (name) => left.get(name),
      delete: async (gone) => gone.forEach((name) => left.delete(name)),
      some: async (countMax) => [...left.keys()].slice(0, countMax),
    },
    files,
  );
  const read = async () =>
    Promise.all(names.map(async (name: CopyName) => (await moving.get(name))?.[0]));
  return {
    ...{ names, left, files, moving, read },
    [Symbol.dispose]: () => rmSync(folder, { recursive: true, force: true }),
  };
}

test("blobs stay readable during a migration, and end up in the new backend", async () => {
  using house = move();
  const { moving, files, left, names, read } = house;
  expect(await read()).toEqual([0, 1, 2]);
  expect(await moving.move(2)).toBe(2);
  expect(left.size).toBe(1);
  expect(await read()).toEqual([0, 1, 2]);
  expect(await moving.move(2)).toBe(1);
  expect(left.size).toBe(0);
  expect(await read()).toEqual([0, 1, 2]);
  expect(await files.list(9)).toEqual(names);
});

test("a blob deleted during a migration is removed from both backends", async () => {
  using house = move();
  const { moving, names, read } = house;
  await moving.move(1);
  await moving.delete(names.slice(0, 2));
  expect(await read()).toEqual([undefined, undefined, 2]);
});
