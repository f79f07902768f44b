/**
 * Opens the SQLite file: locks it against a second relay, checks its type and version, and migrates
 * it. Commits are durable (WAL with `synchronous=FULL`). Errors here reach the operator, so each
 * says what to do.
 */
import { existsSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { WriteAheadLog } from "@skein/shared/device/write-ahead-log.ts";
import { StoreRefused } from "../store.ts";

export interface OpenedFile {
  readonly database: DatabaseSync;
  readonly close: () => void;
}

export interface WritableFile extends OpenedFile {
  /** Call it after writing, so that what was deleted leaves the write-ahead log. */
  readonly afterWrite: () => void;
}

/** "Skei" in ASCII. It marks the file header, so that other programs' databases are recognized. */
const applicationId = 0x53_6b_65_69;

/** Script n migrates from version n to n + 1. Never edit a released script. */
const migrations: readonly string[] = [
  `CREATE TABLE spaces (
     id INTEGER PRIMARY KEY,
     tag BLOB NOT NULL UNIQUE,
     certificate_n INTEGER,
     certificate BLOB,
     certificate_hash BLOB,
     bytes INTEGER NOT NULL DEFAULT 0,
     entries INTEGER NOT NULL DEFAULT 0,
     register_bytes INTEGER NOT NULL DEFAULT 0
   ) STRICT;
   CREATE TABLE logs (
     id INTEGER PRIMARY KEY,
     space INTEGER NOT NULL REFERENCES spaces,
     replica BLOB NOT NULL,
     public_key BLOB NOT NULL,
     first INTEGER NOT NULL,
     last INTEGER NOT NULL,
     hash BLOB NOT NULL,
     UNIQUE (space, replica)
   ) STRICT;
   CREATE TABLE runs (
     id INTEGER PRIMARY KEY,
     log INTEGER NOT NULL REFERENCES logs,
     first INTEGER NOT NULL,
     last INTEGER NOT NULL,
     body_bytes INTEGER NOT NULL,
     items BLOB NOT NULL,
     hashes BLOB NOT NULL,
     signature BLOB NOT NULL,
     UNIQUE (log, last)
   ) STRICT;
   CREATE TABLE registers (
     id INTEGER PRIMARY KEY,
     space INTEGER NOT NULL REFERENCES spaces,
     replica BLOB NOT NULL,
     name BLOB NOT NULL,
     public_key BLOB NOT NULL,
     number INTEGER NOT NULL,
     body_hash BLOB NOT NULL,
     bytes BLOB NOT NULL,
     UNIQUE (space, replica, name)
   ) STRICT;
   CREATE TABLE invites (
     id INTEGER PRIMARY KEY,
     code_hash BLOB NOT NULL UNIQUE,
     space INTEGER NOT NULL REFERENCES spaces,
     expires_ms INTEGER NOT NULL,
     uses INTEGER NOT NULL,
     used INTEGER NOT NULL DEFAULT 0,
     revoked INTEGER NOT NULL DEFAULT 0,
     preview BLOB NOT NULL,
     keys BLOB NOT NULL
   ) STRICT;
   CREATE INDEX invites_by_space ON invites (space);`,
  // For pruned logs: the hash of the entry before `first`.
  `ALTER TABLE logs ADD COLUMN base BLOB NOT NULL DEFAULT x'${"00".repeat(32)}';`,
  `CREATE TABLE blobs (
     id INTEGER PRIMARY KEY,
     space INTEGER NOT NULL REFERENCES spaces,
     blob BLOB NOT NULL,
     until_ms INTEGER NOT NULL,
     bytes BLOB NOT NULL,
     UNIQUE (space, blob)
   ) STRICT;
   CREATE INDEX blobs_by_lease ON blobs (until_ms);
   CREATE TABLE orders (
     space INTEGER PRIMARY KEY REFERENCES spaces,
     number INTEGER NOT NULL,
     due_ms INTEGER NOT NULL,
     done INTEGER NOT NULL,
     bytes BLOB NOT NULL
   ) STRICT;
   CREATE INDEX orders_by_due ON orders (due_ms) WHERE done = 0;`,
  // For branches of forked logs. All three columns are set, or none.
  `ALTER TABLE logs ADD COLUMN branch_signer BLOB;
   ALTER TABLE logs ADD COLUMN branch_seq INTEGER;
   ALTER TABLE logs ADD COLUMN branch_hash BLOB;`,
  // Blob contents are files. `blobs_within` is empty in every release, and unused.
  `DROP INDEX blobs_by_lease;
   ALTER TABLE blobs RENAME TO blobs_within;
   CREATE TABLE blobs (
     id INTEGER PRIMARY KEY,
     space INTEGER NOT NULL REFERENCES spaces,
     blob BLOB NOT NULL,
     until_ms INTEGER NOT NULL,
     size INTEGER NOT NULL,
     copy TEXT UNIQUE,
     UNIQUE (space, blob)
   ) STRICT;
   CREATE INDEX blobs_by_lease ON blobs (until_ms);
   INSERT INTO blobs (space, blob, until_ms, size, copy)
     SELECT space, blob, until_ms, length(bytes), printf('%s-%020x', lower(hex(blob)), id)
     FROM blobs_within;`,
  // Generic Yjs rooms, in plaintext unlike the tables above.
  `CREATE TABLE yjs_rooms (
     id INTEGER PRIMARY KEY,
     name TEXT NOT NULL UNIQUE,
     last INTEGER NOT NULL,
     bytes INTEGER NOT NULL
   ) STRICT;
   CREATE TABLE yjs_updates (
     room INTEGER NOT NULL REFERENCES yjs_rooms,
     number INTEGER NOT NULL,
     bytes BLOB NOT NULL,
     PRIMARY KEY (room, number)
   ) STRICT, WITHOUT ROWID;
   CREATE TABLE yjs_snapshots (
     room INTEGER PRIMARY KEY REFERENCES yjs_rooms,
     last INTEGER NOT NULL,
     bytes BLOB NOT NULL
   ) STRICT;`,
  // Blobs get a separate quota. Each costs its size plus 128 bytes.
  `ALTER TABLE spaces ADD COLUMN blob_bytes INTEGER NOT NULL DEFAULT 0;
   UPDATE spaces SET blob_bytes =
     (SELECT coalesce(sum(size + 128), 0) FROM blobs WHERE space = spaces.id);
   UPDATE spaces SET bytes = bytes - blob_bytes;`,
  // Key rotations, stored for devices that connect later. Ordered by id.
  `CREATE TABLE rotations (
     id INTEGER PRIMARY KEY AUTOINCREMENT,
     space INTEGER NOT NULL REFERENCES spaces,
     previous BLOB NOT NULL,
     next BLOB NOT NULL,
     bytes BLOB NOT NULL
   ) STRICT;
   CREATE INDEX rotations_by_previous ON rotations (space, previous);`,
  // Every table needs an entry in admin/tables.ts. An existing space without invites may be a direct
  // conversation, so it is recorded as its own sponsor, which keeps it from sponsoring others.
  `CREATE TABLE store_state (name TEXT PRIMARY KEY, value TEXT NOT NULL) STRICT;
   CREATE TABLE blocked_spaces (
     space INTEGER PRIMARY KEY REFERENCES spaces,
     blocked_ms INTEGER NOT NULL
   ) STRICT;
   CREATE TABLE space_activity (
     space INTEGER PRIMARY KEY REFERENCES spaces,
     active_ms INTEGER NOT NULL
   ) STRICT;
   CREATE TABLE sponsored_spaces (space BLOB PRIMARY KEY, sponsor BLOB NOT NULL) STRICT;
   CREATE INDEX sponsored_by_sponsor ON sponsored_spaces (sponsor);
   INSERT INTO sponsored_spaces (space, sponsor)
     SELECT tag, tag FROM spaces
     WHERE certificate IS NOT NULL AND id NOT IN (SELECT space FROM invites);
   CREATE TABLE push_keys (id INTEGER PRIMARY KEY CHECK (id = 1), keys TEXT NOT NULL) STRICT;
   CREATE TABLE push_subscriptions (
     space BLOB NOT NULL,
     id TEXT NOT NULL,
     subscription TEXT NOT NULL,
     until_ms INTEGER NOT NULL,
     PRIMARY KEY (space, id)
   ) STRICT;
   CREATE INDEX push_subscriptions_by_lease ON push_subscriptions (until_ms);`,
  `CREATE TABLE scheduled_pushes (
     space BLOB NOT NULL,
     subscription TEXT NOT NULL,
     id TEXT NOT NULL,
     owner TEXT NOT NULL,
     device TEXT NOT NULL,
     scope BLOB NOT NULL,
     due_ms INTEGER NOT NULL,
     expires_ms INTEGER NOT NULL,
     attempt INTEGER NOT NULL,
     data TEXT NOT NULL,
     PRIMARY KEY (space, subscription, id),
     FOREIGN KEY (space, subscription) REFERENCES push_subscriptions ON DELETE CASCADE
   ) STRICT;
   CREATE INDEX scheduled_pushes_by_due ON scheduled_pushes (due_ms);
   CREATE INDEX scheduled_pushes_by_owner ON scheduled_pushes (space, owner);
   CREATE INDEX scheduled_pushes_by_device ON scheduled_pushes (space, device);`,
  // Protocol version 2. No table changes, but older relays refuse the file from now on.
  ``,
  `CREATE TABLE expiries (
     space INTEGER NOT NULL REFERENCES spaces,
     replica BLOB NOT NULL,
     seq INTEGER NOT NULL,
     hash BLOB NOT NULL,
     body_hash BLOB NOT NULL,
     due_ms INTEGER NOT NULL,
     PRIMARY KEY (space, replica, seq)
   ) STRICT;
   CREATE INDEX expiries_by_due ON expiries (due_ms);`,
];

/** A program that backs the file up may hold a lock for a moment. */
const busyTimeoutMs = 5_000;

/** Opens or creates the store in `folder`. Throws `StoreRefused`. */
export function openFile(folder: string): WritableFile {
  makeFolder(folder);
  const lock = lockFolder(folder);
  const path = join(folder, "skein.db");
  let database: DatabaseSync | undefined;
  try {
    database = new DatabaseSync(path, { timeout: busyTimeoutMs });
    check(database, path);
    prepare(database);
    migrate(database);
  } catch (error) {
    database?.close();
    lock.close();
    throw error instanceof StoreRefused ? error : new StoreRefused(explain(error, path));
  }
  return writable(database, lock);
}

/** Opens an existing database for writing, even while a relay uses it. Throws `StoreRefused`. */
export const openShared = (folder: string): WritableFile => writable(openExisting(folder, false));

function writable(database: DatabaseSync, lock?: DatabaseSync): WritableFile {
  const log = new WriteAheadLog(database, (run, delayMs) => setTimeout(run, delayMs).unref());
  // A process that crashed may have left its log behind.
  log.afterWrite();
  return {
    database,
    afterWrite: () => log.afterWrite(),
    close: () => {
      log.afterWrite();
      log.empty();
      database.close();
      lock?.close();
    },
  };
}

/** Opens an existing database as it is, even while a relay uses it. Throws `StoreRefused`. */
export function openExisting(folder: string, readOnly: boolean): DatabaseSync {
  const path = join(folder, "skein.db");
  if (!existsSync(path)) throw new StoreRefused(`There is no Skein database at ${path}.`);
  let database: DatabaseSync | undefined;
  try {
    database = new DatabaseSync(path, { timeout: busyTimeoutMs, readOnly });
    check(database, path);
    return database;
  } catch (error) {
    database?.close();
    throw error instanceof StoreRefused ? error : new StoreRefused(explain(error, path));
  }
}

/** The schema version of a database that `openFile` would migrate. Throws `StoreRefused`. */
export function outdatedSchema(folder: string): number | undefined {
  if (!existsSync(join(folder, "skein.db"))) return undefined;
  using database = openExisting(folder, false);
  const version = pragma(database, "user_version");
  return version > 0 && version < migrations.length ? version : undefined;
}

function makeFolder(folder: string): void {
  try {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
  } catch (error) {
    throw new StoreRefused(explain(error, folder));
  }
}

/**
 * Locks the folder, because two relays on one file would each trust their own stale state. The lock
 * is an open transaction on a separate file. The operating system releases it when the process
 * dies, and the database stays readable for backups.
 */
export function lockFolder(folder: string, setting = "SKEIN_DATA"): DatabaseSync {
  const path = join(folder, "skein.lock");
  let lock: DatabaseSync | undefined;
  try {
    lock = new DatabaseSync(path, { timeout: 0 });
    lock.exec("BEGIN EXCLUSIVE");
    return lock;
  } catch (error) {
    lock?.close();
    if (sqliteCode(error) === sqliteCodes.busy) {
      throw new StoreRefused(
        `Another relay is using ${folder}. Stop it first, or give this one a folder of its own ` +
          `with ${setting}.`,
      );
    }
    throw new StoreRefused(explain(error, path, setting));
  }
}

function check(database: DatabaseSync, path: string): void {
  const id = pragma(database, "application_id");
  const version = pragma(database, "user_version");
  const tables = database.prepare("SELECT count(*) AS count FROM sqlite_schema").get();
  const isEmpty = tables?.["count"] === 0;
  if (isEmpty && id === 0 && version === 0) return;
  if (id !== applicationId) {
    throw new StoreRefused(
      `${path} is a database of another program. Give Skein a folder of its own with SKEIN_DATA.`,
    );
  }
  if (version > migrations.length) {
    throw new StoreRefused(
      `${path} was written by a newer Skein (its format is ${version}, this version reads up to ` +
        `${migrations.length}). Update Skein, or use another folder with SKEIN_DATA.`,
    );
  }
}

function prepare(database: DatabaseSync): void {
  database.exec("PRAGMA journal_mode = WAL");
  database.exec("PRAGMA synchronous = FULL");
  // On macOS, plain fsync leaves the data in the drive's cache.
  database.exec("PRAGMA fullfsync = ON");
  // The WAL shrinks back to this size after a burst of writes.
  database.exec("PRAGMA journal_size_limit = 67108864");
  database.exec("PRAGMA cache_size = -32768");
}

function migrate(database: DatabaseSync): void {
  for (let version = pragma(database, "user_version"); version < migrations.length; version++) {
    database.exec("BEGIN IMMEDIATE");
    database.exec(migrations[version] ?? "");
    database.exec(`PRAGMA application_id = ${applicationId}`);
    database.exec(`PRAGMA user_version = ${version + 1}`);
    database.exec("COMMIT");
  }
}

function pragma(database: DatabaseSync, name: "application_id" | "user_version"): number {
  const value = database.prepare(`PRAGMA ${name}`).get()?.[name];
  if (typeof value !== "number") throw new Error(`PRAGMA ${name} answered ${String(value)}`);
  return value;
}

const sqliteCodes = {
  busy: 5,
  readOnly: 8,
  corrupt: 11,
  full: 13,
  cannotOpen: 14,
  notADatabase: 26,
};

/** SQLite's primary result code of an error, if it is one of SQLite's. */
function sqliteCode(error: unknown): number | undefined {
  if (!(error instanceof Error) || !("errcode" in error)) return undefined;
  return typeof error.errcode === "number" ? error.errcode & 0xff : undefined;
}

/** Why `path` cannot be used, and what to do. */
export function explain(error: unknown, path: string, setting = "SKEIN_DATA"): string {
  const what = error instanceof Error ? error.message : String(error);
  const systemCode = error instanceof Error && "code" in error ? error.code : undefined;
  const code = sqliteCode(error);
  if (code === sqliteCodes.notADatabase || code === sqliteCodes.corrupt) {
    return (
      `${path} is damaged or not a database (${what}). Move it away and restore a backup; without ` +
      `one, a new file is created and devices upload their data again.`
    );
  }
  if (code === sqliteCodes.full || systemCode === "ENOSPC") {
    return `The disk with ${path} is full. Free some space and start again.`;
  }
  if (code === sqliteCodes.busy) {
    return `${path} is locked by another program. Close it and start again.`;
  }
  const mayNotWrite =
    code === sqliteCodes.readOnly ||
    code === sqliteCodes.cannotOpen ||
    systemCode === "EACCES" ||
    systemCode === "EROFS" ||
    systemCode === "EPERM";
  if (mayNotWrite) {
    return (
      `Skein cannot write to ${path} (${what}). Give the relay's user write access, or choose ` +
      `another folder with ${setting}.`
    );
  }
  if (systemCode === "ENOTDIR" || systemCode === "EEXIST") {
    return `${path} is not a folder (${what}). Choose another with ${setting}.`;
  }
  return `${path} cannot be opened: ${what}.`;
}
