/**
 * The folder of automatic backups. A backup is written under a temporary name and renamed once it
 * is verified, so a name such as `2030-01-02T030405Z-SERIES` always means a whole one.
 */
import {
  existsSync,
  mkdirSync,
  readdirSync,
  renameSync,
  rmSync,
  statfsSync,
  statSync,
} from "node:fs";
import { join } from "node:path";
import { syncFolder } from "../blobs/blob-files.ts";
import { lockFolder } from "../store/sqlite/file.ts";

export interface StoredBackup {
  readonly path: string;
  readonly takenAtMs: number;
  /** The id of the database for a daily backup, or `schema-N` for one from before a migration. */
  readonly series: string;
}

const backupName = /^(\d{4}-\d\d-\d\dT\d\d)(\d\d)(\d\d)Z-([\da-f]{8}|schema-\d+)$/;
const unfinishedName = "unfinished-backup";
const deletedName = "deleted-backup";
const reserveBytesMax = 1_073_741_824;

export const isBeforeMigration = ({ series }: StoredBackup): boolean =>
  series.startsWith("schema-");

const isFolder = (path: string): boolean => existsSync(path) && statSync(path).isDirectory();

/** Oldest first. Other files in the folder are ignored. */
export function listBackups(folder: string): StoredBackup[] {
  return (isFolder(folder) ? readdirSync(folder) : []).toSorted().flatMap((name) => {
    const [, hour, minute, second, series] = backupName.exec(name) ?? [];
    if (series === undefined) return [];
    return {
      path: join(folder, name),
      takenAtMs: Date.parse(`${hour}:${minute}:${second}Z`),
      series,
    };
  });
}

/** Runs `work` while no other relay can change the folder, after cleaning up what a crash left. */
export async function withBackupFolder<T>(folder: string, work: () => Promise<T>): Promise<T> {
  // A missing parent means a typing mistake or a disk that is not mounted.
  if (!existsSync(folder)) mkdirSync(folder, { mode: 0o700 });
  if (!isFolder(folder)) throw new Error(`${folder} is not a folder`);
  const lock = lockFolder(folder, "SKEIN_BACKUPS");
  try {
    for (const name of [unfinishedName, deletedName]) remove(join(folder, name));
    return await work();
  } finally {
    lock.close();
  }
}

/** @param write fills and verifies an empty folder. Returns the backup's path. */
export async function addBackup(
  folder: string,
  { takenAtMs, series }: Omit<StoredBackup, "path">,
  write: (target: string) => Promise<unknown>,
): Promise<string> {
  const time = new Date(takenAtMs).toISOString().slice(0, 19).replaceAll(":", "");
  const [unfinished, path] = [join(folder, unfinishedName), join(folder, `${time}Z-${series}`)];
  try {
    mkdirSync(unfinished, { mode: 0o700 });
    await write(unfinished);
    await syncFolder(unfinished);
    renameSync(unfinished, path);
    await syncFolder(folder);
    return path;
  } finally {
    remove(unfinished);
  }
}

/** Renames it first, so that a crash cannot leave a part of it under a backup's name. */
export function removeBackup(folder: string, { path }: StoredBackup): void {
  renameSync(path, join(folder, deletedName));
  remove(join(folder, deletedName));
}

function remove(path: string): void {
  rmSync(path, { recursive: true, force: true, maxRetries: 3 });
}

/** The free space that backups may use. They leave 1 GiB, or a tenth of a smaller disk. */
export function spareBytes(folder: string): number {
  const { bavail, blocks, bsize } = statfsSync(folder);
  return bavail * bsize - Math.min(reserveBytesMax, (blocks * bsize) / 10);
}

export function requireSpace(availableBytes: number, neededBytes = 0): void {
  if (availableBytes >= neededBytes) return;
  throw new Error("the disk has too little free space. Free some, or set SKEIN_BACKUPS to another");
}
