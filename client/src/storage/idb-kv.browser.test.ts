import { deleteDB, type IDBPDatabase, openDB, wrap } from "idb";
import { contractStores, kvContract } from "@skein/shared/device/kv.contract.ts";
import { type Kv, KvFailure, type Writing } from "@skein/shared/device/kv.ts";
import { deviceStores } from "@skein/shared/device/stores.ts";
import { afterEach, beforeAll, describe, expect, test, vi } from "vitest";
import { databaseName, type DatabaseEnd, openIdbKv, type OpeningOptions } from "./idb-kv.ts";
import { databaseVersion, type Migration, migrations } from "./schema.ts";

let counter = 0;
const freshName = () => `test-${Date.now()}-${counter++}`;
const ofContract: Migration[] = [
  {
    version: 1,
    migrate(database) {
      for (const store of contractStores) database.createObjectStore(store);
    },
  },
];

const quiet = { onEnd: () => undefined, onBlocked: () => undefined };

async function opened(options: Partial<OpeningOptions> & { name: string }): Promise<Kv> {
  const opening = await openIdbKv({ ...quiet, ...options });
  if (opening.kind !== "open") throw new Error(`${opening.kind}: ${opening.detail}`);
  return opening.kv;
}

async function forContract() {
  const name = freshName();
  const connections: Kv[] = [];
  const connect = async () => {
    const kv = await opened({ name, migrations: ofContract });
    connections.push(kv);
    return kv;
  };
  return {
    kv: await connect(),
    connect,
    dispose: async () => {
      for (const kv of connections) kv.close();
      await deleteDB(name);
    },
  };
}

kvContract("IndexedDB", forContract);

describe("in a browser without getAllRecords", () => {
  beforeAll(() => {
    const newer = Object.getOwnPropertyDescriptor(IDBObjectStore.prototype, "getAllRecords");
    Reflect.deleteProperty(IDBObjectStore.prototype, "getAllRecords");
    return () => newer && Object.defineProperty(IDBObjectStore.prototype, "getAllRecords", newer);
  });
  kvContract("IndexedDB", forContract);
});

describe("simultaneous reads of the same stores", () => {
  const [store = ""] = contractStores;
  const put = (kv: Kv, key: string, value: string): Promise<void> =>
    kv.write([store], "relaxed", async (tx) => tx.put(store, key, value));
  const get = (kv: Kv): Promise<unknown> => kv.read([store], (tx) => tx.get(store, "a"));
  afterEach(() => vi.restoreAllMocks());

  test("share a transaction, unless a write comes between them", async () => {
    const { kv, dispose } = await forContract();
    await put(kv, "a", "old");
    const begin = vi.spyOn(IDBDatabase.prototype, "transaction");
    const values = await Promise.all([get(kv), get(kv), put(kv, "a", "new"), get(kv), get(kv)]);
    expect(values).toEqual(["old", "old", undefined, "new", "new"]);
    expect(begin).toHaveBeenCalledTimes(3);
    await dispose();
  });

  test("continue when one of them finishes or throws", async () => {
    const { kv, dispose } = await forContract();
    await Promise.all([put(kv, "a", "b"), put(kv, "b", "c")]);
    const reason = new Error("unreadable");
    const results = await Promise.allSettled([
      kv.read([store], () => Promise.reject(reason)),
      get(kv),
      kv.read([store], async (tx) => tx.get(store, String(await tx.get(store, "a")))),
    ]);
    expect(results).toMatchObject([{ reason }, { value: "b" }, { value: "c" }]);
    await dispose();
  });
});

