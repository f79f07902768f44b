/**
 * Attacks by strangers and malicious members that take several exchanges (hostile-exchanges.test.ts
 * has those that end immediately). Nothing is stored, no other session is affected, and the relay
 * reports no internal error.
 */
import * as fc from "fast-check";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { openLog } from "@skein/server/base/log.ts";
import type { RunningRelay } from "@skein/server/serve.ts";
import { MemoryRelayStore } from "@skein/server/store/memory.ts";
import { encodeFrame, frameOfBatch } from "@skein/shared/protocol/codec.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import type { Frame, HeadRow } from "@skein/shared/protocol/messages.ts";
import { protocolVersion } from "@skein/shared/protocol/version.ts";
import { Connection } from "@skein/shared/sync/connection.ts";
import { startRelay } from "../../support/relay.ts";
import { RelayClient, testRandom, TestReplica, TestSpace } from "../../support/relay-client.ts";

let relay: RunningRelay;
let store: MemoryRelayStore;
let logged: string[];
let space: TestSpace;
let victim: { client: RelayClient; replica: TestReplica };
const clients: RelayClient[] = [];

beforeEach(async () => {
  logged = [];
  store = new MemoryRelayStore();
  relay = await startRelay({ store, log: openLog("warn", (line) => logged.push(line)) });
  space = await TestSpace.found();
  victim = await enter(space);
  await writeAndSeeStored(3);
});

afterEach(async () => {
  // After any attack, the bystander's session continues and its next entry is stored.
  await writeAndSeeStored(1);
  for (const each of clients.splice(0)) await each.close();
  await relay.close();
  if (logged.length > 0) throw new Error(`the relay complains: ${logged[0]}`);
});

async function writeAndSeeStored(count: number): Promise<void> {
  const { client, replica } = victim;
  const seq = await client.store(space, replica, await replica.write(count));
  if (seq !== replica.length) throw new Error(`stored to ${seq}, not ${replica.length}`);
}

async function connect(): Promise<RelayClient> {
  const client = await RelayClient.connect(relay.port);
  clients.push(client);
  return client;
}

async function greeted(): Promise<RelayClient> {
  const client = await connect();
  await client.greet();
  return client;
}

async function enter(
  home: TestSpace,
  options: { mode?: "read" | "write"; heads?: readonly HeadRow[] } = {},
) {
  const client = await greeted();
  const replica = await home.newReplica();
  expect(await client.enter(home, [replica], options)).toMatchObject({ type: "welcome" });
  return { client, replica };
}

/** The space's stored state, which must not change. */
async function held() {
  return {
    heads: await store.heads(space.tag),
    registers: await store.registers(space.tag),
    certificate: await store.certificate(space.tag),
    usage: await store.usage(space.tag),
  };
}

const greeting = (nonce: Uint8Array = testRandom.bytes(16)): Frame => ({
  ...{ type: "greet", version: protocolVersion, party: "device", durable: true },
  ...{ nonce, capabilities: 0 },
});

describe("invalid input", () => {
  test("random bytes, mutated frames and dropped sockets end only the sender's connection", async () => {
    const { client, replica } = await enter(space);
    const samples = [
      encodeFrame(greeting()),
      encodeFrame(await client.hello(space, [replica])),
      frameOfBatch(0, replica.epoch, await replica.write(3)),
      encodeFrame({
        type: "register",
        space: 0,
        publicKey: replica.pair.publicKey,
        register: (await replica.register(1)).bytes,
      }),
      encodeFrame({
        type: "ephemeral",
        space: 0,
        publicKey: replica.pair.publicKey,
        ephemeral: await replica.sendEphemeral(undefined),
      }),
      encodeFrame({ type: "ping", token: 1 }),
    ];
    const before = await held();
    const mutation = fc.record({
      sample: fc.nat(samples.length - 1),
      at: fc.double({ min: 0, max: 1, noNaN: true }),
      byte: fc.nat(255),
      cut: fc.double({ min: 0, max: 1, noNaN: true }),
    });
    await fc.assert(
      fc.property(fc.array(mutation, { maxLength: 6 }), fc.boolean(), async (plan, polite) => {
        const hostile = polite ? (await enter(space)).client : await connect();
        for (const { sample, at, byte, cut } of plan) {
          const bytes = Uint8Array.from(samples[sample] ?? []);
          bytes[Math.floor(at * (bytes.length - 1))] = byte;
          hostile.sendBytes(bytes.subarray(0, Math.ceil(cut * bytes.length)));
        }
        hostile.sendBytes(Uint8Array.of(0xff));
        await hostile.closed;
      }),
      { numRuns: 60 },
    );
    expect((await held()).heads).toEqual(before.heads);
  });
});

test("incoming WebSocket data is never passed on as a Node Buffer, whose slices would share memory", async () => {
  const received = vi.spyOn(Connection.prototype, "receive");
  const client = await greeted();
  client.send({ type: "ping", token: 1 });
  await client.next("pong");
  expect(received).toHaveBeenCalled();
  for (const [bytes] of received.mock.calls) expect(bytes).not.toBeInstanceOf(Buffer);
  received.mockRestore();
});

test("a handshake that echoes the relay's nonce ends the connection", async () => {
  const client = await connect();
  const theirs = await client.next("greet");
  client.send(greeting(theirs?.nonce));
  expect(await client.closed).toBe(codes.malformed);
});

test("an access proof signed for another relay is rejected", async () => {
  const client = await RelayClient.connect(relay.port, {
    headers: { host: `localhost:${relay.port}` },
  });
  clients.push(client);
  await client.greet();
  // Signed for 127.0.0.1, but presented to localhost.
  client.send(await client.hello(space));
  expect(await client.next("leave")).toMatchObject({ code: codes.unproven });
});

