import { spawn } from "node:child_process";
import { hash } from "node:crypto";
import { once } from "node:events";
import {
  chownSync,
  cpSync,
  existsSync,
  globSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { Client } from "pg";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { adminMain } from "@skein/server/admin/cli.ts";
import { openStore, withStore } from "@skein/server/admin/context.ts";
import { spaceTables, tables } from "@skein/server/admin/tables.ts";
import { migrationHint } from "@skein/server/admin/transfers.ts";
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import { prepareDatabase } from "@skein/server/store/postgres/schema.ts";
import { admin, capture, type Settings, tempFolder } from "../support/admin.ts";
import {
  blocked,
  contentOf,
  conversation,
  fillFolder,
  fillLargeFolder,
  inviteCode,
  openRelayStore,
  team,
} from "../support/filled-store.ts";
import { PostgresServer } from "../support/postgres.ts";
import { RelayClient, TestSpace } from "../support/relay-client.ts";
import { startRelay, startRelayProcess } from "../support/relay.ts";
import { fixtures, unzip, writeFiles } from "../upgrade/fixture.ts";

let server: PostgresServer;
let original: Awaited<ReturnType<typeof contentOf>>;
const template = mkdtempSync(join(tmpdir(), "skein-admin-"));

beforeAll(async () => {
  [server] = await Promise.all([PostgresServer.start(), fillFolder(template)]);
  original = await contentOf({ SKEIN_DATA: template });
});
afterAll(async () => {
  await server.dispose();
  rmSync(template, { recursive: true });
});

const emptySqlite = async () => ({ SKEIN_DATA: tempFolder() });

async function emptyPostgres() {
  await server.sql("DROP SCHEMA IF EXISTS skein CASCADE");
  return { SKEIN_DATA: tempFolder(), SKEIN_DATABASE_URL: server.url };
}

async function filledSqlite() {
  const settings = await emptySqlite();
  cpSync(template, settings.SKEIN_DATA, { recursive: true });
  return settings;
}

async function filledPostgres() {
  const settings = { ...(await emptyPostgres()), ...(await filledSqlite()) };
  await admin(settings, "migrate");
  return settings;
}

function sqlite<T>(folder: string, work: (database: DatabaseSync) => T): T {
  const database = new DatabaseSync(join(folder, "skein.db"));
  try {
    return work(database);
  } finally {
    database.close();
  }
}

/** The tables that have rows, or rows of one space. */
function tablesWithRows(
  { SKEIN_DATA: dataFolder = "", SKEIN_DATABASE_URL: databaseUrl }: Settings,
  space?: string,
) {
  return withStore(openStore({ dataFolder, databaseUrl }, "read"), async (store) => {
    const names = new Set<string>();
    for (const table of tables) {
      for await (const rows of store.read(table)) {
        const tags = rows.map(([tag]) => (tag instanceof Uint8Array ? toHex(tag) : ""));
        if (space === undefined || tags.includes(space)) names.add(table.name);
      }
    }
    return [...names];
  });
}

const blobFiles = (folder: string) => globSync(join(folder, "blobs/??/*"));

describe("admin/tables.ts", () => {
  const listed = tables.flatMap(({ name, columns }) => columns.map((each) => `${name}.${each}`));
  const unlisted = (columns: string[]) =>
    columns.filter((each) => !listed.includes(each)).toSorted();

  test("lists every PostgreSQL column except internal ones, and its per-space tables have a trigger that rejects writes to blocked spaces", async () => {
    await filledPostgres();
    const columns = await server.sql(
      `SELECT relname || '.' || attname FROM pg_class JOIN pg_attribute ON attrelid = oid
       WHERE relnamespace = 'skein'::regnamespace AND relkind IN ('r', 'p') AND NOT relispartition
         AND attnum > 0`,
    );
    expect(unlisted(columns.split("\n"))).toEqual([
      ...["blob_bytes.bytes", "blob_bytes.name", "rotations.id"],
      ...["store_state.name", "store_state.value", "version.number"],
    ]);
    const guarded = await server.sql(
      `SELECT relname FROM pg_trigger JOIN pg_class ON pg_class.oid = tgrelid WHERE tgname = 'refuse_blocked'`,
    );
    expect(new Set([...guarded.split("\n"), "runs"])).toEqual(
      new Set(spaceTables.map(({ name }) => name)),
    );
  });

  test("lists every SQLite table and column", () => {
    const sql = `SELECT t.name || '.' || c.name AS name FROM sqlite_schema t, pragma_table_info(t.name) c
      WHERE t.name NOT IN ('sqlite_sequence', 'store_state', 'blobs_within') AND c.name <> 'id'`;
    const columns = sqlite(template, (database) => database.prepare(sql).all());
    // Stored under another name in PostgreSQL, or recounted.
    expect(unlisted(columns.map(({ name }) => String(name)))).toEqual([
      ...["logs.branch_signer", "runs.log", "spaces.blob_bytes", "spaces.bytes"],
      ...["spaces.certificate", "spaces.certificate_hash", "spaces.certificate_n"],
      ...["spaces.entries", "spaces.register_bytes", "spaces.tag"],
    ]);
  });

  test("lists exactly the tables that the tests' sample data fills", async () => {
    expect(await tablesWithRows({ SKEIN_DATA: template })).toEqual(tables.map(({ name }) => name));
  });
});

describe.each([
  { name: "SQLite", empty: emptySqlite, filled: filledSqlite },
  { name: "PostgreSQL", empty: emptyPostgres, filled: filledPostgres },
])("on $name", ({ name, empty, filled }) => {
  test("the spaces command lists each space's size, last activity, when it was blocked, and which space it was created from", async () => {
    const settings = await filled();
    const size = {
      entries: 5,
      bytes: 768,
      fileBytes: 296,
      lastActivity: "2030-01-02T03:04:00.000Z",
    };
    expect(await admin(settings, "spaces")).toMatchObject({
      spaces: [
        { space: team, ...size, sponsor: null, blockedAt: null },
        { space: conversation, ...size, sponsor: team },
        { space: blocked, bytes: 0, blockedAt: "1970-01-01T00:00:01.000Z" },
      ],
    });
    const { stdout } = await capture(adminMain, settings, ["spaces"]);
    expect(stdout).toMatch(new RegExp(`${team} +5 +768 B +296 B +2030-01-02 03:04\n`));
  });

  test("the spaces command sums a group's other spaces beneath it, and shows a label that a restore keeps", async () => {
    const settings = await filled();
    const lines = async (of: Settings, ...flags: string[]) =>
      (await capture(adminMain, of, ["spaces", ...flags])).stdout.trimEnd().split("\n").slice(1);
    await admin(settings, "label", team, "Choir");
    await admin(settings, "label", team, " Chess club ");
    const expected = [
      expect.stringMatching(new RegExp(`^${team} +5 +768 B .* Chess club$`)),
      expect.stringMatching(/^ {2}\+ 1 space of its members +5 +768 B +296 B +2030-01-02 03:04$/),
      expect.stringMatching(new RegExp(`^${blocked} .* blocked$`)),
    ];
    expect(await lines(settings)).toEqual(expected);
    expect((await lines(settings, "--all"))[1]).toMatch(
      new RegExp(`^${conversation} .* a0a0a0a0$`),
    );
    await expect(admin(settings, "label", team, "a\nb")).rejects.toThrow("one line");
    await expect(admin(settings, "label", "f00d", "Choir")).rejects.toThrow("no space f00d");

    const folder = tempFolder();
    await admin(settings, "backup", folder);
    await admin(settings, "label", team, "");
    expect((await lines(settings))[0]).toMatch(/03:04$/);
    const restored = await empty();
    await admin(restored, "restore", folder);
    expect(await lines(restored)).toEqual(expected);
  });

  test("the link command prints the relay's latest address, and replaces only a generated token", async () => {
    const settings = await filled();
    await expect(admin(settings, "link")).rejects.toThrow("Start the relay once");
    const store = await openRelayStore(settings);
    onTestFinished(() => store.close());
    await store.registry.initState("token", "three-cups-of-tea");
    for (const name of ["old", "new"])
      await store.registry.setState("address", `https://${name}.test`);
    expect(await admin(settings, "link")).toMatchObject({
      link: "https://new.test/#/setup/three-cups-of-tea",
    });
    const chosen = { ...settings, SKEIN_SPACE_TOKEN: "two/cups+of/coffee" };
    expect(await admin(chosen, "link")).toMatchObject({
      link: "https://new.test/#/setup/two%2Fcups%2Bof%2Fcoffee",
    });
    await expect(admin(chosen, "link", "--replace")).rejects.toThrow("SKEIN_SPACE_TOKEN sets");
    const replaced = await admin(settings, "link", "--replace");
    const token = await store.registry.state("token");
    expect(token).toMatch(/^[\da-f]{32}$/);
    expect(replaced).toMatchObject({ token });
  });

  test("delete asks for confirmation, removes all rows of the space, and keeps other spaces", async () => {
    const settings = await filled();
    await expect(admin(settings, "delete", conversation)).rejects.toThrow("Add --yes");
    for (const typed of ["n\n", "\n", ""]) {
      expect(await capture(adminMain, settings, ["delete", conversation], typed)).toMatchObject({
        code: 1,
      });
    }
    expect(await tablesWithRows(settings, conversation)).toEqual(
      spaceTables.map((each) => each.name),
    );
    expect(await capture(adminMain, settings, ["delete", conversation], "y\n")).toMatchObject({
      code: 0,
    });
    expect(await tablesWithRows(settings, conversation)).toEqual(["blocked_spaces"]);
    expect((await contentOf(settings)).team).toEqual(original.team);
    const left =
      name === "SQLite"
        ? blobFiles(settings.SKEIN_DATA).length
        : await server.sql("SELECT count(*) FROM skein.blob_bytes");
    expect(Number(left)).toBe(1);
  });

  test("an open tab cannot upload a deleted space again until it is unblocked", async () => {
    const settings = await empty();
    const store = await openRelayStore(settings);
    // Without a registry it never polls, so the store alone has to refuse.
    const relay = await startRelay({ store });
    onTestFinished(() => relay.close());
    const space = await TestSpace.found();
    const [author, other] = [await space.newReplica(), await space.newReplica()];
    const { client } = await enter(relay.port, space);
    expect(await client.store(space, author, await author.write(2))).toBe(2);
    await admin(settings, "delete", space.tag, "--yes");
    client.push(space, other, await other.write(1));
    expect(await client.next("leave")).toMatchObject({ code: codes.forbidden });
    expect((await enter(relay.port, space)).answer).toMatchObject({ code: codes.forbidden });
    expect(await tablesWithRows(settings, space.tag)).toEqual(["blocked_spaces"]);
    await admin(settings, "unblock", space.tag);
    const again = await enter(relay.port, space);
    expect(await again.client.store(space, author, await author.batch(1, 2))).toBe(2);
    expect(await store.usage(space.tag)).toMatchObject({ entries: 2 });
  });

  test("a relay records activity, and disconnects idle members of a deleted space", async () => {
    const settings = await empty();
    const store = await openRelayStore(settings);
    const { registry } = store;
    const relay = await startRelay({ store, registry, limits: { sweepBlockedEveryMs: 30 } });
    onTestFinished(() => relay.close());
    const space = await TestSpace.found();
    const author = await space.newReplica();
    const { client } = await enter(relay.port, space);
    await client.store(space, author, await author.write(1));
    await expect
      .poll(() => tablesWithRows(settings, space.tag), { timeout: 20_000 })
      .toContain("space_activity");
    await admin(settings, "delete", space.tag, "--yes");
    expect(await client.next("leave")).toMatchObject({ code: codes.forbidden });
  });

  test("a backup taken during writes restores everything, once the relay has stopped", async () => {
    const [settings, folder] = [await filled(), tempFolder()];
    const store = await openRelayStore(settings);
    const stop = new AbortController();
    const writing = (async () => {
      const batch = { room: "busy", updates: [Uint8Array.of(1)] };
      while (!stop.signal.aborted) await store.yjs.append([batch], 1e9);
    })();
    const result = await admin(settings, "backup", folder).finally(() => stop.abort());
    await writing;
    expect(result).toMatchObject({ blobs: 2, lostBlobs: 0 });
    await expect(admin(settings, "backup", folder)).rejects.toThrow("not empty");
    await expect(admin(settings, "restore", folder, "--yes")).rejects.toThrow("relay is using");
    await store.close();
    expect(await admin(settings, "delete", team, "--sponsored", "-y")).toMatchObject({
      deleted: [team, conversation],
    });
    await expect(admin(settings, "restore", folder)).rejects.toThrow("replaces everything");
    await admin(settings, "restore", folder, "--yes", "--keep-links");
    expect(await contentOf(settings)).toEqual(original);
    expect(await contentOf({ SKEIN_DATA: folder })).toEqual(original);
  });

  test("a restore keeps the generated token, and reopens no link that was revoked after the backup", async () => {
    const [settings, folder] = [await filled(), tempFolder()];
    const [open, revoked] = [inviteCode(team, 1), inviteCode(team, 2)];
    const before = await openRelayStore(settings);
    await before.registry.initState("token", "three-cups-of-tea");
    await admin(settings, "backup", folder);
    await before.revokeInvite(team, open);
    await before.close();

    await admin(settings, "restore", folder, "--yes");
    const store = await openRelayStore(settings);
    onTestFinished(() => store.close());
    expect(await store.registry.state("token")).toBe("three-cups-of-tea");
    expect(await store.peekInvite(open, 0)).toEqual({ kind: "unknown" });
    const invite = { expiresMs: 4e12, uses: 0, preview: Uint8Array.of(1), keys: Uint8Array.of(2) };
    expect(await store.putInvite(team, { ...invite, codeHash: revoked }, 0)).toBe("revoked");
    expect(await store.putInvite(team, { ...invite, codeHash: open }, 0)).toBe("kept");
  });
});

async function enter(port: number, space: TestSpace) {
  const client = await RelayClient.connect(port);
  onTestFinished(() => client.close());
  await client.greet();
  return { client, answer: await client.enter(space) };
}

test.runIf(process.getuid?.() === 0)(
  "files restored by root belong to the data folder's owner",
  async () => {
    const folder = tempFolder();
    chownSync(folder, 1234, 1234);
    await admin(await emptySqlite(), "restore", template, "--data", folder);
    const paths = [join(folder, "skein.db"), ...blobFiles(folder)];
    expect(paths.map((path) => statSync(path).uid)).toEqual([1234, 1234, 1234]);
  },
);

test("a damaged backup is refused before anything changes", async () => {
  const [settings, folder] = [await filledSqlite(), tempFolder()];
  await admin(settings, "backup", folder);
  const restore = (from = folder) => admin(settings, "restore", from, "--yes");
  writeFileSync(blobFiles(folder)[0] ?? "", "rot");
  await expect(restore()).rejects.toThrow("1 file chunk missing or corrupted");
  sqlite(folder, (database) => database.exec("UPDATE registers SET number = 8"));
  await expect(restore()).rejects.toThrow("wrong checksum for registers");
  writeFileSync(join(folder, "backup.json"), "{");
  await expect(restore()).rejects.toThrow("not a manifest");
  await expect(restore(tempFolder())).rejects.toThrow("no Skein database");
  await expect(restore(settings.SKEIN_DATA)).rejects.toThrow("own data folder");
  expect(await contentOf(settings)).toEqual(original);
  rmSync(join(folder, "backup.json"));
  expect(await admin(await emptySqlite(), "restore", folder)).toMatchObject({
    blobs: 1,
    lostBlobs: 1,
  });
});

test("a backup reports lost files, can still be restored, and leaves uploads in progress alone", async () => {
  const [settings, folder] = [await filledSqlite(), tempFolder()];
  const upload = join(settings.SKEIN_DATA, "blobs/new/upload");
  writeFileSync(upload, "");
  rmSync(blobFiles(settings.SKEIN_DATA)[0] ?? "");
  expect(await admin(settings, "backup", folder)).toMatchObject({ blobs: 1, lostBlobs: 1 });
  expect(existsSync(upload)).toBe(true);
  expect(await admin(await emptySqlite(), "restore", folder)).toMatchObject({
    blobs: 1,
    lostBlobs: 0,
  });
  rmSync(join(settings.SKEIN_DATA, "blobs"), { recursive: true });
  await expect(admin(settings, "backup", tempFolder())).rejects.toThrow("blobs is missing");
});

test.each([["nonsense"], ["backup"], ["backup", ""], ["spaces", "x"], ["spaces", "--nope"], []])(
  "wrong arguments exit with 2: %s %s",
  async (...args) => {
    expect(await capture(adminMain, {}, args)).toMatchObject({ code: 2, stdout: "" });
  },
);

describe("stored formats", () => {
  async function postgresWith(dump: string) {
    const settings = await emptyPostgres();
    const client = new Client(server.url);
    await client.connect();
    await client.query(dump);
    await client.end();
    return settings;
  }

  const fixture = (name: string) =>
    readFileSync(join(import.meta.dirname, "../../server/src/store/fixtures", name), "utf8");

  function folderWith(dump: string): string {
    const folder = tempFolder();
    const copies = sqlite(folder, (database) => {
      database.exec(dump);
      return database
        .prepare("SELECT printf('blobs/%.2s/%s', copy, copy) AS path FROM blobs WHERE size")
        .all();
    });
    for (const { path } of copies) writeFiles(folder, { [String(path)]: Buffer.alloc(40, 1) });
    return folder;
  }

  const sample = async (name: string): Promise<Settings> =>
    name.startsWith("postgres")
      ? postgresWith(fixture(name))
      : { SKEIN_DATA: folderWith(fixture(name)) };

  test.each(["version-10.sql", "postgres-version-5.sql"])(
    "%s opens with its scheduled pushes",
    async (name) => {
      const store = await openRelayStore(await sample(name));
      const leased = await store.push.scheduled.lease(3.9e12, 4e12, 9);
      await store.close();
      expect(leased).toContainEqual({
        space: team,
        to: "phone",
        id: "reminder",
        expiresMs: 4e12,
        attempt: 1,
        data: "preview",
      });
    },
  );

  test.each(["version-12.sql", "postgres-version-7.sql"])(
    "%s opens with its scheduled expiry",
    async (name) => {
      const store = await openRelayStore(await sample(name));
      onTestFinished(() => store.close());
      for (const [nowMs, count] of [
        [4e12 - 1, 0],
        [4e12, 1],
        [4e12, 0],
      ] as const)
        expect(await store.eraseExpired(nowMs, 9)).toBe(count);
    },
  );

  test("a SQLite file of protocol version 1 gets a schema version that its relays refuse", async () => {
    const settings = { SKEIN_DATA: folderWith(fixture("version-10.sql")) };
    const expected = await contentOf(await sample("postgres-version-5.sql"));
    await (await openRelayStore(settings)).close();
    const version = sqlite(settings.SKEIN_DATA, (file) =>
      file.prepare("PRAGMA user_version").get(),
    );
    expect(version).toEqual({ user_version: 12 });
    expect(await contentOf(settings)).toEqual(expected);
  });

  test("a PostgreSQL database of protocol version 1 is migrated only once its relays have stopped", async () => {
    const expected = await contentOf(await sample("version-10.sql"));
    const settings = await sample("postgres-version-5.sql");
    const url = settings.SKEIN_DATABASE_URL ?? "";
    const sql = (text: string) => server.sql(text, new URL(url).pathname.slice(1));
    await sql("INSERT INTO skein.store_state VALUES ('relay old', extract(epoch FROM now()))");
    await expect(prepareDatabase(url, 0)).rejects.toThrow("Stop all relays");
    expect(await sql("SELECT number FROM skein.version")).toBe("5");

    const waiting = prepareDatabase(url, 30_000);
    await sql("DELETE FROM skein.store_state WHERE name = 'relay old'");
    await waiting;
    expect(await sql("SELECT number FROM skein.version")).toBe("7");
    expect(await contentOf(settings)).toEqual(expected);
  });

  test.each(["version-9.sql", "postgres-version-4.sql"])(
    "a space is deleted from %s, which has no table of scheduled pushes",
    async (name) => {
      const settings = await sample(name);
      await admin(settings, "delete", team, "--yes");
      expect(await tablesWithRows(settings, team)).toEqual(["blocked_spaces"]);
    },
  );

  test("sample SQLite (schema 9) and PostgreSQL (schema 4) databases open with equal content, and a format 1 backup restores", async () => {
    const folder = folderWith(fixture("version-9.sql"));
    writeFileSync(join(folder, "backup.json"), fixture("backup-1.json"));
    expect(await admin(await emptySqlite(), "restore", folder)).toMatchObject({
      rows: 42,
      blobs: 2,
    });
    const postgres = await postgresWith(fixture("postgres-version-4.sql"));
    expect(await contentOf(postgres)).toEqual(await contentOf({ SKEIN_DATA: folder }));
  });

  test.each(["sqlite", "postgres"])(
    "a released %s store is backed up without upgrading it",
    async (kind) => {
      const files = await unzip(join(fixtures, "c4390acb", `${kind}.zip`));
      const settings = await (kind === "sqlite"
        ? emptySqlite()
        : postgresWith(String(files["dump.sql"])));
      writeFiles(settings.SKEIN_DATA, files);
      const checksums = async () => {
        const folder = tempFolder();
        expect(await admin(settings, "backup", folder)).toMatchObject({ blobs: 1, lostBlobs: 0 });
        return readFileSync(join(folder, "backup.json"), "utf8").replace(/"createdAt.*/, "");
      };
      const before = await checksums();
      await expect(admin(settings, "delete", team, "--yes")).rejects.toThrow("older schema");
      await (await openRelayStore(settings)).close();
      expect(await checksums()).toBe(before);
    },
  );
});

describe("the migrate command (SQLite to PostgreSQL)", () => {
  test("is suggested by a relay on an empty database, and overwrites nothing by default", async () => {
    const settings = { ...(await emptyPostgres()), ...(await filledSqlite()) };
    const { relay } = await startRelayProcess(settings);
    await relay.kill("SIGTERM");
    expect(relay.stderr).toContain("skein admin migrate");
    const running = await openRelayStore({ SKEIN_DATA: settings.SKEIN_DATA });
    await expect(admin(settings, "migrate")).rejects.toThrow("relay is using");
    await running.close();
    await admin(settings, "migrate");
    await expect(admin(settings, "migrate", "--yes")).rejects.toThrow("--replace");
    await expect(admin(settings, "migrate", "--replace")).rejects.toThrow("--yes");
    await admin(settings, "migrate", "--replace", "--yes");
    expect(await contentOf(settings)).toEqual(original);
  });

  test("is suggested until it has run, even if the database has other data", async () => {
    const settings = { ...(await emptyPostgres()), ...(await filledSqlite()) };
    const address = { dataFolder: settings.SKEIN_DATA, databaseUrl: server.url };
    await (await openRelayStore(settings)).close();
    await server.sql("INSERT INTO skein.blocked_spaces VALUES (gen_random_uuid(), 1)");
    expect(await migrationHint(address)).toMatch("skein admin migrate --replace");
    await admin(settings, "migrate", "--replace", "--yes");
    expect(await migrationHint(address)).toBeUndefined();
  });

  test("leaves the source intact when killed halfway, and resumes on the next run", async () => {
    const settings = await emptyPostgres();
    fillLargeFolder(settings.SKEIN_DATA, 6_000);
    const sourceHash = () => hash("sha256", readFileSync(join(settings.SKEIN_DATA, "skein.db")));
    const before = sourceHash();
    await migrateHalfway(settings);
    await expect(openRelayStore(settings)).rejects.toThrow("has not finished");
    expect(await admin(settings, "migrate")).toMatchObject({ rows: 6_002, resumedRows: 3_002 });
    expect(await server.sql("SELECT count(DISTINCT last) FROM skein.runs")).toBe("6000");
    expect(sourceHash()).toBe(before);
  });

  test("starts over if the source has changed since the interruption, and detects a wrong copy", async () => {
    const settings = { ...(await emptyPostgres()), ...(await filledSqlite()) };
    await migrateHalfway(settings);
    await server.sql("UPDATE skein.runs SET signature = 'wrong'");
    await expect(admin(settings, "migrate")).rejects.toThrow("differs from its source in: runs");
    await migrateHalfway(settings);
    sqlite(settings.SKEIN_DATA, (database) => database.exec("UPDATE runs SET signature = x'01'"));
    expect(await admin(settings, "migrate")).toMatchObject({ resumedRows: 0 });
  });
});

/** The process kills itself when its progress passes one half, so the place does not depend on timing. */
async function migrateHalfway(env: Settings): Promise<void> {
  const script = `
    import { adminMain } from "@skein/server/admin/cli.ts";
    const write = (line) => /^Copying rows: [5-9]\\d/.test(line) && process.kill(process.pid, "SIGKILL");
    await adminMain(["migrate"], { env: process.env, stdout: process.stdout, stderr: { write, isTTY: true } });`;
  const child = spawn(process.execPath, ["--input-type=module", "-e", script], {
    env,
    cwd: import.meta.dirname,
  });
  expect(await once(child, "exit")).toEqual([null, "SIGKILL"]);
}
