import { cpSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, expect, test } from "vitest";
import { blobBytesContract } from "./blob-bytes.contract.ts";
import { BlobFiles } from "./blob-files.ts";

const folders: string[] = [];
const newFolder = (): string => {
  const folder = mkdtempSync(join(tmpdir(), "skein-blobs-"));
  folders.push(folder);
  return folder;
};
afterEach(() => {
  for (const folder of folders.splice(0)) rmSync(folder, { recursive: true, force: true });
});

blobBytesContract("A folder", async () => {
  const folder = newFolder();
  return {
    bytes: new BlobFiles(folder),
    reopen: async () => {
      const copy = newFolder();
      cpSync(folder, copy, { recursive: true });
      return new BlobFiles(copy);
    },
    dispose: async () => {},
  };
});

test("a blob folder deletes partly written files at startup", async () => {
  const folder = newFolder();
  const before = new BlobFiles(folder);
  writeFileSync(join(folder, "new", "half"), "so far");
  expect(await before.list(9)).toEqual([]);
  const after = new BlobFiles(folder);
  expect(readdirSync(folder)).toEqual(["new"]);
  expect(readdirSync(join(folder, "new"))).toEqual([]);
  expect(await after.list(9)).toEqual([]);
});

test("a blob folder leaves unrelated files untouched", async () => {
  const folder = newFolder();
  const files = new BlobFiles(folder);
  for (const name of ["README", ".stfolder"]) writeFileSync(join(folder, name), "mine");
  expect(await files.list(9)).toEqual([]);
  expect(readdirSync(folder).toSorted()).toEqual([".stfolder", "README", "new"]);
});
