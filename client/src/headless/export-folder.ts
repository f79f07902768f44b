/** Writes and finds exports of spaces. A new one replaces the old only once it is complete. */
import { existsSync } from "node:fs";
import { mkdir, readdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { privateFolder } from "../model/export/private-layout.ts";
import { readSpaceFile, type SpaceFile, spaceFileName } from "../model/export/space-file.ts";
import { ExportRefused, type ExportTarget } from "../runtime/api/transfer.ts";

/** The prefix of temporary folders, safe to delete. No space's folder begins with a dot. */
const workingPrefix = ".skein-";

/** Runs `write`, and returns the folder below `target` that holds the result. */
export async function writeExport<T>(
  target: string,
  folderName: string,
  write: (target: ExportTarget) => Promise<T>,
): Promise<{ readonly folder: string; readonly written: T }> {
  const folder = join(target, folderName);
  if (existsSync(folder) && !(await isExport(folder))) {
    throw new ExportRefused(
      `${folder} contains files that are not a Skein export. Move them or export to another folder.`,
    );
  }
  const next = join(target, `${workingPrefix}new-${folderName}`);
  const last = join(target, `${workingPrefix}old-${folderName}`);
  await rm(next, { recursive: true, force: true });
  const written = await write(folderTarget(next));
  await rm(last, { recursive: true, force: true });
  if (existsSync(folder)) await rename(folder, last);
  await rename(next, folder);
  await rm(last, { recursive: true, force: true });
  return { folder, written };
}

const folderTarget = (folder: string): ExportTarget => ({
  async write(path, bytes) {
    const file = join(folder, ...path.split("/"));
    await mkdir(dirname(file), { recursive: true });
    try {
      await writeFile(file, bytes);
    } catch (error) {
      await rm(file, { force: true });
      throw error;
    }
  },
});

export interface FoundExport {
  readonly folder: string;
  readonly file: SpaceFile;
}

export const hasConversations = ({ folder }: FoundExport): boolean =>
  existsSync(join(folder, privateFolder));

/** The exports in a folder, or in the folders directly below it. */
export async function readExports(folder: string): Promise<FoundExport[]> {
  const below = existsSync(join(folder, spaceFileName))
    ? [folder]
    : (await readdir(folder).catch(() => []))
        .filter((name) => !name.startsWith(workingPrefix))
        .map((name) => join(folder, name));
  const found: FoundExport[] = [];
  for (const each of below) {
    const path = join(each, spaceFileName);
    if (!existsSync(path)) continue;
    const file = readSpaceFile(await readFile(path, "utf8"));
    if (typeof file === "string") throw new ExportRefused(`${path} cannot be read: ${file}.`);
    found.push({ folder: each, file });
  }
  return found;
}

async function isExport(folder: string): Promise<boolean> {
  const names = await readdir(folder).catch(() => ["a file"]);
  return names.length === 0 || names.includes(spaceFileName);
}
