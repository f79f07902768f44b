/** Reaches every relay limit, and checks the response's code and retry delay. */
import { once } from "node:events";
import { BlockList, connect as connectTcp } from "node:net";
import { afterEach, describe, expect, test } from "vitest";
import { relayLimits } from "@skein/server/limits/limits.ts";
import { MemoryRelayStore } from "@skein/server/store/memory.ts";
import { noBounds, type SpaceBounds } from "@skein/server/store/store.ts";
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import { MovableClock, type RelayStage, startRelay } from "../../support/relay.ts";
import {
  type ConnectOptions,
  RelayClient,
  testRandom,
  TestSpace,
  UpgradeRefused,
} from "../../support/relay-client.ts";

const cleanups: (() => Promise<void>)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).toReversed()) await cleanup();
});

async function relay(stage: RelayStage = {}) {
  const running = await startRelay({ limits: { closeMs: 300 }, ...stage });
  cleanups.push(() => running.close());
  const connect = async (options?: ConnectOptions): Promise<RelayClient> => {
    const client = await RelayClient.connect(running.port, options);
    cleanups.push(() => client.close());
    return client;
  };
  const refused = async (options?: ConnectOptions): Promise<UpgradeRefused> => {
    const answer = await connect(options).catch((error: unknown) => error);
    if (!(answer instanceof UpgradeRefused)) throw new Error("it was let in");
    return answer;
  };
  return { running, connect, refused };
}

/** A client that has completed the handshake, with its own space and a writing replica. */
async function inside(connect: () => Promise<RelayClient>, space?: TestSpace) {
  const home = space ?? (await TestSpace.found());
  const replica = await home.newReplica();
  const client = await connect();
  await client.greet();
  expect(await client.enter(home, [replica])).toMatchObject({ type: "welcome" });
  return { client, space: home, replica };
}

const boundedTo = (bounds: Partial<SpaceBounds>): MemoryRelayStore =>
  new MemoryRelayStore({ ...noBounds, ...bounds });

const retryAfter = ({ headers }: UpgradeRefused): number => Number(headers["retry-after"]);

describe("a WebSocket upgrade", () => {
  test("is refused with 403 from another origin, and accepted with the same or no origin", async () => {
    const { running, connect, refused } = await relay();
    for (const origin of ["https://evil.example", "null", `https://127.0.0.1:${running.port}`]) {
      expect(await refused({ origin })).toMatchObject({ status: 403 });
    }
    await connect({ origin: `http://127.0.0.1:${running.port}` });
    await connect({ origin: `http://localhost:${running.port}` });
    await connect();
  });

  test("is refused with 403 for an unknown host name", async () => {
    const { refused } = await relay();
    expect(await refused({ headers: { host: "evil.example" } })).toMatchObject({ status: 403 });
  });

  test("to any other path is refused with 404", async () => {
    const { refused, connect } = await relay();
    for (const path of ["/", "/sync/", "/syncs", "/yjs/room"]) {
      expect(await refused({ path })).toMatchObject({ status: 404 });
    }
    await connect({ path: "/sync?x" });
  });

  test("is refused with 503 at the session limit, until a session ends", async () => {
    const { connect, refused, running } = await relay({ config: { sessionsMax: 2 } });
    const first = await connect();
    await connect();
    const full = await refused();
    expect(full.status).toBe(503);
    expect(retryAfter(full)).toBeGreaterThanOrEqual(10);
    expect(retryAfter(full)).toBeLessThanOrEqual(20);
    await first.close();
    await expect.poll(() => running.sockets.size).toBe(1);
    await connect();
  });

  test("respects the session limit when many arrive at once", async () => {
    const { connect, running } = await relay({ config: { sessionsMax: 5 } });
    const settled = await Promise.allSettled(Array.from({ length: 20 }, () => connect()));
    expect(settled.filter(({ status }) => status === "fulfilled")).toHaveLength(5);
    expect(running.sockets.size).toBe(5);
  });

  test("is refused with 429 and a retry delay over the per-address rate", async () => {
    const { connect, refused } = await relay({ limits: { upgradesPerMinute: 3 } });
    for (let count = 0; count < 3; count++) await connect();
    const tooOften = await refused();
    expect(tooOften.status).toBe(429);
    expect(retryAfter(tooOften)).toBeGreaterThan(0);
    expect(retryAfter(tooOften)).toBeLessThanOrEqual(60);
  });

  test("does not count towards the rate limit if the client has already disconnected", async () => {
    const { connect, running } = await relay({ limits: { upgradesPerMinute: 1 } });
    const asked = [
      ...["GET /sync HTTP/1.1", `Host: 127.0.0.1:${running.port}`, "Connection: Upgrade"],
      ...["Upgrade: websocket", "Sec-WebSocket-Version: 13"],
      ...["Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==", "", ""],
    ].join("\r\n");
    for (let count = 0; count < 3; count++) {
      const socket = connectTcp(running.port, "127.0.0.1").resume().end(asked);
      await once(socket, "close");
    }
    await connect();
    expect(running.sockets.size).toBe(1);
  });

  test("is refused with 429 at the per-address connection limit, until one closes", async () => {
    const { connect, refused, running } = await relay({ limits: { connectionsPerAddressMax: 2 } });
    const first = await connect();
    await connect();
    const many = await refused();
    expect(many.status).toBe(429);
    expect(retryAfter(many)).toBeGreaterThanOrEqual(10);
    await first.close();
    await expect.poll(() => running.sockets.size).toBe(1);
    await connect();
  });

  test("counts against the forwarded address only if the proxy is trusted", async () => {
    const proxies = new BlockList();
    proxies.addAddress("127.0.0.1");
    const limits = { connectionsPerAddressMax: 1 };
    const from = (address: string) => ({ headers: { "x-forwarded-for": address } });
    const behind = await relay({ limits, config: { proxies } });
    await behind.connect(from("192.0.2.1"));
    await behind.connect(from("192.0.2.2"));
    expect(await behind.refused(from("192.0.2.1"))).toMatchObject({ status: 429 });
    const open = await relay({ limits });
    await open.connect(from("192.0.2.1"));
    expect(await open.refused(from("192.0.2.2"))).toMatchObject({ status: 429 });
  });

  test("is refused with 503 during shutdown, when the readiness check fails too", async () => {
    const { running, connect, refused } = await relay({ limits: { closeMs: 1_000 } });
    const deaf = await connect();
    deaf.socket.pause();
    const closing = running.close();
    const draining = await refused();
    expect([draining.status, retryAfter(draining) >= 10]).toEqual([503, true]);
    const ready = await fetch(`http://127.0.0.1:${running.port}/readyz`);
    expect([ready.status, await ready.text()]).toEqual([503, "draining\n"]);
    deaf.socket.resume();
    await closing;
  });
});