describe("a malicious member", () => {
  test("who appends to another device's log is asked for the previous entry's hash, and nothing is stored", async () => {
    const { client, replica } = await enter(space);
    const before = await held();
    const batch = await replica.write(1);
    client.push(space, victim.replica, { ...batch, replica: victim.replica.id, first: 4 });
    expect(await client.next("want")).toMatchObject({ first: 3, last: 3, form: "hashes" });
    expect(await held()).toEqual(before);
  });

  test("is disconnected with 4429 for exceeding the flow-control window", async () => {
    const gated = new MemoryRelayStore();
    gated.append = () => new Promise(() => {});
    const slow = await startRelay({ store: gated });
    const home = await TestSpace.found();
    const client = await RelayClient.connect(slow.port);
    clients.push(client);
    await client.greet();
    const replica = await home.newReplica();
    await client.enter(home, [replica]);
    for (let sent = 0; sent <= 3 * limits.windowBytes; sent += 180_000) {
      client.push(home, replica, await replica.write(3, { bodyBytes: 60_000 }));
    }
    expect(await client.closed).toBe(codes.tooFast);
    await slow.close();
  });
});

describe("a read-only member", () => {
  test("gets 4403 for an append, which stores nothing and leaves the connection open", async () => {
    const { client, replica } = await enter(space, { mode: "read" });
    const before = await held();
    client.push(space, replica, await replica.write(1));
    expect(await client.next("leave")).toMatchObject({ code: codes.forbidden });
    client.send({ type: "ping", token: 3 });
    expect(await client.next("pong")).toEqual({ type: "pong", token: 3 });
    expect(await held()).toEqual(before);
  });

  test("can publish signed values (registers) only for their own devices", async () => {
    const { client, replica } = await enter(space, { mode: "read" });
    const other = await space.newReplica();
    for (const one of [other, replica]) {
      const { publicKey, bytes: register } = await one.register(1);
      client.send({ type: "register", space: client.numberOf(space), publicKey, register });
    }
    const of = async (id: string) =>
      (await store.registers(space.tag)).filter((each) => each.replica === id);
    await vi.waitFor(async () => expect(await of(replica.id)).toHaveLength(1));
    expect(await of(other.id)).toEqual([]);
  });

  test("can read everything and send ephemeral messages", async () => {
    const { client, replica } = await enter(space, { mode: "read" });
    expect(await client.next("entries")).toMatchObject({ first: 1 });
    const ephemeral = await replica.sendEphemeral(undefined);
    const { publicKey } = replica.pair;
    client.send({ type: "ephemeral", space: client.numberOf(space), publicKey, ephemeral });
    expect((await victim.client.next("ephemeral"))?.ephemeral).toEqual(ephemeral);
  });
});

describe("an invite", () => {
  const invite = (client: RelayClient, codeHash: Uint8Array, expiresMs: number): Frame => ({
    type: "invite",
    space: client.numberOf(space),
    request: 7,
    codeHash,
    expiresMs,
    uses: 0,
    preview: testRandom.bytes(50),
    keys: testRandom.bytes(200),
  });

  test("without an expiry is capped at the relay's maximum lifetime", async () => {
    const { client } = victim;
    const codeHash = testRandom.bytes(16);
    client.send(invite(client, codeHash, Number.MAX_SAFE_INTEGER));
    expect(await client.next("done")).toMatchObject({ request: 7, code: 0 });
    const now = Date.now();
    expect((await store.peekInvite(codeHash, now)).kind).toBe("open");
    const late = Date.now() + limits.inviteLifeMsMax + 60_000;
    expect(await store.peekInvite(codeHash, late)).toEqual({ kind: "spent" });
  });

  test("cannot be replaced or revoked from another space", async () => {
    const { client } = victim;
    const codeHash = testRandom.bytes(16);
    client.send(invite(client, codeHash, Date.now() + 60_000));
    expect(await client.next("done")).toMatchObject({ code: 0 });
    const other = await TestSpace.found();
    const thief = await enter(other);
    const number = thief.client.numberOf(other);
    thief.client.send(
      { ...invite(client, codeHash, Date.now() + 60_000), space: number } as Frame,
      { type: "uninvite", space: number, request: 8, codeHash },
    );
    expect(await thief.client.next("done")).toMatchObject({ request: 7, code: codes.forbidden });
    await thief.client.next("done");
    expect((await store.peekInvite(codeHash, Date.now())).kind).toBe("open");
  });
});

test("an accidental log fork ends no session and overwrites nothing", async () => {
  const before = await held();
  const clone = new TestReplica(space, victim.replica.pair);
  await clone.write(3);
  const { client } = await enter(space, { heads: [clone.head] });
  expect(await client.next("fork")).toMatchObject({ replica: clone.id, seq: 3 });
  client.push(space, clone, await clone.write(1));
  client.send({ type: "ping", token: 3 });
  expect(await client.next("pong")).toEqual({ type: "pong", token: 3 });
  expect((await held()).heads).toEqual(before.heads);
});

test("entries that conflict with stored ones are not acknowledged", async () => {
  const before = await held();
  const clone = new TestReplica(space, victim.replica.pair);
  const { client } = await enter(space);
  client.push(space, clone, await clone.write(3));
  const answer = await client.nextOf("fork", "want", "stored");
  expect(answer).toMatchObject({ type: expect.stringMatching(/fork|want/) as string });
  client.send({ type: "ping", token: 3 });
  expect(await client.next("pong")).toEqual({ type: "pong", token: 3 });
  expect((await held()).heads).toEqual(before.heads);
});
