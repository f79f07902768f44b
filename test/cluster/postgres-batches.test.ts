/** Appends to many logs in one PostgreSQL statement. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { systemEnv } from "@skein/server/base/system-env.ts";
import { Database } from "@skein/server/store/postgres/database.ts";
import { PostgresStore } from "@skein/server/store/postgres/store.ts";
import { entryCost, StoreRefused } from "@skein/server/store/store.ts";
import { replicaId } from "@skein/shared/id/id.ts";
import { expectHeld, spaceA, spaceB, TestLog } from "@skein/shared/log/test-log.contract.ts";
import { PostgresServer } from "../support/postgres.ts";

let server: PostgresServer;
let one: PostgresStore;
let other: PostgresStore;
let logCount = 0;

beforeAll(async () => {
  server = await PostgresServer.start();
  [one, other] = [await openStore(), await openStore()];
});
afterAll(async () => {
  await Promise.all([one.close(), other.close()]);
  await server.dispose();
});

test("one SQL statement appends several batches to two logs, and returns the log's new end for each batch", async () => {
  const [long, short] = [await storedLog(), await storedLog()];
  await one.begin(spaceA, [short.base(1)]);
  const before = await one.usage(spaceA);
  const steps = [long, short, long, long, short, long, long, long].map((log) => ({
    batch: log.batch(2, { bodyBytes: 100 }),
    head: { ...log.head, from: log === short ? 2 : 1 },
  }));
  const outcomes = await Promise.all(steps.map(({ batch }) => one.append(spaceA, [batch])));
  expect(outcomes.flat()).toEqual(steps.map(({ head }) => ({ kind: "held", head, news: true })));
  await expectHeld(other, long, 1);
  await expectHeld(other, short, 2);
  expect((await one.usage(spaceA)).bytes - before.bytes).toBe(entryCost(16, 1_600));
  const statements = `SELECT count(DISTINCT (xmin::text, cmin::text)) FROM skein.runs
    WHERE first > 2 AND replica IN ('${long.replica}', '${short.replica}')`;
  expect(await server.sql(statements)).toBe("1");
});

test("a conflicting, out-of-order or duplicate entry does not affect other logs written in the same batch", async () => {
  const [forked, gapped] = [await storedLog(), await storedLog()];
  const [repeated, plain] = [await storedLog(), await storedLog()];
  const [rival, ahead, again] = [forked.fork(), gapped.fork(), repeated.batch(1)];
  await other.append(spaceA, [forked.batch(1), again]);
  rival.batch(1);
  ahead.batch(1);
  const batches = [rival.batch(1), ahead.batch(1), again, repeated.batch(1), plain.batch(1)];
  const outcomes = await Promise.all([
    one.append(spaceA, batches),
    one.append(spaceB, [plain.fork().batch(1)]),
  ]);
  expect(outcomes).toMatchObject([
    [{ kind: "fork" }, { kind: "gap", to: 2 }, { news: false }, { news: true }, { news: true }],
    [{ kind: "gap", to: 0 }],
  ]);
  for (const log of [forked, gapped, repeated, plain]) await expectHeld(other, log, 1);
  expect(await strayBatches()).toBe("0");
});

test("when two relays append conflicting entries to the same logs, exactly one succeeds per log", async () => {
  const logs = await Promise.all(Array.from({ length: 20 }, storedLog));
  const rivals = logs.map((log) => log.fork());
  const database = new Database({ url: server.url, clock: systemEnv.clock });
  const { appends } = await database.transact(async (session) => {
    const sql = (text: string) => session.query({ name: "", text });
    await sql("SET LOCAL idle_in_transaction_session_timeout = 0");
    await sql("SELECT FROM logs FOR UPDATE");
    const both = Promise.all([
      one.append(
        spaceA,
        logs.flatMap((log) => [log.batch(1), log.batch(2)]),
      ),
      other.append(
        spaceA,
        rivals.toReversed().flatMap((log) => [log.batch(2), log.batch(1)]),
      ),
    ]);
    const waiting = () => server.sql("SELECT count(*) FROM pg_locks WHERE NOT granted");
    await expect.poll(waiting, { timeout: 4_000 }).toBe("2");
    return { appends: both };
  });
  await database.close();
  const kinds = (await appends).map((all) => [...new Set(all.map(({ kind }) => kind))].join());
  expect(kinds.toSorted()).toEqual(["fork", "held"]);
  for (const log of kinds[0] === "held" ? logs : rivals) await expectHeld(one, log, 1);
  expect(await strayBatches()).toBe("0");
  expect(server.output).not.toContain("deadlock");
});

const strayBatches = () =>
  server.sql(`SELECT count(*) FROM skein.runs LEFT JOIN skein.logs USING (space, replica)
    WHERE runs.last > coalesce(logs.last, 0)`);

async function storedLog() {
  const log = new TestLog(replicaId(new Uint8Array(16).fill(++logCount)));
  await one.append(spaceA, [log.batch(2)]);
  return log;
}

async function openStore() {
  const store = await PostgresStore.open({ url: server.url, clock: systemEnv.clock });
  if (store instanceof StoreRefused) throw store;
  return store;
}