describe("a write that starts like an earlier one", () => {
  const [store = "", other = ""] = contractStores;
  afterEach(() => vi.restoreAllMocks());

  /** Returns the row that "head" names, and the number of requests before the first result. */
  const follow = (kv: Kv, between?: (tx: Writing) => void): Promise<[unknown, number]> => {
    const requests = vi.spyOn(IDBObjectStore.prototype, "get").mockClear();
    return kv.write([store, other], "relaxed", async (tx) => {
      const name = String(await tx.get(store, "head"));
      const early = requests.mock.calls.length;
      between?.(tx);
      return [await tx.get(other, name), early];
    });
  };
  const put = (kv: Kv, name: string, value: number): Promise<void> =>
    kv.write([store, other], "relaxed", async (tx) => {
      tx.put(store, "head", name);
      tx.put(other, name, value);
    });

  test("requests its dependent reads at once, and reads what another tab has written", async () => {
    const { kv, connect, dispose } = await forContract();
    await put(kv, "a", 1);
    expect(await follow(kv)).toEqual([1, 1]);
    const otherTab = await connect();
    await put(otherTab, "a", 2);
    expect(await follow(kv)).toEqual([2, 2]);
    await put(otherTab, "b", 3);
    expect(await follow(kv)).toEqual([3, 2]);
    await dispose();
  });

  test.each<[string, (tx: Writing) => void, unknown]>([
    ["put", (tx) => tx.put(other, "a", 2), 2],
    ["delete", (tx) => tx.delete(other, "a"), undefined],
    ["deleteRange", (tx) => tx.deleteRange(other, "a", "b"), undefined],
  ])("sees its own %s of a row that it has read ahead", async (_, change, expected) => {
    const { kv, dispose } = await forContract();
    await put(kv, "a", 1);
    await follow(kv);
    expect(await follow(kv, change)).toEqual([expected, 2]);
    await dispose();
  });
});

describe("when promise callbacks run late, as in Firefox while a window opens", () => {
  afterEach(() => vi.restoreAllMocks());

  function holdUp() {
    // oxlint-disable-next-line typescript/unbound-method -- it is called with its request
    const listen = IDBRequest.prototype.addEventListener;
    const late = vi.spyOn(IDBRequest.prototype, "addEventListener");
    late.mockImplementation(function (this: IDBRequest, type, listener, options) {
      // A listener without options is the one that resolves a read's promise.
      const hear = (event: Event) => setTimeout(listener as EventListener, 100, event);
      listen.call(this, type, options === undefined ? hear : listener, options);
    });
    return late;
  }

  test("a transaction commits nothing instead of only its first half", async () => {
    const { kv, dispose } = await forContract();
    const [store = ""] = contractStores;
    const late = holdUp();
    const failure: unknown = await kv
      .write([store], "strict", async (tx) => {
        tx.put(store, "entry", 1);
        await tx.get(store, "head");
        tx.put(store, "head", 1);
      })
      .catch((error: unknown) => error);
    late.mockRestore();
    expect(await kv.read([store], (tx) => tx.get(store, "entry"))).toBeUndefined();
    expect(failure).toBeInstanceOf(KvFailure);
    await dispose();
  });

  test("a read-only transaction is retried a limited number of times", async () => {
    const { kv, dispose } = await forContract();
    const [store = ""] = contractStores;
    await kv.write([store], "strict", async (tx) => tx.put(store, "head", 1));
    const late = holdUp();
    const read = (between: () => void) =>
      kv.read([store], async (tx) => {
        await tx.get(store, "entry");
        between();
        return tx.get(store, "head");
      });
    await expect(read(() => {})).rejects.toBeInstanceOf(KvFailure);
    expect(await read(() => late.mockRestore())).toBe(1);
    await dispose();
  });

  test("a schema upgrade still completes, because no migration awaits a promise", async () => {
    const name = freshName();
    let hasWaited = false;
    let wasWhole = false;
    const steps: Migration[] = [
      { version: 0.5, migrate: () => queueMicrotask(() => void (hasWaited = true)) },
      ...migrations,
      { version: databaseVersion + 1, migrate: () => void (wasWhole = !hasWaited) },
    ];
    (await opened({ name, migrations: steps })).close();
    expect(wasWhole).toBe(true);
    await deleteDB(name);
  });
});

/** A database as an older or newer version of the app, or another program, left it. */
async function plainDatabase(name: string, version: number): Promise<IDBPDatabase> {
  return openDB(name, version, { upgrade: (database) => void database.createObjectStore("a") });
}

/** A hypothetical next version, which adds one store and rewrites every row of another. */
const nextVersion: Migration = {
  version: databaseVersion + 1,
  async migrate(database, transaction) {
    database.createObjectStore("added");
    const rows = wrap(transaction.objectStore("drafts"));
    for (const key of await rows.getAllKeys()) {
      const text = (await rows.get(key)) as string;
      await rows.put({ text }, key);
    }
  },
};

