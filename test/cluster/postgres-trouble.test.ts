/** Tests database failures and concurrency between relays that share a PostgreSQL database. */
import { fork } from "node:child_process";
import { once } from "node:events";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { type PostgresOptions, PostgresStore } from "@skein/server/store/postgres/store.ts";
import { type RelayStore, StoreRefused } from "@skein/server/store/store.ts";
import { systemEnv } from "@skein/server/base/system-env.ts";
import { type ReplicaId, replicaId, spaceTag } from "@skein/shared/id/id.ts";
import type { VerifiedBatch } from "@skein/shared/log/store.ts";
import {
  expectHeads,
  expectHeld,
  names,
  register,
  spaceA,
  TestLog,
} from "@skein/shared/log/test-log.contract.ts";
import { PostgresServer } from "../support/postgres.ts";

let server: PostgresServer;
let databases = 0;
const stores: RelayStore[] = [];

beforeAll(async () => {
  server = await PostgresServer.start({ settings: { shared_buffers: "32MB" } });
});
afterEach(async () => {
  for (const store of stores.splice(0)) await store.close();
});
afterAll(async () => {
  await server.dispose();
});

describe("relays on one database", () => {
  test("create the tables once when they start concurrently", async () => {
    const url = await newDatabase();
    const relays = await Promise.all([1, 2, 3].map(() => openStore({ url })));
    const log = new TestLog(ana);
    await relays[0]?.append(spaceA, [log.batch(1)]);
    for (const relay of relays) expectHeads(await relay.heads(spaceA), [log.head]);
  });

  test("store each batch of entries once when they receive it concurrently", async () => {
    const url = await newDatabase();
    const [one, other] = [await openStore({ url }), await openStore({ url })];
    const log = new TestLog(ana);
    const batches = Array.from({ length: 40 }, () => log.batch(2));
    const outcomes = await Promise.all(
      batches.flatMap((batch) => [one.append(spaceA, [batch]), other.append(spaceA, [batch])]),
    );
    const news = outcomes.flat().filter((outcome) => outcome.kind === "held" && outcome.news);
    expect(news).toHaveLength(batches.length);
    expect(await one.usage(spaceA)).toMatchObject({ entries: 80 });
    await expectHeld(other, log, 1);
  });

  test("do not deadlock when they create the same logs in different orders", async () => {
    const url = await newDatabase();
    const [one, other] = [await openStore({ url }), await openStore({ url })];
    for (let round = 0; round < 5; round++) {
      const batches = Array.from({ length: 200 }, (_, index) =>
        new TestLog(replicaOf(index + 1)).batch(1),
      );
      const space = spaceTag(new Uint8Array(16).fill(round + 1));
      await Promise.all([one.append(space, batches), other.append(space, batches.toReversed())]);
      expect(await one.usage(space)).toMatchObject({ entries: batches.length });
    }
    expect(server.output).not.toContain("deadlock");
  });

  test("accept exactly one of three conflicting writes to a log, and keep the newest of three versions of a status record", async () => {
    const url = await newDatabase();
    const relays = await Promise.all([1, 2, 3].map(() => openStore({ url })));
    for (let round = 0; round < 10; round++) {
      const log = new TestLog(replicaOf(round + 1));
      // Half of them fork from the beginning, half later on.
      if (round % 2 === 0) await relays[0]?.append(spaceA, [log.batch(1)]);
      const branches = relays.map(() => log.fork());
      const outcomes = await Promise.all(
        relays.map(async (relay, index) => {
          await relay.putRegisters(spaceA, [register(log.replica, names[0], index + 1)]);
          return relay.append(spaceA, [branches[index]?.batch(index + 1) ?? fail()]);
        }),
      );
      const kinds = outcomes.flat().map(({ kind }) => kind);
      expect(kinds.toSorted()).toEqual(["fork", "fork", "held"]);
      const winner = branches[kinds.indexOf("held")] ?? fail();
      for (const relay of relays) await expectHeld(relay, winner, 1);
    }
    const kept = await relays[0]?.registers(spaceA);
    expect(kept?.map(({ number }) => number)).toEqual(Array.from({ length: 10 }, () => 3));
  });

  test("lose no retained entry when they append to and prune many logs concurrently", async () => {
    const url = await newDatabase();
    const relays = await Promise.all([1, 2, 3].map(() => openStore({ url })));
    const logs = Array.from({ length: 6 }, (_, index) => new TestLog(replicaOf(index + 1)));
    const batches = logs.map((log) => Array.from({ length: 30 }, () => log.batch(3)));
    const bases = logs.map((log, index) => log.base(10 + 7 * index));
    await Promise.all(
      relays.map(async (relay, at) => {
        for (let next = 0; next < 30; next++) {
          // Each relay gets every batch in a different order, as when devices resend them.
          const given = logs.map(
            (_, index) => batches[(index + at) % logs.length]?.[next] ?? fail(),
          );
          await bring(relay, given);
          if (next === 10 + at) await relay.begin(spaceA, bases);
        }
      }),
    );
    for (const [index, log] of logs.entries()) {
      const from = (bases[index]?.seq ?? 0) + 1;
      for (const relay of relays) await expectHeld(relay, log, from);
    }
    const heads = (await relays[0]?.heads(spaceA)) ?? [];
    const entries = heads.reduce((sum, { from, to }) => sum + to - from + 1, 0);
    expect(await relays[1]?.usage(spaceA)).toMatchObject({ entries });
  });

  test.each(["SIGKILL", "SIGSTOP"] as const)(
    "are not blocked by a relay that receives %s during a write",
    async (signal) => {
      const url = await newDatabase();
      const store = await openStore({ url });
      const log = new TestLog(ana);
      await store.append(spaceA, [log.batch(1)]);
      const script = new URL("../support/half-done-relay.ts", import.meta.url);
      const relay = fork(script, [url, spaceA, ana]);
      try {
        expect((await once(relay, "message"))[0]).toBe("half done");
        relay.kill(signal);
        await bring(store, [log.batch(1)]);
        await expectHeld(store, log, 1);
      } finally {
        relay.kill("SIGKILL");
      }
    },
  );
});

