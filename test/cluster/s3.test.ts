/** Blobs in S3, against a real server on loopback. */
import { cpSync, globSync } from "node:fs";
import { once } from "node:events";
import { createServer } from "node:http";
import { join } from "node:path";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { PostgresAdmin } from "@skein/server/admin/postgres-admin.ts";
import { readConfig } from "@skein/server/base/config.ts";
import { blobBytesContract } from "@skein/server/blobs/blob-bytes.contract.ts";
import { S3Bucket } from "@skein/server/blobs/s3-bucket.ts";
import { admin, type Settings, tempFolder } from "../support/admin.ts";
import { contentOf, fillFolder, openRelayStore, team } from "../support/filled-store.ts";
import { freePort } from "../support/free-port.ts";
import { PostgresServer } from "../support/postgres.ts";
import { startRelayProcess } from "../support/relay.ts";
import { startSeaweedfs } from "../support/seaweedfs.ts";

let s3: Awaited<ReturnType<typeof startSeaweedfs>>;
let postgres: PostgresServer;

beforeAll(async () => {
  [postgres, s3] = await Promise.all([PostgresServer.start(), startSeaweedfs()]);
});
afterAll(() => Promise.all([s3.dispose(), postgres.dispose()]));

let prefixes = 0;
const newPrefix = () => ({ ...s3.settings, SKEIN_S3_PREFIX: `relay-${prefixes++}` });

function bucketOf(settings: Settings): S3Bucket {
  const verdict = readConfig(settings);
  if (verdict.kind === "refused" || !verdict.config.s3) throw new Error(JSON.stringify(verdict));
  return new S3Bucket(verdict.config.s3);
}

blobBytesContract("S3", async () => {
  const settings = newPrefix();
  const bytes = bucketOf(settings);
  // Listings must skip what is not a blob, even a whole page of it.
  for (const name of ["0", "00", "000"]) await bytes.put(name, Uint8Array.of(1));
  return { bytes, reopen: async () => bucketOf(settings), dispose: async () => {} };
});

async function runUpkeep(settings: Settings): Promise<void> {
  const store = await openRelayStore(settings);
  for (const job of store.upkeep) await job.slice(job.countMax);
  await store.close();
}

test("files survive migration into S3, to PostgreSQL, out of S3 and back in", async () => {
  const local = { SKEIN_DATA: tempFolder() };
  await fillFolder(local.SKEIN_DATA);
  const original = await contentOf(local);
  const sqlite = { ...local, ...newPrefix() };
  expect(await contentOf(sqlite)).toEqual(original);
  await runUpkeep(sqlite);
  expect(globSync(join(local.SKEIN_DATA, "blobs/??/*"))).toEqual([]);
  expect(await bucketOf(sqlite).list(9)).toHaveLength(2);

  const database = { SKEIN_DATABASE_URL: postgres.url };
  const inTable = () => postgres.sql("SELECT count(*) FROM skein.blob_bytes");
  await admin({ ...sqlite, ...database }, "migrate");
  expect(await contentOf({ ...sqlite, ...database })).toEqual(original);
  expect(await inTable()).toBe("0");

  const backup = tempFolder();
  await expect(admin(database, "backup", backup)).rejects.toThrow("SKEIN_S3_BUCKET is not set");
  await admin({ ...sqlite, ...database }, "backup", backup);
  await expect(admin({ ...sqlite, SKEIN_DATA: tempFolder() }, "restore", backup)).rejects.toThrow(
    "takes them over",
  );
  await admin(database, "restore", backup, "--yes", "--keep-links");
  expect(await inTable()).toBe("2");

  const again = { ...database, ...newPrefix() };
  await runUpkeep(again);
  expect(await inTable()).toBe("0");
  expect(await contentOf(again)).toEqual(original);
  await admin(again, "delete", team, "--yes");
  expect(await bucketOf(again).list(9)).toHaveLength(1);
});

async function filledS3Relay() {
  const sqlite = { SKEIN_DATA: tempFolder(), ...newPrefix() };
  await fillFolder(sqlite.SKEIN_DATA);
  await runUpkeep(sqlite);
  return { sqlite, original: await contentOf(sqlite) };
}

