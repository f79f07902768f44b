/** Clients of different relays that share a store and a real Redis stay in sync if Redis fails. */
import { afterAll, afterEach, beforeAll, expect, test } from "vitest";
import { RedisBus } from "../../server/src/bus/redis.ts";
import { relayLimits } from "../../server/src/limits/limits.ts";
import { openLog } from "../../server/src/base/log.ts";
import { MemoryRelayStore } from "../../server/src/store/memory.ts";
import type { Env } from "@skein/shared/env.ts";
import type { RegisterName } from "@skein/shared/id/id.ts";
import { addressedPrefix } from "@skein/shared/log/addressed.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import { RedisServer } from "../support/redis.ts";
import { MovableClock, type RelayStage, startRelay, yjsRooms } from "../support/relay.ts";
import { RelayClient, type TestReplica, TestSpace } from "../support/relay-client.ts";
import { YjsEditor } from "../support/yjs-editor.ts";

let redis: RedisServer;
beforeAll(async () => (redis = await RedisServer.start()));
afterAll(() => redis.dispose());

const cleanups: (() => Promise<unknown>)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).toReversed()) await cleanup();
});

const clock = new MovableClock();

async function relayWith(stage: RelayStage) {
  const limits = { ...relayLimits, busTickMs: 50, busRetryMsMax: 200 };
  const bus = new RedisBus({ url: redis.url, limits, log: openLog("silent") });
  await expect.poll(() => bus.health.state).toBe("up");
  const relay = await startRelay({ bus, env: clock.env, ...stage });
  cleanups.push(() => relay.close());
  return { bus, relay };
}

/** Starts a relay, and connects a client that reads and writes in the space. */
async function member(store: MemoryRelayStore, space: TestSpace) {
  const { bus, relay } = await relayWith({ store, limits: { lookRoundMs: 20 } });
  const client = await RelayClient.connect(relay.port);
  cleanups.push(() => client.close());
  await client.greet();
  const replica = await space.newReplica();
  await client.enter(space, [replica]);
  return { bus, client, replica };
}

test("clients of two relays receive each other's entries before, during and after a Redis outage", async () => {
  const [store, space] = [new MemoryRelayStore(), await TestSpace.found()];
  const [ana, ben] = [await member(store, space), await member(store, space)];
  const writes = async ({ client, replica }: { client: RelayClient; replica: TestReplica }) => {
    // Write two entries, because the frame for a single entry has no seq.
    const batch = await replica.write(2);
    expect(await client.store(space, replica, batch)).toBe(batch.first + 1);
    return batch.first;
  };
  const hears = async ({ client }: { client: RelayClient }, first: number) => {
    expect(await client.next("entries")).toMatchObject({ first });
  };
  await hears(ben, await writes(ana));
  await hears(ana, await writes(ben));

  await redis.kill();
  await expect.poll(() => [ana.bus.health.state, ben.bus.health.state]).toEqual(["down", "down"]);
  for (const [writer, reader] of [
    [ana, ben],
    [ben, ana],
  ] as const) {
    const first = await writes(writer);
    clock.advance(relayLimits.lookAloneMs);
    await hears(reader, first);
  }

  const first = await writes(ana);
  await redis.start();
  await hears(ben, first);
  await expect.poll(() => [ana.bus.health.state, ben.bus.health.state]).toEqual(["up", "up"]);
  await hears(ana, await writes(ben));
  await hears(ben, await writes(ana));
});

test("third-party Yjs clients of two relays stay in sync across a Redis outage", async () => {
  const yjs = yjsRooms();
  const limits = { yjsTickMs: 20 };
  const editorAtNew = async () => {
    const { bus, relay } = await relayWith({ yjs, limits });
    return { bus, editor: await new YjsEditor({ port: relay.port, room: "r" }).synced() };
  };
  const [ana, ben] = [await editorAtNew(), await editorAtNew()];
  cleanups.push(async () => YjsEditor.closeAll());
  const agree = () => expect.poll(() => ben.editor.text, { timeout: 10_000 }).toBe(ana.editor.text);
  ana.editor.write("there");
  await agree();
  await redis.kill();
  await expect.poll(() => [ana.bus.health.state, ben.bus.health.state]).toEqual(["down", "down"]);
  ana.editor.write(", gone");
  await expect.poll(() => yjs.store.read("r", 0).then(({ last }) => last)).toBe(2);
  clock.advance(relayLimits.lookAloneMs);
  await agree();
  await redis.start();
  ana.editor.write(", back");
  await agree();
});

test("a receipt reaches only the message's author, who is connected to another relay", async () => {
  const [store, space] = [new MemoryRelayStore(), await TestSpace.found()];
  const reader = await member(store, space);
  const authorWith = async (inbox: string) => {
    const { client } = await member(store, space);
    const name = addressedPrefix.padEnd(32, inbox) as RegisterName;
    client.send({ type: "inbox", space: client.numberOf(space), name, senders: [], hashes: [] });
    // Once its only list is answered from the store, receipts can reach it only through Redis.
    await expect.poll(() => client.next("missing")).toMatchObject({ listAgain: false });
    return { client, name };
  };
  const authors = [await authorWith("a"), await authorWith("b")];
  for (const version of [1, 2]) {
    for (const { client, name } of authors) {
      const { publicKey, bytes: register } = await reader.replica.register(version, 40, name);
      reader.client.send({
        type: "register",
        space: reader.client.numberOf(space),
        publicKey,
        register,
      });
      expect(await client.next("register")).toMatchObject({ register });
    }
  }
});

test("three relays rebalance when one has all connections, and then stop moving clients", async () => {
  const limits = { clusterRoundMs: 100, upgradesPerMinute: 10_000, closeMs: 100 };
  // Freeze the clock, so that unauthenticated connections do not time out.
  const still: Env = { ...clock.env, clock: { now: () => 1 } };
  const relays = await Promise.all(
    [1, 2, 3].map(async () => (await relayWith({ env: still, limits })).relay),
  );
  const codesHeard: number[] = [];
  let isOver = false;
  cleanups.push(async () => (isOver = true));
  const comeTo = async ({ port }: (typeof relays)[number]): Promise<void> => {
    const client = await RelayClient.connect(port);
    void client.closed.then((code) => {
      if (isOver) return;
      codesHeard.push(code);
      // Like a load balancer, choose the relay with the fewest connections.
      const fewest = relays.toSorted((a, b) => a.sockets.size - b.sockets.size)[0];
      if (fewest !== undefined) void comeTo(fewest);
    });
  };
  const [full] = relays;
  if (full === undefined) throw new Error("three relays");
  await Promise.all(Array.from({ length: 150 }, () => comeTo(full)));
  const sizes = () => relays.map(({ sockets }) => sockets.size);
  await expect.poll(() => Math.max(...sizes()), { timeout: 20_000 }).toBeLessThan(55);
  await expect.poll(() => sizes().reduce((sum, size) => sum + size)).toBe(150);
  expect(new Set(codesHeard)).toEqual(new Set([codes.restart]));
  expect(codesHeard.length).toBeLessThanOrEqual(105);
});
