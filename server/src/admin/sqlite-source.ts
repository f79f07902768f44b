/**
 * Opens a data folder for reading. SQLite must create files beside a database in WAL mode, so one in a
 * read-only place is read through a temporary copy.
 */
import {
  accessSync,
  constants,
  copyFileSync,
  existsSync,
  mkdtempSync,
  rmSync,
  statSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type OpenedFile, openExisting } from "../store/sqlite/file.ts";
import { AdminError } from "./admin-store.ts";

const names = ["skein.db", "skein.db-wal"];

export function openForReading(folder: string): OpenedFile {
  try {
    const database = openExisting(folder, true);
    return { database, close: () => database.close() };
  } catch (error) {
    const path = join(folder, "skein.db");
    if (!existsSync(path)) throw error;
    if (!mayAccess(path, constants.R_OK)) {
      throw new AdminError(`Cannot open ${path}. Run the command as a user who may read it.`);
    }
    if (mayAccess(folder, constants.W_OK)) throw error;
    return openCopy(folder);
  }
}

function openCopy(folder: string): OpenedFile {
  const copy = mkdtempSync(join(tmpdir(), "skein-source-"));
  const remove = (): void => rmSync(copy, { recursive: true, force: true });
  const modified = (): string =>
    names.map((name) => statSync(join(folder, name), { throwIfNoEntry: false })?.mtimeMs).join();
  try {
    const before = modified();
    for (const name of names) {
      if (existsSync(join(folder, name))) copyFileSync(join(folder, name), join(copy, name));
    }
    if (modified() !== before) throw new Error("the database changed while it was copied.");
    const database = openExisting(copy, true);
    return {
      database,
      close() {
        database.close();
        remove();
      },
    };
  } catch (error) {
    remove();
    throw new AdminError(
      `${folder} is read-only, and reading a copy of its database in ${tmpdir()} (TMPDIR) failed: ` +
        (error instanceof Error ? error.message : String(error)),
    );
  }
}

function mayAccess(path: string, mode: number): boolean {
  try {
    accessSync(path, mode);
    return true;
  } catch {
    return false;
  }
}
