import {
  chmodSync,
  copyFileSync,
  cpSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { constants, DatabaseSync } from "node:sqlite";
import { afterEach, describe, expect, test } from "vitest";
import { bytesOfId, replicaId, spaceTag } from "@skein/shared/id/id.ts";
import { TestLog } from "@skein/shared/log/test-log.contract.ts";
import { packBatch, type BatchRow } from "../packing.ts";
import { type Answer, Batches, type Call } from "./batches.ts";
import { openFile } from "./file.ts";
import { type SqliteOptions, SqliteStore } from "./store.ts";
import { relayStoreContract } from "../store.contract.ts";
import { noBounds, StoreRefused } from "../store.ts";

const cleanups: (() => Promise<void> | void)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).toReversed()) await cleanup();
});

relayStoreContract("SQLite", { durable: true, orders: 5 }, async (bounds) => {
  const folder = mkdtempSync(join(tmpdir(), "skein-store-"));
  const folders = [folder];
  const first = await openStore({ folder, bounds });
  const stores = [first];
  return {
    store: first,
    reopen: async (after) => {
      // Simulates a crash by using the files as they are while the store is open.
      const at = after === "crash" ? copyOf(folder) : folder;
      folders.push(at);
      const again = await openStore({ folder: at });
      stores.push(again);
      return again;
    },
    dispose: async () => {
      for (const store of stores) await store.close();
      for (const each of folders) rmSync(each, { recursive: true, force: true });
    },
  };
});

