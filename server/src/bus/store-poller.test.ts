import { describe, expect, test, vi } from "vitest";
import { limits } from "@skein/shared/protocol/limits.ts";
import { ana, ben, names, register, spaceA, TestLog } from "@skein/shared/log/test-log.contract.ts";
import type { LogHead, VerifiedBatch } from "@skein/shared/log/store.ts";
import { Effects } from "@skein/shared/sync/effects.ts";
import { Exchange, type ExchangeHost } from "@skein/shared/sync/exchange.ts";
import { StorePoller } from "./store-poller.ts";
import { TaskSemaphore } from "../limits/task-semaphore.ts";
import { MemoryRelayStore } from "../store/memory.ts";
import { relaySuite } from "../base/suite.ts";
import { systemEnv } from "../base/system-env.ts";

const turns = () => new TaskSemaphore(2);
const settle = async () => {
  for (let turn = 0; turn < 5; turn++) await new Promise((resolve) => setImmediate(resolve));
};

/** Wraps the store so that calls of the named method hold their results until released. */
function holding(store: MemoryRelayStore, name: "registers" | "hashes") {
  let letGo = (): void => {};
  const held = new Proxy(store, {
    get: (target, property) => {
      const verb: unknown = Reflect.get(target, property);
      if (typeof verb !== "function") return verb;
      return async (...args: unknown[]) => {
        const answer: unknown = await Reflect.apply(verb, target, args);
        if (property === name) await new Promise<void>((resolve) => (letGo = resolve));
        return answer;
      };
    },
  });
  return { held, letGo: () => letGo() };
}

/** An exchange without sessions, initialised from the store's current contents. */
async function room(store: MemoryRelayStore, turn = turns(), lookedAt = store) {
  const failures: unknown[] = [];
  const host = new Proxy({} as ExchangeHost, {
    get: (_, event) => (error: unknown) => {
      if (event === "onStoreFailed") failures.push(error);
    },
  });
  const exchange = new Exchange({
    env: systemEnv,
    suite: relaySuite(),
    tag: spaceA,
    effects: new Effects((error) => failures.push(error)),
    heads: await store.heads(spaceA),
    registers: await store.registers(spaceA),
    host,
    forwards: "verified",
    shelf: { keep: async () => [], get: async () => undefined, put: async () => 0 },
    store: {
      append: (batches) => store.append(spaceA, batches),
      read: (replica, first, bytesMax) => store.read(spaceA, replica, first, bytesMax),
      split: (split) => store.split(spaceA, split),
      heads: () => store.heads(spaceA),
      hashes: (replica, first, last) => store.hashes(spaceA, replica, first, last),
      putRegisters: (registers) => store.putRegisters(spaceA, registers),
    },
  });
  const heard: VerifiedBatch[] = [];
  const heldElsewhere = exchange.heldElsewhere.bind(exchange);
  exchange.heldElsewhere = (batch) => {
    heard.push(batch);
    heldElsewhere(batch);
  };
  const catchingUp = new StorePoller({
    ...{ tag: spaceA, store: lookedAt, exchange, turns: turn },
    onFailed: (error) => failures.push(error),
  });
  const look = async () => {
    catchingUp.look();
    await settle();
  };
  return { exchange, heard, failures, catchingUp, look };
}