describe("a database", () => {
  test("keeps all acknowledged writes across a crash, and calls fail while it is down", async () => {
    const store = await openStore({ url: await newDatabase() });
    const log = new TestLog(ana);
    const answered = await appendUntilFailure(store, log, () => server.kill());
    // After repeated failures, calls fail immediately without contacting the database.
    await until(async () => {
      const error = await store.heads(spaceA).catch((thrown: unknown) => thrown);
      return error instanceof Error && error.message.includes("the database is unavailable");
    });
    await expect(store.ping()).rejects.toMatchObject({ name: "StoreUnavailable" });
    await server.resume();
    await until(() => answers(store));
    const [head] = await store.heads(spaceA);
    expect(head?.to).toBeGreaterThanOrEqual(answered);
    // A device resends unacknowledged entries, which may or may not have been stored.
    await bring(store, [log.slice(answered + 1, log.length)]);
    await expectHeld(store, log, 1);
  });

  test("that freezes makes calls time out, and unacknowledged writes can be retried", async () => {
    const store = await openStore({ url: await newDatabase(), deadlineMs: 2_000 });
    const log = new TestLog(ana);
    await bring(store, [log.batch(1)]);
    server.freeze();
    try {
      const calls = [store.append(spaceA, [log.batch(1)]), store.heads(spaceA), store.ping()];
      for (const call of await Promise.allSettled(calls)) {
        expect(call).toMatchObject({ reason: { name: "StoreUnavailable", reason: "failed" } });
      }
    } finally {
      server.thaw();
    }
    await until(() => answers(store));
    await bring(store, [log.slice(1, 2)]);
    await expectHeld(store, log, 1);
  });

  test("that is restored from a backup accepts the lost entries from devices again", async () => {
    const store = await openStore({ url: await newDatabase() });
    const log = new TestLog(ana);
    await store.append(spaceA, [log.batch(3)]);
    const backup = await server.backup();
    await store.append(spaceA, [log.batch(2)]);
    await store.append(spaceA, [new TestLog(ben).batch(1)]);
    await server.restore(backup);
    await until(() => answers(store));
    expectHeads(await store.heads(spaceA), [{ ...log.head, to: 3, hash: log.hashAt(3) }]);
    log.batch(2);
    // The store reports the gap from the database's actual contents, not from cached state.
    expect(await store.append(spaceA, [log.slice(6, 7)])).toEqual([{ kind: "gap", to: 3 }]);
    await store.append(spaceA, [log.slice(4, 7)]);
    await expectHeld(store, log, 1);
  });

  test("that drops connections fails only the calls in progress on them", async () => {
    const url = await newDatabase();
    const store = await openStore({ url });
    const log = new TestLog(ana);
    for (let round = 0; round < 3; round++) {
      await bring(store, [log.batch(1)]);
      await store.heads(spaceA);
      await server.sql(
        `SELECT pg_terminate_backend(pid) FROM pg_stat_activity
         WHERE datname = '${new URL(url).pathname.slice(1)}'`,
      );
    }
    await until(() => answers(store));
    await expectHeld(store, log, 1);
  });

  test("that is read-only fails pings until it is writable again", async () => {
    const url = await newDatabase();
    const store = await openStore({ url });
    const log = new TestLog(ana);
    await store.append(spaceA, [log.batch(1)]);
    const name = new URL(url).pathname.slice(1);
    const setReadOnly = async (value: "on" | "off") => {
      await server.sql(`ALTER DATABASE ${name} SET default_transaction_read_only = ${value}`);
      // For new connections only.
      await server.sql(
        `SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = '${name}'`,
      );
    };
    await setReadOnly("on");
    await until(async () => {
      const error = await store
        .append(spaceA, [log.slice(1, 1)])
        .catch((thrown: unknown) => thrown);
      return error instanceof Error && error.message.includes("read-only");
    });
    await expect(store.ping()).rejects.toMatchObject({ name: "StoreUnavailable" });
    await setReadOnly("off");
    await until(() => answers(store));
    await bring(store, [log.batch(1)]);
  });
});

