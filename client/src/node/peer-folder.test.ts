/** Runs the storage contracts on a peer's data folder, as for memory and browsers. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { afterAll, expect, test } from "vitest";
import { DeviceLog } from "@skein/shared/device/device-log.ts";
import type { KvUnderTest } from "@skein/shared/device/kv.contract.ts";
import { readModelsContract } from "@skein/shared/read-models/read-models.contract.ts";
import { installContract } from "@skein/shared/device/snapshot/install.contract.ts";
import { deviceStoreContract, testSuite } from "@skein/shared/device/store.contract.ts";
import { deviceStores } from "@skein/shared/device/stores.ts";
import { logStoreContract } from "@skein/shared/log/store.contract.ts";
import { migrations } from "../storage/schema.ts";
import { FolderRefused, openFolder, readFolder, rowsVersion } from "./peer-folder.ts";
import { createTables, SqliteDisk } from "./sqlite-kv.ts";

const folders: string[] = [];
afterAll(() => {
  for (const folder of folders) rmSync(folder, { recursive: true });
});

function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), "skein-folder-"));
  folders.push(folder);
  return folder;
}

async function inSqlite(): Promise<KvUnderTest> {
  const database = new DatabaseSync(":memory:");
  createTables(database, deviceStores);
  const disk = new SqliteDisk(database, deviceStores);
  return { kv: disk.open(), connect: async () => disk.open(), dispose: () => disk.close() };
}

deviceStoreContract("SQLite", inSqlite);
readModelsContract("SQLite", inSqlite);
installContract("SQLite", inSqlite);

logStoreContract("a peer's folder", { durable: true, orders: 5 }, async () => {
  const path = newFolder();
  let folder = openFolder(path);
  return {
    store: new DeviceLog(folder.kv, testSuite),
    // This test cannot kill its process; test/conformance covers that.
    reopen: async () => {
      await folder.close();
      folder = openFolder(path);
      return new DeviceLog(folder.kv, testSuite);
    },
    dispose: () => folder.close(),
  };
});

const refusalOf = (open: () => unknown): string => {
  try {
    open();
  } catch (error) {
    if (error instanceof FolderRefused) return error.message;
    throw error;
  }
  return "";
};

test("a data folder allows one writing peer at a time, and any number of read-only users", async () => {
  const path = newFolder();
  const peer = openFolder(path);
  expect(refusalOf(() => openFolder(path))).toMatch(/^Another peer is running in /);
  await peer.kv.write(["meta"], "strict", async (tx) => tx.put("meta", "x", 1));
  const reader = readFolder(path);
  expect(await reader.kv.read(["meta"], (tx) => tx.get("meta", "x"))).toBe(1);
  const writing = reader.kv.write(["meta"], "strict", async (tx) => tx.put("meta", "x", 2));
  await expect(writing).rejects.toMatchObject({ kind: "closed" });
  await reader.close();
  await peer.close();
  await openFolder(path).close();
});

test("a data folder from another program or a newer version is left untouched", async () => {
  const [text, foreign, newer] = [newFolder(), newFolder(), newFolder()];
  writeFileSync(
    join(text, "peer.db"),
    "no database, but long enough to be taken for one".repeat(9),
  );
  expect(refusalOf(() => openFolder(text))).toMatch(/cannot be used: file is not a database/);
  const other = new DatabaseSync(join(foreign, "peer.db"));
  other.exec("CREATE TABLE theirs (x)");
  other.close();
  expect(refusalOf(() => openFolder(foreign))).toMatch(/belongs to another program/);
  await openFolder(newer).close();
  const raised = new DatabaseSync(join(newer, "peer.db"));
  raised.exec(`PRAGMA user_version = ${rowsVersion + 1}`);
  raised.close();
  expect(refusalOf(() => openFolder(newer))).toMatch(/was written by a newer Skein/);
  // The lock is released after each refusal.
  expect(refusalOf(() => openFolder(newer))).toMatch(/was written by a newer Skein/);
});

test("an older data folder can be opened read-only once a writable open has migrated it", async () => {
  const path = newFolder();
  await openFolder(path).close();
  const older = new DatabaseSync(join(path, "peer.db"));
  older.exec("PRAGMA user_version = 13");
  await readFolder(path).close();
  older.exec("DROP TABLE amendments; PRAGMA user_version = 12");
  older.close();
  expect(refusalOf(() => readFolder(path))).toMatch(/last written by an older Skein/);
  await openFolder(path).close();
  await readFolder(path).close();
});

test("the command-line client's data folder has the same schema version as the browser app's database", () => {
  // A migration that changes rows must also be added to peer-folder.ts.
  expect(rowsVersion).toBe(migrations.at(-1)?.version);
});
