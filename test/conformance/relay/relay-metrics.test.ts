/**
 * The relay's metrics have their own port, count all activity and refusals, and identify nobody.
 */
import { connect as connectTcp } from "node:net";
import { text } from "node:stream/consumers";
import { afterEach, expect, test } from "vitest";
import type { UpgradeRefusal } from "@skein/server/base/meter.ts";
import { MemoryRelayStore } from "@skein/server/store/memory.ts";
import { StoreUnavailable } from "@skein/server/base/store-errors.ts";
import type { YjsStore } from "@skein/server/store/yjs-store.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import { type RelayStage, startRelay, yjsRooms } from "../../support/relay.ts";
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
  const config = { admin: { host: "127.0.0.1", port: 0 }, ...stage.config };
  const running = await startRelay({ ...stage, config });
  cleanups.push(() => running.close());
  const connect = async (): Promise<RelayClient> => {
    const client = await RelayClient.connect(running.port);
    cleanups.push(() => client.close());
    return client;
  };
  const inside = async (space: TestSpace) => {
    const [client, replica] = [await connect(), await space.newReplica()];
    await client.greet();
    expect(await client.enter(space, [replica])).toMatchObject({ type: "welcome" });
    return { client, replica };
  };
  const told = async (): Promise<string> => {
    const answer = await fetch(`http://127.0.0.1:${running.adminPort}/metrics`);
    expect(answer.headers.get("content-type")).toMatch(/^text\/plain; version=0\.0\.4/);
    return answer.text();
  };
  /** The value of one metric, or 0 if it is absent. */
  const metric = async (line: string): Promise<number> => {
    const found = (await told()).split("\n").find((each) => each.startsWith(`${line} `));
    return Number(found?.split(" ").at(-1) ?? 0);
  };
  return { running, connect, inside, told, metric };
}

type World = Awaited<ReturnType<typeof relay>>;

test("counts frames, bytes, forwarded copies, open spaces and store responses", async () => {
  const { inside, metric } = await relay();
  const space = await TestSpace.found();
  const writer = await inside(space);
  const readers = [await inside(space), await inside(space), await inside(space)];
  const before = await metric("skein_bytes_in_total");
  const batch = await writer.replica.write(1, { bodyBytes: 10_000 });
  expect(await writer.client.store(space, writer.replica, batch)).toBe(1);
  for (const { client } of readers) await client.next("entries");
  expect(await metric("skein_connections")).toBe(4);
  expect(await metric("skein_rooms")).toBe(1);
  expect((await metric("skein_bytes_in_total")) - before).toBeGreaterThan(10_000);
  expect(await metric("skein_bytes_out_total")).toBeGreaterThan(30_000);
  expect(await metric("skein_messages_out_total")).toBeGreaterThan(3);
  expect(await metric('skein_store_seconds_count{verb="append",outcome="done"}')).toBe(1);
  // Each request starts a new sample.
  await expect.poll(() => metric("nodejs_eventloop_lag_p99_seconds")).toBeGreaterThan(0);
  expect(await metric("process_resident_memory_bytes")).toBeGreaterThan(1e6);
});

test("counts the copies of a broadcast", async () => {
  const { inside, metric } = await relay();
  const space = await TestSpace.found();
  const writer = await inside(space);
  const readers = [await inside(space), await inside(space), await inside(space)];
  const ephemeral = await writer.replica.sendEphemeral(undefined);
  const { publicKey } = writer.replica.pair;
  const number = writer.client.numberOf(space);
  writer.client.send({ type: "ephemeral", space: number, publicKey, ephemeral });
  for (const { client } of readers) await client.next("ephemeral");
  expect(await metric("skein_copies_out_total")).toBe(2);
});

/** How to cause each refusal on a fresh relay. */
const refusals: Record<
  UpgradeRefusal,
  { stage?: RelayStage; options?: ConnectOptions; before?: (world: World) => Promise<unknown> }
> = {
  wrong_path: { options: { path: "/elsewhere" } },
  foreign_origin: { options: { origin: "https://evil.example" } },
  foreign_host: { options: { headers: { host: "evil.example" } } },
  too_often: { stage: { limits: { upgradesPerMinute: 0 } } },
  too_many: {
    stage: { limits: { connectionsPerAddressMax: 1 } },
    before: ({ connect }) => connect(),
  },
  full: { stage: { config: { sessionsMax: 1 } }, before: ({ connect }) => connect() },
  draining: {
    stage: { limits: { closeMs: 30_000 } },
    // A client that does not read delays the shutdown.
    before: async ({ connect, running }) => {
      const deaf = await connect();
      deaf.socket.pause();
      void running.close();
    },
  },
  no_store: {
    stage: {
      yjs: yjsRooms({
        store: new Proxy({} as YjsStore, {
          get: () => () => Promise.reject(new StoreUnavailable("failed", "it is out of reach")),
        }),
      }),
    },
    options: { path: "/yjs/room" },
  },
  yjs_full: {
    stage: { limits: { yjsHeldBytesMax: 0 }, yjs: yjsRooms() },
    options: { path: "/yjs/room" },
  },
};