describe("the SQLite store", () => {
  test("commits queued calls together, and returns a result for each", async () => {
    const store = await freshStore();
    const logs = Array.from({ length: 40 }, (_, index) => new TestLog(replica(index + 1)));
    const forks = logs.map((log) => new TestLog(log.replica));
    const outcomes = await Promise.all([
      ...logs.map((log) => store.append(space, [log.batch(2)])),
      ...forks.map((fork) => store.append(space, [fork.batch(2)])),
    ]);
    const kinds = outcomes.flat().map(({ kind }) => kind);
    expect(kinds).toEqual([...logs.map(() => "held"), ...forks.map(() => "fork")]);
    expect(await store.usage(space)).toMatchObject({ entries: 80 });
  });

  test("acknowledges a write only after it is committed", () => {
    const folder = newFolder();
    const { database, close } = openFile(folder);
    cleanups.push(close);
    const beside = new DatabaseSync(join(folder, "skein.db"), { readOnly: true });
    cleanups.push(() => beside.close());
    const row = packBatch(new TestLog(replica(1)).batch(1));
    const seen: unknown[] = [];
    new Batches(database, noBounds).run(
      [{ id: 1, verb: "append", args: [bytesOfId(space), [row]] }],
      () => seen.push(beside.prepare("SELECT last FROM logs").get()),
    );
    expect(seen).toEqual([{ last: 1 }]);
  });

  test("commits the other calls of a transaction when one call fails", async () => {
    const store = await freshStore();
    const wrong = { ...new TestLog(replica(1)).batch(1), previous: new Uint8Array(32).fill(9) };
    const [good, bad, alsoGood] = await Promise.allSettled([
      store.append(space, [new TestLog(replica(2)).batch(1)]),
      store.append(space, [wrong]),
      store.append(space, [new TestLog(replica(3)).batch(1)]),
    ]);
    expect([good.status, bad.status, alsoGood.status]).toEqual([
      "fulfilled",
      "rejected",
      "fulfilled",
    ]);
    const heads = await store.heads(space);
    expect(heads.map((head) => head.replica).sort()).toEqual([replica(2), replica(3)]);
  });

  test("delays frequent writes to batch them, but never delays a read", async () => {
    const store = await freshStore({ paceMs: 3_600_000 });
    const log = new TestLog(replica(1));
    await store.append(space, [log.batch(1)]);
    let isHeld = false;
    const other = new TestLog(replica(2));
    const later = store.append(space, [other.batch(2)]).then(() => (isHeld = true));
    await new Promise((resolve) => setTimeout(resolve, 20));
    expect(isHeld).toBe(false);
    await store.heads(space);
    await later;
    expect(await store.heads(space)).toMatchObject([{ to: 1 }, { to: 2 }]);
  });

  test("does not delay the writes of a device that is the only writer", async () => {
    const store = await freshStore({ paceMs: 3_600_000 });
    const log = new TestLog(replica(1));
    for (let sent = 0; sent < 3; sent++) await store.append(space, [log.batch(1)]);
    expect(await store.heads(space)).toMatchObject([{ to: 3 }]);
  });

  test("rejects calls as busy when too many are queued", async () => {
    const store = await freshStore({ waitingCallsMax: 4 });
    const log = new TestLog(replica(1));
    const settled = await Promise.allSettled(
      Array.from({ length: 10 }, () => store.append(space, [log.batch(1)])),
    );
    expect(settled.slice(0, 4).every(({ status }) => status === "fulfilled")).toBe(true);
    for (const each of settled.slice(4)) {
      expect(each).toMatchObject({ reason: { name: "StoreUnavailable", reason: "busy" } });
    }
    await expect(store.ping()).resolves.toBeUndefined();
  });

  test("rejects calls as busy when too many bytes are queued, and recovers", async () => {
    const store = await freshStore({ waitingBytesMax: 10_000 });
    const log = new TestLog(replica(1));
    const large = [log.batch(1, { bodyBytes: 6_000 }), log.batch(1, { bodyBytes: 6_000 })] as const;
    const first = store.append(space, [large[0]]);
    await expect(store.append(space, [large[1]])).rejects.toMatchObject({ reason: "busy" });
    await first;
    expect(await store.append(space, [large[1]])).toMatchObject([{ kind: "held", news: true }]);
  });

  test("completes calls made before close", async () => {
    const store = await freshStore();
    const append = store.append(space, [new TestLog(replica(1)).batch(1)]);
    const closed = store.close();
    expect(await append).toMatchObject([{ kind: "held", news: true }]);
    await closed;
    await expect(store.ping()).rejects.toMatchObject({ reason: "closed" });
  });

  describe("when the disk fails", () => {
    test("fails the calls that need disk space, and completes the others", () => {
      const { database, batch } = openBatches();
      const [ana, ben] = [new TestLog(replica(1)), new TestLog(replica(2))];
      const large = packBatch(ana.batch(1, { bodyBytes: 60_000 }));
      // A page limit gives the same error as a full disk.
      const pages = Number(database.prepare("PRAGMA page_count").get()?.["page_count"]);
      database.exec(`PRAGMA max_page_count = ${pages + 3}`);
      expect(batch(append(1, large), append(2, packBatch(ben.batch(1))))).toEqual([
        { id: 1, error: expect.stringMatching(/full/) as string },
        { id: 2, value: [expect.objectContaining({ kind: "held", news: true })] },
      ]);
      database.exec(`PRAGMA max_page_count = ${pages + 1_000}`);
      expect(batch(append(3, large))).toEqual([
        { id: 3, value: [expect.objectContaining({ kind: "held", news: true })] },
      ]);
    });

    test("answers a ping only once it can write again", () => {
      const { database, batch } = openBatches();
      const ping: Call = { id: 2, verb: "ping", args: [] };
      const row = packBatch(new TestLog(replica(1)).batch(1));
      expect(batch(ping)).toEqual([{ id: 2, value: undefined }]);
      // Whatever would write a page is refused; BEGIN and reading are not, as on a failing disk.
      const { SQLITE_DENY, SQLITE_INSERT, SQLITE_OK, SQLITE_PRAGMA } = constants;
      database.setAuthorizer((action, _name, value) => {
        const writes = action === SQLITE_INSERT || (action === SQLITE_PRAGMA && value !== null);
        return writes ? SQLITE_DENY : SQLITE_OK;
      });
      expect(batch(append(1, row))).toEqual([{ id: 1, error: expect.any(String) as string }]);
      expect(batch(ping)).toEqual([{ id: 2, error: expect.any(String) as string }]);
      database.setAuthorizer(null);
      expect(batch(ping)).toEqual([{ id: 2, value: undefined }]);
    });

    function openBatches() {
      const { database, close } = openFile(newFolder());
      cleanups.push(close);
      const batches = new Batches(database, noBounds);
      const batch = (...calls: Call[]): Answer[] => {
        const answers: Answer[] = [];
        batches.run(calls, (some) => answers.push(...some));
        return answers;
      };
      return { database, batch };
    }

    const append = (id: number, row: BatchRow): Call => ({
      id,
      verb: "append",
      args: [bytesOfId(space), [row]],
    });
  });

  describe("opening", () => {
    test("creates the folder with owner-only permissions", async () => {
      const folder = join(newFolder(), "deep", "inside");
      const store = await openStore({ folder });
      await store.close();
      expect(statSync(folder).mode & 0o777).toBe(0o700);
    });

    test("configures commits to reach the disk before they are acknowledged", () => {
      const { database, close } = openFile(newFolder());
      cleanups.push(close);
      expect(database.prepare("PRAGMA journal_mode").get()).toEqual({ journal_mode: "wal" });
      const full = 2;
      expect(database.prepare("PRAGMA synchronous").get()).toEqual({ synchronous: full });
      expect(database.prepare("PRAGMA fullfsync").get()).toEqual({ fullfsync: 1 });
    });

    test("refuses a second relay on the same folder until the first has closed", async () => {
      const folder = newFolder();
      const first = await openStore({ folder });
      expect(await refusal(folder)).toMatch(/Another relay is using .* SKEIN_DATA/);
      await first.close();
      const second = await openStore({ folder });
      await second.close();
    });

    test("refuses a file that is not a database", async () => {
      const folder = newFolder();
      writeFileSync(join(folder, "skein.db"), "Dear diary, ".repeat(1_000));
      expect(await refusal(folder)).toMatch(/skein\.db is damaged or not a database/);
      expect(readFileSync(join(folder, "skein.db"), "utf8").startsWith("Dear diary")).toBe(true);
    });

    test("refuses another program's database", async () => {
      const folder = newFolder();
      const foreign = new DatabaseSync(join(folder, "skein.db"));
      foreign.exec("CREATE TABLE recipes (name TEXT)");
      foreign.close();
      expect(await refusal(folder)).toMatch(/database of another program/);
    });

    test("refuses a database of a newer version and leaves it alone", async () => {
      const folder = newFolder();
      await (await openStore({ folder })).close();
      const newer = new DatabaseSync(join(folder, "skein.db"));
      newer.exec("PRAGMA user_version = 99");
      newer.close();
      expect(await refusal(folder)).toMatch(/written by a newer Skein \(its format is 99/);
    });

    test("refuses a truncated database", async () => {
      const folder = newFolder();
      const store = await openStore({ folder });
      const log = new TestLog(replica(1));
      for (let count = 0; count < 20; count++) {
        await store.append(space, [log.batch(1, { bodyBytes: 20_000 })]);
      }
      await store.close();
      const path = join(folder, "skein.db");
      writeFileSync(path, readFileSync(path).subarray(0, 60_000));
      expect(await refusal(folder)).toMatch(/skein\.db is damaged/);
    });

    test("refuses a path that is a file", async () => {
      const folder = newFolder();
      writeFileSync(join(folder, "data"), "");
      expect(await refusal(join(folder, "data"))).toMatch(/is not a folder|cannot write/);
    });

    test.skipIf(process.getuid?.() === 0)("refuses a folder it may not write to", async () => {
      const folder = newFolder();
      chmodSync(folder, 0o500);
      cleanups.push(() => chmodSync(folder, 0o700));
      expect(await refusal(folder)).toMatch(/cannot write to .* SKEIN_DATA/);
    });
  });
});

const space = spaceTag(new Uint8Array(16).fill(0xa0));

const replica = (index: number) => replicaId(new Uint8Array(16).fill(index));

async function openStore(options: Partial<SqliteOptions> & { folder: string }) {
  const store = await SqliteStore.open({
    onDied: (error) => {
      throw error;
    },
    ...options,
  });
  if (store instanceof StoreRefused) throw store;
  return store;
}

async function freshStore(options: Partial<SqliteOptions> = {}): Promise<SqliteStore> {
  const store = await openStore({ folder: newFolder(), ...options });
  cleanups.push(() => store.close());
  return store;
}

async function refusal(folder: string): Promise<string> {
  const opened = await SqliteStore.open({ folder, onDied: () => {} });
  if (!(opened instanceof StoreRefused)) {
    await opened.close();
    throw new Error("the store was opened");
  }
  return opened.message;
}

function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), "skein-store-"));
  cleanups.push(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

function copyOf(folder: string): string {
  const copy = mkdtempSync(join(tmpdir(), "skein-store-"));
  for (const name of ["skein.db", "skein.db-wal"])
    copyFileSync(join(folder, name), join(copy, name));
  cpSync(join(folder, "blobs"), join(copy, "blobs"), { recursive: true });
  return copy;
}