describe("opening a database", () => {
  const names: string[] = [];
  const connections: { close(): void }[] = [];
  const named = () => {
    const name = freshName();
    names.push(name);
    return name;
  };
  const keep = <T extends { close(): void }>(connection: T): T => {
    connections.push(connection);
    return connection;
  };
  afterEach(async () => {
    vi.restoreAllMocks();
    for (const connection of connections.splice(0)) connection.close();
    for (const name of names.splice(0)) await deleteDB(name);
  });

  test("uses a separate database name for each device in the browser", () => {
    expect(databaseName(undefined)).toBe("skein");
    expect(databaseName("b")).toBe("skein-b");
  });

  test("creates exactly the expected object stores", async () => {
    const name = named();
    keep(await opened({ name }));
    const database = keep(await openDB(name));
    expect([...database.objectStoreNames]).toEqual([...deviceStores].sort());
    expect(database.version).toBe(migrations.at(-1)?.version);
    for (const store of database.objectStoreNames) {
      const { keyPath, autoIncrement } = database.transaction(store).store;
      expect([keyPath, autoIncrement]).toEqual([null, false]);
    }
  });

  test("lists migrations in ascending versions from that of the first release", () => {
    expect(migrations.map(({ version }) => version)).toEqual(migrations.map((_, at) => at + 13));
  });

  test("runs the migrations from the stored version to the newest, and keeps the rows", async () => {
    const name = named();
    const before = await opened({ name });
    await before.write(["drafts"], "strict", async (tx) => tx.put("drafts", ["s", "d"], "words"));
    before.close();
    const after = keep(await opened({ name, migrations: [...migrations, nextVersion] }));
    const read = await after.read(["drafts", "added"], async (tx) =>
      Promise.all([tx.get("drafts", ["s", "d"]), tx.get("added", "x")]),
    );
    expect(read).toEqual([{ text: "words" }, undefined]);
  });

  test("rolls back and reports an error when a migration fails partway", async () => {
    const name = named();
    const before = await opened({ name });
    await before.write(["drafts"], "strict", async (tx) => tx.put("drafts", ["s", "d"], "words"));
    before.close();
    const broken: Migration = {
      version: databaseVersion + 1,
      async migrate(database, transaction) {
        await nextVersion.migrate(database, transaction);
        throw new Error("a bug in the migration");
      },
    };
    const opening = await openIdbKv({ ...quiet, name, migrations: [...migrations, broken] });
    expect(opening).toMatchObject({ kind: "unavailable" });
    expect(opening.kind !== "open" && opening.detail).toContain("a bug in the migration");
    const again = keep(await opened({ name }));
    const text = await again.read(["drafts"], (tx) => tx.get("drafts", ["s", "d"]));
    expect(text).toBe("words");
  });

  test("reports a database written by a newer app version", async () => {
    const name = named();
    keep(await plainDatabase(name, 1_000));
    expect(await openIdbKv({ ...quiet, name })).toMatchObject({ kind: "outdated" });
  });

  test("closes immediately for a newer version's upgrade, and reports it once", async () => {
    const name = named();
    const ends: DatabaseEnd[] = [];
    const old = await opened({ name, onEnd: (end) => ends.push(end) });
    const running = old.write(["drafts"], "strict", async (tx) => {
      for (let reads = 0; reads < 20; reads++) await tx.get("drafts", "x");
      tx.put("drafts", "x", "kept");
    });
    const onBlocked = vi.fn<() => void>();
    const next = [...migrations, { version: databaseVersion + 1, migrate: () => undefined }];
    const newer = keep(await opened({ name, onBlocked, migrations: next }));
    await running;
    expect(ends).toEqual(["outdated"]);
    const refused: unknown = await old
      .read(["drafts"], async () => 1)
      .catch((error: unknown) => error);
    expect(refused).toBeInstanceOf(KvFailure);
    expect(refused).toMatchObject({ kind: "closed" });
    expect(await newer.read(["drafts"], (tx) => tx.get("drafts", "x"))).toBe("kept");
  });

  test("reports being blocked by another tab, and continues when that tab closes its connection", async () => {
    const name = named();
    const stubborn = await plainDatabase(name, 1);
    const next = [...ofContract, { version: 2, migrate: () => undefined }];
    const blocks: string[] = [];
    const onBlocked = () => {
      blocks.push("blocked");
      stubborn.close();
    };
    keep(await opened({ name, onBlocked, migrations: next }));
    expect(blocks).toEqual(["blocked"]);
  });

  test("reports the connection as ended when the device's data is erased", async () => {
    const name = named();
    const ends: DatabaseEnd[] = [];
    await opened({ name, onEnd: (end) => ends.push(end) });
    await deleteDB(name);
    expect(ends).toEqual(["erased"]);
  });

  test("reports the connection as ended when the browser closes it", async () => {
    const name = named();
    const ends: DatabaseEnd[] = [];
    const open = vi.spyOn(indexedDB, "open");
    keep(await opened({ name, onEnd: (end) => ends.push(end) }));
    const request = open.mock.results[0]?.value as IDBOpenDBRequest;
    // Chromium fires this event when a disk fails. A page cannot trigger that.
    request.result.dispatchEvent(new Event("close"));
    request.result.dispatchEvent(new Event("close"));
    expect(ends).toEqual(["lost"]);
  });

  test("does not report its own call to close as a lost connection", async () => {
    const name = named();
    const ends: DatabaseEnd[] = [];
    const kv = await opened({ name, onEnd: (end) => ends.push(end) });
    kv.close();
    await deleteDB(name);
    expect(ends).toEqual([]);
  });

  test.each([
    ["a window that forbids storage", new DOMException("denied", "SecurityError"), "unavailable"],
    [
      "a private window without storage",
      new DOMException("none", "InvalidStateError"),
      "unavailable",
    ],
    ["a broken database", new DOMException("Internal error", "UnknownError"), "unavailable"],
    ["a full disk", new DOMException("full", "QuotaExceededError"), "full"],
  ])("returns a descriptive failure for %s", async (_, error, kind) => {
    vi.spyOn(indexedDB, "open").mockImplementation(() => {
      throw error;
    });
    const opening = await openIdbKv({ ...quiet, name: "never" });
    expect(opening).toEqual({ kind, detail: String(error) });
  });

  test("returns a descriptive failure when IndexedDB is unavailable", async () => {
    vi.stubGlobal("indexedDB", undefined);
    try {
      expect(await openIdbKv({ ...quiet, name: "never" })).toMatchObject({ kind: "unavailable" });
    } finally {
      vi.unstubAllGlobals();
    }
  });
});

