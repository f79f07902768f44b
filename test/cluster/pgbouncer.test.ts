/** The PostgreSQL store through PgBouncer in transaction mode. */
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { systemEnv } from "@skein/server/base/system-env.ts";
import { PostgresStore } from "@skein/server/store/postgres.ts";
import { relayStoreContract } from "@skein/server/store/store.contract.ts";
import { StoreRefused } from "@skein/server/store/store.ts";
import { admin, tempFolder } from "../support/admin.ts";
import { contentOf, fillFolder, team } from "../support/filled-store.ts";
import { freePort } from "../support/free-port.ts";
import { findProgram, isListening, LocalServer } from "../support/local-server.ts";
import { PostgresServer, serverUser } from "../support/postgres.ts";
import { SpareDatabases } from "../support/spare-databases.ts";

const folder = mkdtempSync(join(tmpdir(), "skein-pgbouncer-"));
const port = await freePort();
let postgres: PostgresServer;
let spare: SpareDatabases;
let pgbouncer: LocalServer;

beforeAll(async () => {
  postgres = await PostgresServer.start();
  spare = new SpareDatabases(postgres);
  const path = join(folder, "pgbouncer.ini");
  const lines = [
    ...["[databases]", `* = host=127.0.0.1 port=${postgres.port} user=skein`, "[pgbouncer]"],
    ...["listen_addr = 127.0.0.1", `listen_port = ${port}`, "unix_socket_dir =", "auth_type = any"],
    ...["pool_mode = transaction", "default_pool_size = 3"],
    // Discards session state after every transaction, so that relying on it always fails.
    "server_reset_query_always = 1",
  ];
  writeFileSync(path, `${lines.join("\n")}\n`);
  chmodSync(folder, 0o755);
  const { ids } = serverUser();
  pgbouncer = new LocalServer({
    command: findProgram("pgbouncer") ?? "pgbouncer",
    args: [path],
    ...(ids && { user: ids }),
    isReady: () => isListening(port),
  });
  await pgbouncer.start();
});
afterAll(async () => {
  await pgbouncer.stop("SIGKILL");
  await spare.close();
  await postgres.dispose();
  rmSync(folder, { recursive: true });
});

const pooled = (url: string) => url.replace(`:${postgres.port}`, `:${port}`);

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
  await admin(settings, "restore", backup, "--yes");
  expect(await contentOf(settings)).toEqual(await contentOf(local));
});