describe("an unauthenticated client", () => {
  test("times out after five seconds of silence", async () => {
    const clock = new MovableClock();
    const { connect } = await relay({ env: clock.env });
    const silent = await connect();
    clock.advance(limits.proofDeadlineMs + 1);
    expect(await silent.closed).toBe(codes.deadline);
    expect(silent.bye).toMatchObject({ code: codes.deadline });
  });

  test("cannot extend the timeout with a greeting or pings", async () => {
    const clock = new MovableClock();
    const { connect } = await relay({ env: clock.env });
    const client = await connect();
    await client.greet();
    clock.advance(limits.proofDeadlineMs - 1_000);
    client.send({ type: "ping", token: 1 });
    expect(await client.next("pong")).toEqual({ type: "pong", token: 1 });
    clock.advance(1_001);
    expect(await client.closed).toBe(codes.deadline);
  });

  test("is disconnected with 4401 after more than 4,096 bytes", async () => {
    const { connect } = await relay();
    const client = await connect();
    await client.greet();
    for (let sent = 0; sent <= limits.unprovenBytesMax; sent += 2) {
      client.send({ type: "ping", token: 1 });
    }
    expect(await client.closed).toBe(codes.unproven);
  });

  test("is disconnected with 4401 after four failed access proofs", async () => {
    const { connect } = await relay();
    const space = await TestSpace.found();
    const client = await connect();
    await client.greet();
    const good = await client.hello(space);
    for (let count = 0; count < limits.unprovenHellosMax; count++) {
      client.send({ ...good, space: count, proof: testRandom.bytes(64) });
      expect(await client.next("leave")).toMatchObject({ code: codes.unproven });
    }
    client.send({ ...good, space: 9, proof: testRandom.bytes(64) });
    expect(await client.closed).toBe(codes.unproven);
  });
});

