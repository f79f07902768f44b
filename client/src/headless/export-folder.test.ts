import { mkdir, mkdtemp, readdir, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { readExports, writeExport } from "./export-folder.ts";
import type { ExportTarget } from "../runtime/api/transfer.ts";

let target: string;
beforeEach(async () => {
  target = await mkdtemp(join(tmpdir(), "skein-export-"));
});
afterEach(() => rm(target, { recursive: true }));

const space = { format: "skein space", version: 1, name: "Garden", notes: [], channels: [] };
const write = (to: ExportTarget) => to.write("space.json", JSON.stringify(space));

it("an export leaves unrelated files in the target folder untouched", async () => {
  for (const name of ["Garden.old", "Garden.new"]) {
    await mkdir(join(target, name));
    await writeFile(join(target, name, "mine.txt"), "mine");
  }
  await writeExport(target, "Garden", write);
  await writeExport(target, "Garden", write);
  expect((await readdir(target, { recursive: true })).toSorted()).toEqual(
    ["Garden", "Garden/space.json"]
      .concat(["Garden.new", "Garden.old"].flatMap((name) => [name, `${name}/mine.txt`]))
      .toSorted(),
  );
});

it("after an export fails partway, its folder still contains only the previous export to import", async () => {
  await writeExport(target, "Garden", write);
  const failing = writeExport(target, "Garden", async (to) => {
    await write(to);
    throw new Error("no room");
  });
  await expect(failing).rejects.toThrow("no room");
  expect((await readExports(target)).map(({ folder }) => folder)).toEqual([join(target, "Garden")]);
});