describe("a database in this browser", () => {
  /**
   * A database whose puts fail, as on a broken disk. Here a put fails only if its row already
   * exists.
   */
  async function failingPuts(name: string): Promise<Kv> {
    const kv = await opened({ name });
    await kv.write(["drafts"], "strict", async (tx) => tx.put("drafts", "there", 1));
    vi.spyOn(IDBObjectStore.prototype, "put").mockImplementation(function (
      this: IDBObjectStore,
      value: unknown,
      key?: IDBValidKey,
    ) {
      return this.add(value, key);
    });
    return kv;
  }

  test("names the request that failed a transaction, and commits nothing", async () => {
    const name = freshName();
    const kv = await failingPuts(name);
    const bodies: ((tx: Writing) => Promise<unknown>)[] = [
      async (tx) => tx.put("drafts", "there", 2),
      async (tx) => {
        tx.put("drafts", "there", 2);
        await tx.get("drafts", "there");
      },
      async (tx) => {
        tx.put("drafts", "there", 2);
        await tx.get("drafts", "there").catch(() => undefined);
        await Promise.resolve();
        tx.put("drafts", "another", 3);
      },
    ];
    for (const body of bodies) {
      const attempt = kv.write(["drafts"], "strict", async (tx) => {
        tx.put("drafts", "new", 2);
        await body(tx);
      });
      const failure: unknown = await attempt.catch((error: unknown) => error);
      expect(failure).toBeInstanceOf(KvFailure);
      expect(failure).toMatchObject({ kind: "failed" });
      expect(String(failure)).toContain("ConstraintError");
      expect(await kv.read(["drafts"], (tx) => tx.get("drafts", "new"))).toBeUndefined();
    }
    vi.restoreAllMocks();
    kv.close();
    await deleteDB(name);
  });

  test("stores non-extractable keys", async () => {
    const name = freshName();
    const kv = await opened({ name });
    const pair = await crypto.subtle.generateKey("Ed25519", false, ["sign", "verify"]);
    const record = { secret: pair.privateKey, inner: { open: pair.publicKey } };
    await kv.write(["meta"], "strict", async (tx) => tx.put("meta", "identity", record));
    kv.close();
    const again = await opened({ name });
    const found = (await again.read(["meta"], (tx) => tx.get("meta", "identity"))) as typeof record;
    const message = Uint8Array.of(1, 2, 3);
    const signature = await crypto.subtle.sign("Ed25519", found.secret, message);
    expect(await crypto.subtle.verify("Ed25519", pair.publicKey, signature, message)).toBe(true);
    expect(found.secret.extractable).toBe(false);
    await expect(crypto.subtle.exportKey("pkcs8", found.secret)).rejects.toBeInstanceOf(
      DOMException,
    );
    again.close();
    await deleteDB(name);
  });
});