describe("a connection", () => {
  test("is pinged when silent, and closed with 4408 if it does not respond", async () => {
    const clock = new MovableClock();
    const { connect } = await relay({ env: clock.env });
    const subject = await inside(connect);
    const { client } = subject;
    await isServed(subject);
    clock.advance(limits.pingAfterMs + 1);
    expect(await client.next("ping")).toBeDefined();
    clock.advance(limits.deadAfterMs - limits.pingAfterMs);
    expect(await client.closed).toBe(codes.deadline);
  });

  test("opens spaces no faster than the signature rate limit", async () => {
    const clock = new MovableClock();
    const { connect } = await relay({
      env: clock.env,
      limits: { helloSignaturesPerSecond: 1, helloSignaturesBurst: 7 },
    });
    const client = await connect();
    await client.greet();
    const ask = async (space: number) => {
      const hello = await client.hello(await TestSpace.found());
      expect(1 + hello.certificates.length + hello.replicas.length).toBe(2);
      client.send({ ...hello, space });
      return client.nextOf("welcome", "leave");
    };
    for (let space = 0; space < 3; space++) {
      expect(await ask(space)).toMatchObject({ type: "welcome" });
    }
    const refusal = await ask(3);
    expect(refusal).toMatchObject({ type: "leave", code: codes.tooFast });
    const waitMs = refusal?.type === "leave" ? refusal.retryAfterMs : 0;
    expect(waitMs).toBeGreaterThan(0);
    expect(waitMs).toBeLessThanOrEqual(1_000);
    clock.advance(3_000);
    expect(await ask(4)).toMatchObject({ type: "welcome" });
  });

  test("is closed with 4429 and a retry delay far above the frame rate limit", async () => {
    const { connect } = await relay({
      limits: { messagesPerSecond: 10, messagesBurst: 50, messagesDebtMs: 1_000 },
    });
    const { client } = await inside(connect);
    for (let count = 0; count < 80; count++) client.send({ type: "ping", token: count });
    expect(await client.closed).toBe(codes.tooFast);
    expect(client.bye?.code).toBe(codes.tooFast);
    expect(client.bye?.retryAfterMs).toBeGreaterThan(1_000);
  });

  test("is closed when WebSocket pings far exceed the rate limit", async () => {
    const { connect } = await relay({
      limits: { messagesPerSecond: 10, messagesBurst: 50, messagesDebtMs: 1_000 },
    });
    const [pinging, answering] = [await inside(connect), await inside(connect)];
    for (let count = 0; count < 80; count++) pinging.client.socket.ping();
    expect(await pinging.client.closed).toBe(codes.tooFast);
    // These are unsolicited.
    for (let count = 0; count < 80; count++) answering.client.socket.pong();
    expect(await answering.client.closed).toBe(codes.tooFast);
  });

  test("is throttled but fully served slightly above the rate limit", async () => {
    const { connect } = await relay({
      limits: { messagesPerSecond: 200, messagesBurst: 20, messagesDebtMs: 5_000 },
    });
    const { client } = await inside(connect);
    for (let count = 0; count < 60; count++) client.send({ type: "ping", token: count });
    for (let count = 0; count < 60; count++) {
      expect(await client.next("pong")).toEqual({ type: "pong", token: count });
    }
  });

  test("is paused above the byte rate limit, and then served", async () => {
    const { connect, running } = await relay({
      limits: { bytesPerSecond: 200_000, bytesBurst: 50_000 },
    });
    const { client, space, replica } = await inside(connect);
    const batches = [
      await replica.write(1, { bodyBytes: 60_000 }),
      await replica.write(1),
    ] as const;
    client.push(space, replica, batches[0]);
    await expect.poll(() => running.sockets.pausedCount, { interval: 1 }).toBe(1);
    expect(await client.store(space, replica, batches[1])).toBe(2);
    // That frame was read just as the pause ended, and may add a millisecond's pause itself.
    await expect.poll(() => running.sockets.pausedCount, { interval: 1 }).toBe(0);
  });

  test("is closed with the standard WebSocket code for a frame over 256 KiB", async () => {
    const { connect } = await relay();
    const { client } = await inside(connect);
    client.sendBytes(new Uint8Array(limits.frameBytesMax + 1));
    expect(await client.closed).toBe(1009);
  });

  test("is closed when a message has too many fragments", async () => {
    const { connect } = await relay();
    const { client } = await inside(connect);
    for (let count = 0; count < 40; count++) client.socket.send("x", { fin: false, binary: true });
    expect([1008, 1009]).toContain(await client.closed);
  });
});

test("SKEIN_LIMITS=off disables rate limits, and the readiness check reports it", async () => {
  const { connect, running } = await relay({
    config: { isUnlimited: true },
    limits: {
      upgradesPerMinute: 1,
      connectionsPerAddressMax: 1,
      messagesPerSecond: 10,
      messagesBurst: 10,
      messagesDebtMs: 100,
      addressMessagesPerMinute: 10,
      spaceBytesPerMinute: 10,
    },
  });
  await connect();
  const { client, space, replica } = await inside(connect);
  for (let count = 0; count < 100; count++) client.send({ type: "ping", token: count });
  expect(await client.store(space, replica, await replica.write(10))).toBe(10);
  const ready = await fetch(`http://127.0.0.1:${running.port}/readyz`);
  expect([ready.status, await ready.text()]).toEqual([200, "ready\nrate limits are off\n"]);
});

