/** A device's database on the SQLite library that the package uses before Node 24. */
import { DatabaseSync } from "@photostructure/sqlite";
import { expect, test } from "vitest";
import { createTables, SqliteDisk } from "@skein/client/node/sqlite-kv.ts";
import { contractStores, kvContract } from "@skein/shared/device/kv.contract.ts";
import { KvFailure } from "@skein/shared/device/kv.ts";

function open() {
  const database = new DatabaseSync(":memory:");
  createTables(database, contractStores);
  return { database, disk: new SqliteDisk(database, contractStores) };
}

kvContract("SQLite for Node 20", async () => {
  const { disk } = open();
  return { kv: disk.open(), connect: async () => disk.open(), dispose: () => disk.close() };
});

test("an SQLite error while reading rows is reported as a storage failure", async () => {
  const { database, disk } = open();
  const overflow = database.prepare("SELECT abs(-9223372036854775808)");
  await expect(disk.open().read(contractStores, async () => overflow.all().length)).rejects.toThrow(
    KvFailure,
  );
  await disk.close();
});
