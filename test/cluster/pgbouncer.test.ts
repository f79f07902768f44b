/** The PostgreSQL store through PgBouncer in transaction mode. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { systemEnv } from "@skein/server/base/system-env.ts";
import { PostgresStore } from "@skein/server/store/postgres/store.ts";
import { relayStoreContract } from "@skein/server/store/store.contract.ts";
import { StoreRefused } from "@skein/server/store/store.ts";
import { admin, tempFolder } from "../support/admin.ts";
import { contentOf, fillFolder, team } from "../support/filled-store.ts";
import { type PgBouncer, startPgBouncer } from "../support/pgbouncer.ts";
import { PostgresServer } from "../support/postgres.ts";
import { SpareDatabases } from "../support/spare-databases.ts";

let postgres: PostgresServer;
let spare: SpareDatabases;
let pgbouncer: PgBouncer;

beforeAll(async () => {
  postgres = await PostgresServer.start();
  spare = new SpareDatabases(postgres);
  pgbouncer = await startPgBouncer(postgres, [
    ...["pool_mode = transaction", "default_pool_size = 3"],
    // Discards session state after every transaction, so that relying on it always fails.
    "server_reset_query_always = 1",
  ]);
});
afterAll(async () => {
  await pgbouncer.stop();
  await spare.close();
  await postgres.dispose();
});

const pooled = (url: string) => pgbouncer.pooled(url);

relayStoreContract("PgBouncer", { durable: false, orders: 1 }, async (bounds) => {
  const url = await spare.take();
  const store = await PostgresStore.open({ url: pooled(url), bounds, clock: systemEnv.clock });
  if (store instanceof StoreRefused) throw store;
  return { store, reopen: undefined, dispose: () => store.close().then(() => spare.giveBack(url)) };
});

test("migrate, backup, delete and restore work through PgBouncer", async () => {
  const [local, backup] = [{ SKEIN_DATA: tempFolder() }, tempFolder()];
  await fillFolder(local.SKEIN_DATA);
  const settings = { ...local, SKEIN_DATABASE_URL: pooled(postgres.url) };
  await admin(settings, "migrate");
  await admin(settings, "backup", backup);
  await admin(settings, "delete", team, "--yes");
  await admin(settings, "restore", backup, "--yes", "--keep-links");
  expect(await contentOf(settings)).toEqual(await contentOf(local));
});