describe("a store on PostgreSQL", () => {
  test("rejects an invalid append without failing concurrent ones", async () => {
    const store = await openStore({ url: await newDatabase() });
    const wrong = { ...new TestLog(ana).batch(1), previous: new Uint8Array(32).fill(9) };
    const settled = await Promise.allSettled([
      store.append(spaceA, [new TestLog(ben).batch(1)]),
      store.append(spaceA, [wrong]),
      store.append(spaceA, [new TestLog(replicaOf(3)).batch(1)]),
    ]);
    expect(settled.map(({ status }) => status)).toEqual(["fulfilled", "rejected", "fulfilled"]);
    expect(settled[1]).toMatchObject({ reason: { name: "StoreUnavailable" } });
    expect(await store.heads(spaceA)).toHaveLength(2);
  });

  test("rejects calls as busy when too many calls or bytes are queued, and recovers", async () => {
    const url = await newDatabase();
    const log = new TestLog(ana);
    const batches = Array.from({ length: 6 }, () => log.batch(1, { bodyBytes: 1_000 }));
    for (const bound of [{ waitingCallsMax: 3 }, { waitingBytesMax: 3_500 }]) {
      const store = await openStore({ url, ...bound });
      const settled = await Promise.allSettled(
        batches.map((batch) => store.append(spaceA, [batch])),
      );
      const held = { value: [{ kind: "held" }] };
      const busy = { reason: { name: "StoreUnavailable", reason: "busy" } };
      expect(settled).toMatchObject([held, held, held, busy, busy, busy]);
      await store.ping();
    }
  });

  test("completes the calls that were made before it was closed", async () => {
    const store = await openStore({ url: await newDatabase() });
    const append = store.append(spaceA, [new TestLog(ana).batch(1)]);
    const closed = store.close();
    expect(await append).toMatchObject([{ kind: "held", news: true }]);
    await closed;
    await expect(store.ping()).rejects.toMatchObject({ reason: "closed" });
  });

  test("prunes the start of a long log in batches", async () => {
    const url = await newDatabase();
    const store = await openStore({ url });
    const log = new TestLog(ana);
    const batches = Array.from({ length: 12_000 }, () => log.batch(1, { bodyBytes: 0 }));
    // One large append can stall a busy machine for a second, which the database treats as a frozen
    // relay.
    while (batches.length > 0) await store.append(spaceA, batches.splice(0, 500));
    const [begun] = await store.begin(spaceA, [log.base(11_998)]);
    expect(begun).toMatchObject({ kind: "begun", news: true, head: { from: 11_999, to: 12_000 } });
    expect(await store.usage(spaceA)).toMatchObject({ entries: 2 });
    await expectHeld(store, log, 11_999);
  });

  test("fails to open with an actionable error that never contains the password", async () => {
    const url = await newDatabase();
    const name = new URL(url).pathname.slice(1);
    const refusal = async (address: string): Promise<string> => {
      const opened = await PostgresStore.open({
        ...{ url: address.replace("//skein@", "//skein:hunter2@") },
        ...{ clock: systemEnv.clock, startingWithinMs: 0 },
      });
      if (!(opened instanceof StoreRefused)) throw new Error("it was opened");
      expect(opened.message).not.toContain("hunter2");
      return opened.message;
    };
    expect(await refusal(server.urlOf("nowhere"))).toMatch(/no database nowhere.*createdb nowhere/);
    expect(await refusal(url.replace(/:\d+/, ":9"))).toMatch(
      /127\.0\.0\.1:9 cannot be used: .*REFUSED/,
    );
    expect(await refusal(url.replace("skein@", "stranger@"))).toMatch(
      /rejected the login of stranger/,
    );

    await server.sql("CREATE ROLE guest LOGIN", name);
    const guest = url.replace("skein@", "guest@");
    expect(await refusal(guest)).toMatch(/CREATE SCHEMA skein AUTHORIZATION "guest"/);
    await server.sql("CREATE SCHEMA skein AUTHORIZATION guest", name);
    await (await openStore({ url: guest })).close();

    await server.sql("UPDATE skein.version SET number = 99", name);
    expect(await refusal(url)).toMatch(/written by a newer Skein \(its format is 99/);
    await server.sql("DROP TABLE skein.version", name);
    expect(await refusal(url)).toMatch(/belongs to another program.*createdb skein/);
  });

  test("upgrades a version 1 database to the current schema and keeps its data", async () => {
    const url = await newDatabase();
    const name = new URL(url).pathname.slice(1);
    const log = new TestLog(ana);
    await (await openStore({ url })).append(spaceA, [log.batch(3)]);
    // What later versions added is not there yet.
    const later = await server.sql(
      `SELECT string_agg(tablename, ', ') FROM pg_tables WHERE schemaname = 'skein' AND tablename !~
         '^(version|logs|runs.*|registers|blobs|blob_bytes.*|certificates|orders|invites)$'`,
      name,
    );
    await server.sql(
      `SET search_path = skein; DROP TABLE ${later}; DROP FUNCTION refuse_blocked CASCADE;
       UPDATE version SET number = 1`,
      name,
    );
    const store = await openStore({ url });
    await expectHeld(store, log, 1);
    expect(await store.yjs.read("a room", 0)).toMatchObject({ last: 0 });
  });
});

const ana = replicaOf(1);
const ben = replicaOf(2);

function replicaOf(index: number): ReplicaId {
  return replicaId(new Uint8Array(16).fill(index));
}

const fail = (): never => {
  throw new Error("it is there");
};

async function newDatabase(): Promise<string> {
  const name = `trouble_${databases++}`;
  await server.sql(`CREATE DATABASE ${name}`);
  return server.urlOf(name);
}

async function openStore(options: Partial<PostgresOptions> & { url: string }) {
  const store = await PostgresStore.open({ clock: systemEnv.clock, ...options });
  if (store instanceof StoreRefused) throw store;
  stores.push(store);
  return store;
}

async function until(isSo: () => Promise<boolean>): Promise<void> {
  while (!(await isSo())) await new Promise((resolve) => setTimeout(resolve, 50));
}

const answers = (store: RelayStore): Promise<boolean> =>
  store.ping().then(
    () => true,
    () => false,
  );

/** Retries until all batches are stored, as a device does. */
const bring = (store: RelayStore, batches: readonly VerifiedBatch[]): Promise<void> =>
  until(async () => {
    const outcomes = await store.append(spaceA, batches).catch(() => []);
    return outcomes.length > 0 && outcomes.every(({ kind }) => kind === "held");
  });

/** Appends one entry at a time, and returns the last acknowledged seq. */
async function appendUntilFailure(
  store: RelayStore,
  log: TestLog,
  cause: () => Promise<void>,
): Promise<number> {
  let caused: Promise<void> | undefined;
  for (let answered = 0; ; answered++) {
    const outcome = await store.append(spaceA, [log.batch(1)]).catch(() => undefined);
    if (outcome === undefined) {
      await caused;
      return answered;
    }
    if (answered === 20) caused = cause();
  }
}
