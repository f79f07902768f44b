/**
 * What strangers, and members who mean ill, may send to a relay, where it takes more than one answer to tell
 * (hostile-exchanges.test.ts has all that ends at once). Nothing of it is stored, no other session notices, and
 * the relay finds no bug in itself.
 */
import fc from "fast-check";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { openLog } from "@skein/server/base/log.ts";
import type { RunningRelay } from "@skein/server/serve.ts";
import { MemoryRelayStore } from "@skein/server/store/memory.ts";
import { encodeFrame, frameOfRun } from "@skein/shared/protocol/codec.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import type { Frame, HeadRow } from "@skein/shared/protocol/messages.ts";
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
  // Whatever was tried: the bystander's session goes on, and its next entry is stored.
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

/** What the store holds of the space, to be the same afterwards. */
async function held() {
  return {
    heads: await store.heads(space.tag),
    registers: await store.registers(space.tag),
    certificate: await store.certificate(space.tag),
    usage: await store.usage(space.tag),
  };
}

const greeting = (nonce: Uint8Array = testRandom.bytes(16)): Frame => ({
  ...{ type: "greet", versionMin: 1, versionMax: 1, party: "device", durable: true },
  ...{ nonce, capabilities: 0 },
});

describe("bytes that are no frame", () => {
  test("noise, mutated frames and cut-off sockets end what sent them and nothing else", async () => {
    const { client, replica } = await enter(space);
    const samples = [
      encodeFrame(greeting()),
      encodeFrame(await client.hello(space, [replica])),
      frameOfRun(0, replica.epoch, await replica.write(3)),
      encodeFrame({
        type: "register",
        space: 0,
        publicKey: replica.pair.publicKey,
        register: (await replica.register(1)).bytes,
      }),
      encodeFrame({
        type: "whisper",
        space: 0,
        publicKey: replica.pair.publicKey,
        whisper: await replica.whisper(undefined),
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
      fc.asyncProperty(fc.array(mutation, { maxLength: 6 }), fc.boolean(), async (plan, polite) => {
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

test("the core is given plain bytes, whose slices are copies as it expects", async () => {
  const received = vi.spyOn(Connection.prototype, "receive");
  const client = await greeted();
  client.send({ type: "ping", token: 1 });
  await client.next("pong");
  expect(received).toHaveBeenCalled();
  for (const [bytes] of received.mock.calls) expect(bytes).not.toBeInstanceOf(Buffer);
  received.mockRestore();
});

test("a greeting with the relay's own nonce ends the connection", async () => {
  const client = await connect();
  const theirs = await client.next("greet");
  client.send(greeting(theirs?.nonce));
  expect(await client.closed).toBe(codes.malformed);
});

test("a proof for another relay opens nothing here", async () => {
  const client = await RelayClient.connect(relay.port, {
    headers: { host: `localhost:${relay.port}` },
  });
  clients.push(client);
  await client.greet();
  // Signed for 127.0.0.1, shown under the name localhost.
  client.send(await client.hello(space));
  expect(await client.next("leave")).toMatchObject({ code: codes.unproven });
});

describe("a member who means ill", () => {
  test("who continues a log nobody knows them to hold is asked, not believed", async () => {
    const { client, replica } = await enter(space);
    const before = await held();
    const run = await replica.write(1);
    client.push(space, victim.replica, { ...run, replica: victim.replica.id, first: 4 });
    expect(await client.next("want")).toMatchObject({ first: 3, last: 3, form: "hashes" });
    expect(await held()).toEqual(before);
  });

  test("who sends more than the window allows before anything is stored is ended with 4429", async () => {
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

describe("a reader", () => {
  test("who appends loses the space with 4403, the connection stays, nothing is stored", async () => {
    const { client, replica } = await enter(space, { mode: "read" });
    const before = await held();
    client.push(space, replica, await replica.write(1));
    expect(await client.next("leave")).toMatchObject({ code: codes.forbidden });
    client.send({ type: "ping", token: 3 });
    expect(await client.next("pong")).toEqual({ type: "pong", token: 3 });
    expect(await held()).toEqual(before);
  });

  test("puts registers of their own replicas, and of no others", async () => {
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

  test("reads everything and whispers", async () => {
    const { client, replica } = await enter(space, { mode: "read" });
    expect(await client.next("entries")).toMatchObject({ first: 1 });
    const whisper = await replica.whisper(undefined);
    const { publicKey } = replica.pair;
    client.send({ type: "whisper", space: client.numberOf(space), publicKey, whisper });
    expect((await victim.client.next("whisper"))?.whisper).toEqual(whisper);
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

  test("for ever lasts no longer than a relay keeps one", async () => {
    const { client } = victim;
    const codeHash = testRandom.bytes(16);
    client.send(invite(client, codeHash, Number.MAX_SAFE_INTEGER));
    expect(await client.next("done")).toMatchObject({ request: 7, code: 0 });
    const now = Date.now();
    expect((await store.peekInvite(codeHash, now)).kind).toBe("open");
    const late = Date.now() + limits.inviteLifeMsMax + 60_000;
    expect(await store.peekInvite(codeHash, late)).toEqual({ kind: "spent" });
  });

  test("of another space is neither replaced nor revoked", async () => {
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

test("an honest fork ends nobody's session, and nothing is overwritten", async () => {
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

test("entries at seqs that are held with others are not said to be stored", async () => {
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