describe("polling the store", () => {
  test("loads newly appended log entries unchanged", async () => {
    const store = new MemoryRelayStore();
    const [logA, logB] = [new TestLog(ana), new TestLog(ben)];
    await store.append(spaceA, [logA.batch(2), logB.batch(1)]);
    const { exchange, heard, look, failures } = await room(store);
    const batches = [logA.batch(3), logA.batch(1)];
    await store.append(spaceA, batches);
    await look();
    expect(exchange.holdings.head(ana)).toEqual(logA.head);
    expect(heard.flatMap(({ hashes }) => hashes)).toEqual(batches.flatMap(({ hashes }) => hashes));
    expect(heard[0]).toMatchObject({
      first: 3,
      publicKey: logA.publicKey,
      previous: batches[0]?.previous,
    });
    expect(heard.every(({ replica }) => replica === ana)).toBe(true);
    expect(failures).toEqual([]);
  });

  test("loads device logs and device status records that are in the store but not yet in the relay's memory", async () => {
    const store = new MemoryRelayStore();
    const { exchange, look } = await room(store);
    const log = new TestLog(ana);
    await store.append(spaceA, [log.batch(5)]);
    await store.begin(spaceA, [new TestLog(ben).base(0), { ...log.base(2), replica: ben }]);
    const kept = register(ben, names[0], 1);
    await store.putRegisters(spaceA, [kept]);
    await look();
    expect(exchange.holdings.head(ana)).toEqual(log.head);
    expect(exchange.holdings.head(ben)).toMatchObject({ from: 3, to: 2 });
    expect(exchange.holdings.register(ben, kept.name)).toEqual(kept);
  });

  test("forwards at most 16 of 20 large new log entries to clients, but records the position of the last one", async () => {
    const store = new MemoryRelayStore();
    const log = new TestLog(ana);
    await store.append(spaceA, [log.batch(1)]);
    const { exchange, heard, look } = await room(store);
    const bodyBytes = limits.batchBytesMax / 2 + 1;
    for (let count = 0; count < 20; count++)
      await store.append(spaceA, [log.batch(1, { bodyBytes })]);
    await look();
    expect(heard).toHaveLength(16);
    expect(exchange.holdings.head(ana)).toEqual(log.head);
  });

  test("detects that a log was pruned and has grown since", async () => {
    const store = new MemoryRelayStore();
    const log = new TestLog(ana);
    await store.append(spaceA, [log.batch(4)]);
    const { exchange, look } = await room(store);
    await store.begin(spaceA, [log.base(3)]);
    await look();
    expect(exchange.holdings.head(ana)).toEqual({ ...log.head, from: 4 });
    await store.append(spaceA, [log.batch(2)]);
    await store.begin(spaceA, [log.base(6)]);
    await look();
    expect(exchange.holdings.head(ana)).toEqual({ ...log.head, from: 7 });
  });

  test("corrects the cached end of a log when the store has different entries or none", async () => {
    for (const rival of [new TestLog(ana).batch(3), new TestLog(ana).batch(5), undefined]) {
      const before = new MemoryRelayStore();
      const log = new TestLog(ana);
      await before.append(spaceA, [log.batch(3)]);
      const store = new MemoryRelayStore();
      if (rival !== undefined) await store.append(spaceA, [rival]);
      const { exchange, heard, look } = await room(store);
      for (const head of await before.heads(spaceA)) exchange.holdings.setHead(head);
      await look();
      expect(heard).toEqual([]);
      expect([...exchange.holdings.logs.values()]).toEqual(await store.heads(spaceA));
    }
  });

  test("combines all requests made during a poll into one more poll", async () => {
    const store = new MemoryRelayStore();
    const heads = vi.spyOn(store, "heads");
    const { catchingUp } = await room(store);
    heads.mockClear();
    for (let time = 0; time < 5; time++) catchingUp.look();
    expect(heads).toHaveBeenCalledTimes(1);
    await settle();
    expect(heads).toHaveBeenCalledTimes(2);
  });

  test("marks the relay as out of date from a failed poll until a successful one", async () => {
    const store = new MemoryRelayStore();
    const log = new TestLog(ana);
    await store.append(spaceA, [log.batch(1)]);
    const { exchange, look, failures, catchingUp } = await room(store);
    await store.append(spaceA, [log.batch(1)]);
    const reading = vi.spyOn(store, "read").mockRejectedValueOnce(new Error("out of reach"));
    await look();
    expect(failures).toEqual([new Error("out of reach")]);
    expect(catchingUp.isBehind).toBe(true);
    // The store fails between reading the heads and reading the log.
    reading.mockResolvedValueOnce(undefined);
    await look();
    expect(catchingUp.isBehind).toBe(true);
    await look();
    expect(catchingUp.isBehind).toBe(false);
    expect(exchange.holdings.to(ana)).toBe(2);
  });

  test("keeps the relay's cache consistent with the store when a forked log is split in two during a poll", async () => {
    const store = new MemoryRelayStore();
    const log = new TestLog(ana);
    await store.append(spaceA, [log.batch(4)]);
    const { held, letGo } = holding(store, "registers");
    const { exchange, catchingUp, look } = await room(store, turns(), held);
    await look();
    const branch = { signer: ana, seq: 3, hash: log.hashAt(3) };
    const off = await store.split(spaceA, { replica: ana, branch, into: ben });
    if (off.kind !== "split") throw new Error("it was not taken apart");
    exchange.tookApart(ana, off);
    letGo();
    await settle();
    expect([...exchange.holdings.logs.values()]).toEqual(await store.heads(spaceA));
    expect(catchingUp.isBehind).toBe(true);
  });

  test("keeps the relay's cache consistent with the store when a forked log is split in two while its hashes are being read", async () => {
    const store = new MemoryRelayStore();
    const log = new TestLog(ana);
    await store.append(spaceA, [log.batch(1)]);
    const theirs = log.fork();
    await store.append(spaceA, [log.batch(1)]);
    const { held, letGo } = holding(store, "hashes");
    const { exchange, catchingUp, look } = await room(store, turns(), held);
    await store.append(spaceA, [log.batch(2)]);
    await look();
    theirs.batch(2);
    const branch = { signer: ana, seq: 2, hash: log.hashAt(2) };
    const proof = theirs.slice(2, 3);
    const off = await store.split(spaceA, { replica: ana, branch, into: ben, proof });
    if (off.kind !== "split" || off.proven === undefined) throw new Error("not taken apart");
    exchange.tookApart(ana, off);
    exchange.holdings.setHead(off.proven);
    letGo();
    await settle();
    const sorted = (heads: Iterable<LogHead>) =>
      [...heads].map(({ to, hash }) => `${to} ${Buffer.from(hash).toString("hex")}`).sort();
    expect(sorted(exchange.holdings.logs.values())).toEqual(sorted(await store.heads(spaceA)));
    expect(catchingUp.isBehind).toBe(true);
  });

  test("loads nothing after close", async () => {
    const store = new MemoryRelayStore();
    const { exchange, catchingUp } = await room(store);
    await store.append(spaceA, [new TestLog(ana).batch(1)]);
    catchingUp.look();
    catchingUp.close();
    catchingUp.look();
    await settle();
    expect(exchange.holdings.to(ana)).toBe(0);
  });
});