test.each(Object.entries(refusals))(
  "counts a WebSocket upgrade refused for %s",
  async (reason, { stage, options, before }) => {
    const world = await relay(stage);
    await before?.(world);
    const refused = await RelayClient.connect(world.running.port, options).catch(
      (error: unknown) => error,
    );
    expect(refused).toBeInstanceOf(UpgradeRefused);
    expect(await world.metric(`skein_upgrades_refused_total{reason="${reason}"}`)).toBe(1);
  },
);

test("counts refusals and disconnections after the upgrade by code", async () => {
  const { connect, inside, metric } = await relay();
  const space = await TestSpace.found();
  const stranger = await connect();
  await stranger.greet();
  stranger.send({ ...(await stranger.hello(space)), proof: testRandom.bytes(64) });
  await stranger.next("leave");
  expect(await metric('skein_refused_total{frame="leave",code="4401"}')).toBe(1);
  stranger.sendBytes(Uint8Array.of(0xff));
  expect(await stranger.closed).toBe(codes.malformed);
  expect(await metric('skein_ended_total{by="us",code="4400"}')).toBe(1);
  expect(await metric('skein_closed_total{code="4400"}')).toBe(1);

  const { client } = await inside(space);
  client.send({ type: "command", space: 0, request: 2, command: testRandom.bytes(300) });
  const { code } = (await client.next("done")) ?? {};
  expect(await metric(`skein_refused_total{frame="done",code="${code}"}`)).toBe(1);
  client.sendBytes(new Uint8Array(limits.frameBytesMax + 1));
  await client.closed;
  const tooLong = 'skein_broken_messages_total{error="WS_ERR_UNSUPPORTED_MESSAGE_LENGTH"}';
  expect(await metric(tooLong)).toBe(1);
  const pieces = (await inside(space)).client;
  for (let count = 0; count < 40; count++) pieces.socket.send("x", { fin: false, binary: true });
  await pieces.closed;
  const tooMany = 'skein_broken_messages_total{error="WS_ERR_TOO_MANY_BUFFERED_PARTS"}';
  expect(await metric(tooMany)).toBe(1);
});

test("counts throttled clients and dropped ephemeral messages", async () => {
  const { inside, metric } = await relay({
    limits: {
      bytesPerSecond: 100_000,
      bytesBurst: 1_000,
      ephemeralsPerSecond: 1,
      ephemeralsBurst: 2,
    },
  });
  const space = await TestSpace.found();
  const { client, replica } = await inside(space);
  for (let count = 0; count < 4; count++) {
    const ephemeral = await replica.sendEphemeral(undefined);
    client.send({ type: "ephemeral", space: 0, publicKey: replica.pair.publicKey, ephemeral });
  }
  expect(await client.store(space, replica, await replica.write(1, { bodyBytes: 9_000 }))).toBe(1);
  expect(await metric('skein_whispers_lost_total{reason="space_too_fast"}')).toBe(2);
  expect(await metric("skein_pauses_total")).toBeGreaterThan(0);
});

test("counts every HTTP response, malformed request and dropped connection", async () => {
  const { running, metric } = await relay({
    config: { sessionsMax: 1 },
    limits: { invitesPerMinute: 1, httpConnectionsMax: 1 },
  });
  const { port } = running;
  for (let count = 0; count < 2; count++) {
    await fetch(`http://127.0.0.1:${port}/invites/x?protocol=2`, {
      headers: { connection: "close" },
    });
  }
  expect(await metric('skein_http_answers_total{place="invites",status="404"}')).toBe(1);
  expect(await metric('skein_http_answers_total{place="invites",status="429"}')).toBe(1);
  const noise = connectTcp(port, "127.0.0.1", () =>
    noise.write("\u0016\u0003\u0001 hello\r\n\r\n"),
  );
  expect(await text(noise)).toMatch(/^HTTP\/1.1 400/);
  expect(await metric('skein_http_answers_total{place="none",status="400"}')).toBe(1);

  const sockets = Array.from({ length: 3 }, () =>
    connectTcp(port, "127.0.0.1").on("error", () => {}),
  );
  await expect.poll(() => metric("skein_dropped_connections_total")).toBe(1);
  for (const socket of sockets) socket.destroy();
});

test("metrics identify no space, replica or address", async () => {
  const { inside, told, running } = await relay();
  const space = await TestSpace.found();
  const { client, replica } = await inside(space);
  await client.store(space, replica, await replica.write(1));
  await fetch(`http://127.0.0.1:${running.port}/invites/${"ab".repeat(16)}?protocol=2`);
  const metrics = await told();
  for (const secret of [space.tag, replica.id, "127.0.0.1", "abab"]) {
    expect(metrics).not.toContain(secret);
  }
});

test("serves metrics only on a configured port, never on the main one", async () => {
  const without = await startRelay();
  cleanups.push(() => without.close());
  expect(without.adminPort).toBeUndefined();
  const answer = await fetch(`http://127.0.0.1:${without.port}/metrics`);
  expect(answer.status).toBe(404);
});

test("counts store failures", async () => {
  const store = new MemoryRelayStore();
  const { connect, metric } = await relay({ store });
  const client = await connect();
  await client.greet();
  await store.close();
  await client.enter(await TestSpace.found());
  expect(await metric('skein_store_seconds_count{verb="certificate",outcome="failed"}')).toBe(1);
  expect(await metric('skein_refused_total{frame="leave",code="4503"}')).toBe(1);
});