test("an interrupted SQLite to PostgreSQL migration can be resumed, after which the SQLite database cannot use the files in S3", async () => {
  await postgres.sql("DROP SCHEMA IF EXISTS skein CASCADE");
  const { sqlite, original } = await filledS3Relay();
  const migrated = { ...sqlite, SKEIN_DATABASE_URL: postgres.url };
  onTestFinished(() => void vi.restoreAllMocks());
  const interruptAt = async (step: "insert" | "finishImport") => {
    vi.spyOn(PostgresAdmin.prototype, step).mockRejectedValueOnce(new Error("interrupted"));
    await expect(admin(migrated, "migrate")).rejects.toThrow("interrupted");
  };
  await interruptAt("insert");
  expect(await contentOf(sqlite)).toEqual(original);
  await interruptAt("finishImport");
  expect(await admin(migrated, "migrate", "--yes")).not.toMatchObject({ resumedRows: 0 });

  await expect(runUpkeep(sqlite)).rejects.toThrow("another Skein database");
  await expect(admin(sqlite, "delete", team, "--yes")).rejects.toThrow("does not hold");
  await admin(migrated, "migrate", "--replace", "--yes");
  expect(await contentOf(migrated)).toEqual(original);
});

test("after a restore from a copied data folder, the new database can use the files in S3 and the previous database cannot", async () => {
  const { sqlite, original } = await filledS3Relay();
  const copy = tempFolder();
  cpSync(sqlite.SKEIN_DATA, copy, { recursive: true });
  let previous = sqlite;
  for (const SKEIN_DATA of [tempFolder(), tempFolder()]) {
    const restored = { ...sqlite, SKEIN_DATA };
    await admin(restored, "restore", copy, "--yes", "--keep-links");
    expect(await contentOf(restored)).toEqual(original);
    await expect(runUpkeep(previous)).rejects.toThrow("another Skein database");
    previous = restored;
  }
  const unrelated = { SKEIN_DATA: tempFolder(), ...newPrefix() };
  await runUpkeep(unrelated);
  await expect(admin(unrelated, "restore", copy, "--yes")).rejects.toThrow("does not hold");
});

test("a relay refuses to start on S3 settings that would lose files", async () => {
  const settings = { SKEIN_DATA: tempFolder(), ...newPrefix() };
  const { relay } = await startRelayProcess(settings);
  await relay.kill("SIGTERM");
  for (const [change, message] of [
    [{ SKEIN_DATA: tempFolder() }, "another Skein database"],
    [{ SKEIN_S3_PREFIX: "typo" }, "does not hold this database's files"],
    [{ SKEIN_S3_BUCKET: "typo" }, "NoSuchBucket"],
    [{ SKEIN_S3_SECRET_ACCESS_KEY: "typo" }, "SignatureDoesNotMatch"],
  ] as const) {
    await expect(openRelayStore({ ...settings, ...change })).rejects.toThrow(message);
  }
  await expect(openRelayStore({ SKEIN_DATA: settings.SKEIN_DATA })).rejects.toThrow("is not set");
});

test.each([
  ["SKEIN_S3_ENDPOINT", ""],
  ["SKEIN_S3_ACCESS_KEY_ID", ""],
  ["SKEIN_S3_SECRET_ACCESS_KEY", ""],
  ["SKEIN_S3_BUCKET", "s3://files"],
  ["SKEIN_S3_ENDPOINT", "localhost:9000"],
  ["SKEIN_S3_PREFIX", "../up"],
])("%s=%s is refused before an S3 client is created", (name, value) => {
  expect(readConfig({ ...newPrefix(), [name]: value })).toEqual({
    kind: "refused",
    problems: [expect.stringContaining(name)],
  });
});

test("an unsorted S3 listing or a proxy's 404 page is reported as an error", async () => {
  const names = ["b", "a"].map((digit) => `${digit.repeat(64)}-${"0".repeat(20)}`);
  const contents = names.map((name) => `<Contents><Key>${name}</Key></Contents>`).join("");
  const server = createServer(({ url }, response) => {
    if (url?.includes("list-type"))
      response.end(`<ListBucketResult>${contents}</ListBucketResult>`);
    else response.writeHead(404).end();
  });
  const port = await freePort();
  await once(server.listen(port, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  const bucket = bucketOf({ ...s3.settings, SKEIN_S3_ENDPOINT: `http://127.0.0.1:${port}` });
  await expect(bucket.list(9)).rejects.toThrow("in order");
  await expect(bucket.get("any")).rejects.toMatchObject({ name: "StoreUnavailable" });
});