describe("an IP address", () => {
  test("gets a retry delay when its connections together send too many frames", async () => {
    const { connect } = await relay({ limits: { addressMessagesPerMinute: 150 } });
    const both = [await inside(connect), await inside(connect)] as const;
    for (const { client } of both) {
      for (let count = 0; count < 70; count++) client.send({ type: "ping", token: count });
    }
    for (let count = 0; count < 70; count++) both[1].client.send({ type: "ping", token: count });
    expect(await both[1].client.closed).toBe(codes.tooFast);
    expect(both[1].client.bye?.retryAfterMs).toBeGreaterThan(0);
    expect(both[1].client.bye?.retryAfterMs).toBeLessThanOrEqual(60_000);
  });

  test("gets a retry delay when its connections together send too many bytes", async () => {
    const { connect } = await relay({ limits: { addressBytesPerMinute: 100_000 } });
    const first = await inside(connect);
    const second = await inside(connect);
    for (const { client, space, replica } of [first, second]) {
      client.push(space, replica, await replica.write(1, { bodyBytes: 60_000 }));
    }
    expect(await second.client.closed).toBe(codes.tooFast);
    expect(second.client.bye?.retryAfterMs).toBeGreaterThan(0);
  });
});

describe("a space", () => {
  test("is closed with 4507 over its quota, and keeps its stored data", async () => {
    const { connect } = await relay({ store: boundedTo({ bytesMax: 200_000 }) });
    const { client, space, replica } = await inside(connect);
    const fits = await replica.write(2, { bodyBytes: 60_000 });
    expect(await client.store(space, replica, fits)).toBe(2);
    const beyond = await replica.write(2, { bodyBytes: 60_000 });
    client.push(space, replica, beyond);
    expect(await client.next("leave")).toMatchObject({ code: codes.quota, retryAfterMs: 0 });

    const other = await inside(connect, space);
    expect(await other.client.next("entries")).toMatchObject({ first: 1 });
  });

  test("accepts already stored data again when it is full", async () => {
    const { connect } = await relay({ store: boundedTo({ bytesMax: 200_000 }) });
    const { client, space, replica } = await inside(connect);
    expect(await client.store(space, replica, await replica.write(3, { bodyBytes: 60_000 }))).toBe(
      3,
    );
    const another = await connect();
    await another.greet();
    await another.enter(space, [replica]);
    expect(await another.store(space, replica, await replica.batch(1, 3))).toBe(3);
  });

  test("is closed with 4429 and a retry delay above its write rate limit", async () => {
    const { connect } = await relay({ limits: { spaceBytesPerMinute: 100_000 } });
    const { client, space, replica } = await inside(connect);
    expect(await client.store(space, replica, await replica.write(1, { bodyBytes: 60_000 }))).toBe(
      1,
    );
    client.push(space, replica, await replica.write(1, { bodyBytes: 60_000 }));
    const leave = await client.next("leave");
    expect(leave).toMatchObject({ code: codes.tooFast });
    expect(leave?.retryAfterMs).toBeGreaterThan(0);
    expect(leave?.retryAfterMs).toBeLessThanOrEqual(60_000);
  });

  test("stores devices' signed values (registers) only as far as they fit in their quota", async () => {
    const store = boundedTo({ registerBytesMax: 50_000 });
    const { connect } = await relay({ store });
    const { client, space, replica } = await inside(connect);
    const put = async (name: number, bytes: number) => {
      const { publicKey, bytes: register } = await replica.register(1, bytes, name);
      client.send({ type: "register", space: client.numberOf(space), publicKey, register });
    };
    await put(1, 30_000);
    await put(2, 30_000);
    await put(3, 100);
    await expect.poll(() => store.registers(space.tag)).toHaveLength(2);
    const { registerBytes } = await store.usage(space.tag);
    expect(registerBytes).toBeLessThan(50_000);
  });
});

describe("ephemeral messages", () => {
  test("are dropped above the rate limit without disconnecting anyone", async () => {
    const { connect } = await relay({ limits: { ephemeralsPerSecond: 1, ephemeralsBurst: 8 } });
    const writer = await inside(connect);
    const listener = await inside(connect, writer.space);
    const sent = [];
    for (let count = 0; count < 20; count++) sent.push(await writeEphemeral(writer));
    // A register follows them on the same path.
    await writeRegister(writer, 1, 10);
    const heard = [];
    for (;;) {
      const frame = await listener.client.nextOf("ephemeral", "register");
      if (frame?.type !== "ephemeral") break;
      heard.push(toHex(frame.ephemeral));
    }
    expect(heard).toEqual(sent.slice(0, 4));
  });
});

describe("a client that stops reading", () => {
  test("is closed with 4430 when its send buffer is full, without affecting others", async () => {
    const { connect, running } = await relay({ limits: { outBytesMax: 300_000, closeMs: 8_000 } });
    const writer = await inside(connect);
    const slow = await inside(connect, writer.space);
    slow.client.socket.pause();
    await fill(writer, slow, () => running.relay.connectionCount === 1);
    expect(running.sockets.waitingBytes).toBeLessThan(400_000);
    slow.client.socket.resume();
    expect(await slow.client.closed).toBe(codes.slowReader);
    await isServed(writer);
  });

  test("loses ephemeral messages first", async () => {
    const { connect, running } = await relay({ limits: { outEphemeralBytes: 100_000 } });
    const writer = await inside(connect);
    const slow = await inside(connect, writer.space);
    slow.client.socket.pause();
    await fill(writer, slow, () => running.sockets.waitingBytes > 100_000);
    await writeEphemeral(writer);
    await isServed(writer);
    slow.client.socket.resume();
    await expect.poll(() => running.sockets.waitingBytes, { timeout: 15_000 }).toBe(0);
    const heard = await writeEphemeral(writer);
    const frame = await slow.client.next("ephemeral");
    expect(toHex(frame?.ephemeral ?? new Uint8Array())).toBe(heard);
  });

  test("is closed with 4430 after the stall timeout", async () => {
    const clock = new MovableClock();
    const { connect, running } = await relay({
      env: clock.env,
      limits: { outStallBytes: 100_000, closeMs: 8_000 },
    });
    const writer = await inside(connect);
    const slow = await inside(connect, writer.space);
    slow.client.socket.pause();
    await fill(writer, slow, () => running.sockets.waitingBytes > 100_000);
    // Sending it more data does not reset the timeout.
    await expect
      .poll(() => {
        slow.client.send({ type: "ping", token: 1 });
        clock.advance(relayLimits.outStallMs / 4);
        return running.relay.connectionCount;
      })
      .toBe(1);
    slow.client.socket.resume();
    expect(await slow.client.closed).toBe(codes.slowReader);
  });

  test("is closed first when all send buffers together exceed the limit", async () => {
    const { connect, running } = await relay({
      limits: { outTotalBytesMax: 150_000, outBytesMax: 1e9, closeMs: 8_000 },
    });
    const writer = await inside(connect);
    const slow = await inside(connect, writer.space);
    const other = await inside(connect);
    slow.client.socket.pause();
    await fill(writer, slow, () => running.relay.connectionCount === 2);
    slow.client.socket.resume();
    expect(await slow.client.closed).toBe(codes.slowReader);
    await isServed(writer);
    await isServed(other);
  });
});

type Inside = Awaited<ReturnType<typeof inside>>;

async function writeRegister(
  { client, space, replica }: Inside,
  number: number,
  size: number,
): Promise<void> {
  const { publicKey, bytes } = await replica.register(number, size);
  client.send({ type: "register", space: client.numberOf(space), publicKey, register: bytes });
}

/** Returns the ephemeral message in hexadecimal. */
async function writeEphemeral({ client, space, replica }: Inside): Promise<string> {
  const ephemeral = await replica.sendEphemeral(undefined);
  const { publicKey } = replica.pair;
  client.send({ type: "ephemeral", space: client.numberOf(space), publicKey, ephemeral });
  return toHex(ephemeral);
}

/**
 * Sends requests without reading the responses until the condition holds. The kernel's buffers
 * absorb megabytes.
 */
async function fill(writer: Inside, slow: Inside, isEnough: () => boolean): Promise<void> {
  const { client, space, replica } = writer;
  const batch = await replica.write(hashesOfOne, { bodyBytes: 24 });
  expect(await client.store(space, replica, batch)).toBe(hashesOfOne);
  for (let question = 0; !isEnough(); question++) {
    if (question > 2_000) throw new Error("sixty megabytes were not enough");
    slow.client.send({
      type: "want",
      space: slow.client.numberOf(space),
      replica: replica.id,
      first: 1,
      last: hashesOfOne,
      form: "hashes",
    });
    await isServed(writer);
  }
}

const hashesOfOne = 1_000;

async function isServed({ client }: Inside): Promise<void> {
  client.send({ type: "ping", token: 5 });
  expect(await client.next("pong")).toEqual({ type: "pong", token: 5 });
}
