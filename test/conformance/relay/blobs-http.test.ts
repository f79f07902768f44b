/**
 * Blobs over HTTP at a real relay. Files transfer intact in any chunk order, and a request without
 * the right key, hash or quota changes nothing.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { request } from "node:http";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, describe, expect, test } from "vitest";
import type { NewRate } from "@skein/server/limits/rate.ts";
import { MemoryRelayStore } from "@skein/server/store/memory.ts";
import { noBounds } from "@skein/server/store/store.ts";
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import { blobBytesMax, framedBlobBytesMax } from "@skein/shared/log/blob.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import type { DigestAnswer } from "@skein/shared/protocol/relay-storage.ts";
import { BlobClient, testBlob } from "../../support/blob-client.ts";
import {
  MovableClock,
  type RelayStage,
  startRelay,
  startRelayProcess,
} from "../../support/relay.ts";
import { RelayClient, TestSpace } from "../../support/relay-client.ts";

const day = 86_400_000;

const cleanups: (() => Promise<unknown> | void)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).toReversed()) await cleanup();
});

/** A connected device, which has shown the relay the space's access certificate. */
async function enter(port: number, space: TestSpace): Promise<RelayClient> {
  const device = await RelayClient.connect(port);
  cleanups.push(() => device.close());
  await device.greet();
  expect(await device.enter(space)).toMatchObject({ type: "welcome" });
  return device;
}

async function open(stage: RelayStage = {}) {
  const relay = await startRelay(stage);
  cleanups.push(() => relay.close());
  const { port } = relay;
  const space = await TestSpace.found();
  const device = await enter(port, space);
  return { port, space, device, client: await BlobClient.open(port, space) };
}

const words = async (response: Response) => [response.status, (await response.text()).trim()];

describe("a blob", () => {
  test("downloads unchanged, and is never served as a web page", async () => {
    const { client } = await open();
    for (const blob of [testBlob(0), testBlob(1_000), testBlob(blobBytesMax)]) {
      expect((await client.request(blob.id)).status).toBe(404);
      expect((await client.request(blob.id, { method: "HEAD" })).status).toBe(404);
      expect((await client.put(blob)).status).toBe(204);
      expect((await client.put(blob)).status).toBe(204);
      const response = await client.request(blob.id);
      expect(Object.fromEntries(response.headers)).toMatchObject({
        "content-type": "application/octet-stream",
        "x-content-type-options": "nosniff",
        "content-security-policy": expect.stringContaining("default-src 'none'") as string,
        "cache-control": "no-store",
      });
      expect(equalBytes(new Uint8Array(await response.arrayBuffer()), blob.bytes)).toBe(true);
      expect((await client.request(blob.id, { method: "HEAD" })).status).toBe(200);
    }
  });

  test("is not confirmed to a HEAD request if only its row is left", async () => {
    const store = new MemoryRelayStore(noBounds);
    const { client } = await open({ store });
    const blob = testBlob(10);
    await client.put(blob);
    store.blob = async () => undefined;
    expect(await client.keep([blob.id])).toEqual([]);
    expect((await client.request(blob.id, { method: "HEAD" })).status).toBe(404);
  });

  test("is also available over the WebSocket if it fits in a frame", async () => {
    const { client, device, space } = await open();
    const [framed, http, large] = [testBlob(500), testBlob(framedBlobBytesMax), testBlob(200_000)];
    const number = device.numberOf(space);
    const { bytes } = framed;
    device.send({ type: "blob", space: number, request: 1, isAnswer: false, bytes });
    expect(await device.next("kept")).toMatchObject({ code: 0 });
    expect(await client.get(framed.id)).toEqual(framed.bytes);
    for (const blob of [http, large]) await client.put(blob);
    const answers = [];
    for (const [request, { id }] of [http, large].entries()) {
      device.send({ type: "get", space: number, request, blob: id });
      answers.push((await device.nextOf("blob", "lacking"))?.type);
    }
    expect(answers).toEqual(["blob", "lacking"]);
    const blobs = [framed.id, http.id, large.id];
    device.send({ type: "keep", space: number, request: 9, blobs });
    expect(await device.next("lacking")).toMatchObject({ blobs: [] });
  });

  test("is deleted automatically unless renewed, on a relay configured with a custom blob lifetime", async () => {
    const clock = new MovableClock();
    const limits = { sweepFirstMs: 1, sweepEveryMs: 1, leaseMs: 29 * day };
    const { client } = await open({ env: clock.env, limits });
    const [asked, looked, forgotten] = [testBlob(10), testBlob(10), testBlob(10)];
    for (const blob of [asked, looked, forgotten]) await client.put(blob);
    clock.advance(20 * day);
    await client.show({ mode: "read", untilMs: clock.env.clock.now() + 1_000_000 });
    expect(await client.keep([asked.id])).toEqual([]);
    expect((await client.request(looked.id, { method: "HEAD" })).status).toBe(200);
    expect(await client.get(forgotten.id)).toBeDefined();
    clock.advance(11 * day);
    await client.show({ untilMs: clock.env.clock.now() + 1_000_000 });
    await expect.poll(() => client.get(forgotten.id)).toBeUndefined();
    expect(await client.keep([asked.id, looked.id])).toEqual([]);
    expect(await (await client.request("usage")).json()).toMatchObject({ idleFileDays: 29 });
  });

  test("is in the space's digest, which later uploads leave unchanged", async () => {
    const { client } = await open();
    const ask = (body: string) => client.request("digest", { method: "POST", body });
    const compare = async (known: object) =>
      (await (await ask(JSON.stringify(known))).json()) as DigestAnswer;
    await client.put(testBlob(10));
    await client.show({ mode: "read" });
    const { isUnchanged, latest } = await compare({ upTo: 0, digest: "" });
    expect(isUnchanged).toBe(false);
    await client.show({});
    await client.put(testBlob(10));
    const later = await compare(latest);
    expect(later.isUnchanged).toBe(true);
    expect((await compare({ ...latest, upTo: later.latest.upTo })).isUnchanged).toBe(false);
    for (const body of ["", "null", '{"upTo":-1,"digest":""}'])
      expect((await ask(body)).status).toBe(400);
  });

  test("is kept after it expires, until an up-to-date device with write access and a correct clock asks for cleanup", async () => {
    const clock = new MovableClock();
    const { client } = await open({
      env: clock.env,
      limits: { sweepFirstMs: 1, sweepEveryMs: 1, sweepBlobsMax: 1 },
    });
    const [needed, abandoned] = [testBlob(10), testBlob(10)];
    for (const blob of [needed, abandoned]) await client.put(blob);
    clock.advance(400 * day);
    const startedMs = clock.env.clock.now();
    const post = async (body: string) =>
      (await client.request("reclaim", { method: "POST", body })).status;
    const reclaim = (changes = {}) =>
      post(
        JSON.stringify({
          startedMs,
          graceMs: 0,
          registers: [],
          digest: "0".repeat(64),
          ...changes,
        }),
      );
    await client.show({ mode: "read", untilMs: startedMs + 1_000_000 });
    expect(await reclaim()).toBe(403);
    await client.show({ untilMs: startedMs + 1_000_000 });
    for (const body of ["", "null", "[]", "{"]) expect(await post(body)).toBe(400);
    expect(await reclaim({ graceMs: -day })).toBe(400);
    expect(await reclaim({ digest: "1".repeat(64) })).toBe(409);
    for (const days of [-2, 2])
      expect(await reclaim({ startedMs: startedMs + days * day })).toBe(409);
    expect(await reclaim({ graceMs: 371 * day })).toBe(204);
    expect(await client.get(abandoned.id)).toEqual(abandoned.bytes);

    expect(await client.keep([needed.id])).toEqual([]);
    expect([await reclaim(), await reclaim()]).toEqual([202, 204]);
    expect(await client.keep([needed.id, abandoned.id])).toEqual([abandoned.id]);
  });
});

test("an upload resumes after the relay is killed, without resending stored chunks", async () => {
  const folder = mkdtempSync(join(tmpdir(), "skein-blobs-"));
  cleanups.push(() => rmSync(folder, { recursive: true, force: true }));
  const space = await TestSpace.found();
  const file = Array.from({ length: 12 }, () => testBlob(60_000));
  const start = async () => {
    const { relay, port } = await startRelayProcess({ SKEIN_DATA: folder });
    cleanups.push(() => relay.kill("SIGKILL"));
    await enter(port, space);
    return { relay, client: await BlobClient.open(port, space) };
  };
  const first = await start();
  expect(await first.client.bring(file.slice(0, 4))).toBe(4);
  const cut = first.client.bring(file);
  await first.client.put(file[9] ?? testBlob(0));
  await first.relay.kill("SIGKILL");
  const sent = 4 + (await cut);

  const { client } = await start();
  const lacking = await client.keep(file.map(({ id }) => id));
  // Acknowledged chunks are stored. Unacknowledged ones may be.
  expect(lacking.length).toBeLessThanOrEqual(file.length - sent);
  expect(lacking).not.toContain(file[9]?.id);
  expect(await client.bring(file)).toBe(lacking.length);
  for (const { id, bytes } of file) {
    expect(equalBytes((await client.get(id)) ?? new Uint8Array(), bytes)).toBe(true);
  }
}, 60_000);

describe("blob authorisation", () => {
  test("rejects a missing or mismatched access token, and returns the relay's time", async () => {
    const clock = new MovableClock();
    clock.advance(9 * day);
    const { client, space } = await open({ env: clock.env });
    const now = clock.env.clock.now();
    const stranger = await TestSpace.found();
    const { id } = testBlob(10);
    const untilMs = now + 1_800_000;
    const none = await client.request(id, { headers: { authorization: "" } });
    expect(await words(none)).toEqual([401, expect.stringMatching(/access token is required/)]);
    expect(none.headers.get("www-authenticate")).toBe("Skein");
    const isTime = (response: Response) =>
      Math.abs(Date.parse(response.headers.get("date") ?? "") - now) < 3_600_000;
    const wrong = [
      [{ untilMs: now - 1 }, /expired/],
      [{ untilMs: now + 2 * day }, /lasts over an hour/],
      [{ untilMs, origin: "https://elsewhere.example" }, /access token is not valid/],
      [{ untilMs, space: stranger.tag }, /access token is not valid/],
      [{ untilMs, key: stranger.write.secret }, /access token is not valid/],
      [{ untilMs, key: space.read.secret }, /access token is not valid/],
    ] as const;
    for (const [accessToken, why] of wrong) {
      await client.show(accessToken);
      const response = await client.request(id);
      expect(isTime(response)).toBe(true);
      expect(await words(response)).toEqual([401, expect.stringMatching(why)]);
    }
    for (const text of ["Skein x", "Skein AAAA", "Bearer secret", `Skein ${"A".repeat(2_000)}`]) {
      const response = await client.request(id, { headers: { authorization: text } });
      expect(response.status).toBe(401);
    }
    await client.show({ untilMs });
    expect((await client.request(id)).status).toBe(404);
  });

  test("allows downloads but no uploads with a read-only token", async () => {
    const { client } = await open();
    const [kept, brought] = [testBlob(10), testBlob(10)];
    await client.put(kept);
    await client.show({ mode: "read" });
    expect(await client.get(kept.id)).toEqual(kept.bytes);
    expect(await words(await client.put(brought))).toEqual([
      403,
      "Read-only members cannot upload files.",
    ]);
    expect(await client.keep([kept.id, brought.id])).toEqual([brought.id]);
  });

  test("does not reveal whether the relay knows a space", async () => {
    const { port, space } = await open();
    const answers = [];
    for (const place of [space, await TestSpace.found()]) {
      const stranger = await TestSpace.found();
      const client = await BlobClient.open(port, place, { key: stranger.write.secret });
      answers.push(await words(await client.request(testBlob(1).id)));
    }
    expect(answers[0]).toEqual(answers[1]);
  });
});

test("accepts a token at every relay behind one address, and at no other address", async () => {
  const store = new MemoryRelayStore();
  const relays = [];
  for (let count = 0; count < 2; count++) {
    const config = { origins: ["http://cluster.test", "http://127.0.0.1"] };
    const relay = await startRelay({ store, config });
    cleanups.push(() => relay.close());
    relays.push(relay.port);
  }
  const space = await TestSpace.found();
  const { certificate } = space.founded;
  await store.putCertificate(space.tag, { n: 0, bytes: certificate, hash: new Uint8Array(32) });
  const client = await BlobClient.open(0, space, { origin: "http://cluster.test" });
  const { id, bytes: body } = testBlob(100);
  const ask = (port: number | undefined, method: string, host = "cluster.test"): Promise<number> =>
    new Promise((resolve, reject) => {
      const headers = { host, authorization: client.accessToken };
      const path = `/blobs/${space.tag}/${id}`;
      request({ host: "127.0.0.1", port, method, path, headers }, (response) => {
        response.resume();
        resolve(response.statusCode ?? 0);
      })
        .on("error", reject)
        .end(method === "PUT" ? body : undefined);
    });
  expect(await ask(relays[0], "PUT")).toBe(204);
  expect(await ask(relays[1], "GET")).toBe(200);
  expect(await ask(relays[1], "GET", "127.0.0.1")).toBe(401);
  expect(await ask(relays[1], "GET", "elsewhere.test")).toBe(403);
});

describe("a blob upload", () => {
  test("stores nothing if the hash is wrong or the blob is too large", async () => {
    const { client } = await open();
    const [asked, other, large] = [testBlob(50), testBlob(50), testBlob(blobBytesMax + 1)];
    const wrong = await client.put({ id: asked.id, bytes: other.bytes });
    expect(await words(wrong)).toEqual([409, "The body does not match the blob id."]);
    expect(await words(await client.put(large))).toEqual([
      413,
      "The body must not exceed 262160 bytes.",
    ]);
    const ids = [asked.id, other.id, large.id];
    expect(await client.keep(ids)).toEqual(ids);
  });

  test("stores nothing if the body is truncated, too slow or has no length", async () => {
    const { port, client, space } = await open({
      limits: { blobWithinMs: 300, blobRequestsPerAddressMax: 1 },
    });
    const { id, bytes } = testBlob(1_000);
    const begin = (more: string): string =>
      `PUT /blobs/${space.tag}/${id} HTTP/1.1\r\nHost: 127.0.0.1:${port}\r\n` +
      `Authorization: ${client.accessToken}\r\n${more}\r\n\r\n`;
    const talk = (head: string, sent: Uint8Array, then: "cut" | "wait"): Promise<string> =>
      new Promise((resolve, reject) => {
        let heard = "";
        const socket = connect(port, "127.0.0.1", () => {
          socket.write(head);
          socket.write(sent, () => then === "cut" && socket.destroy());
        });
        socket.on("data", (data) => (heard += data.toString()));
        socket.on("close", () => resolve(heard));
        socket.on("error", reject);
      });
    const half = bytes.subarray(0, 500);
    expect(await talk(begin("Content-Length: 1000"), half, "cut")).toBe("");
    // Its request slot is free again.
    await expect.poll(() => client.keep([id]).catch(() => [])).toEqual([id]);
    expect(await talk(begin("Content-Length: 1000"), half, "wait")).toBe("");
    const chunked = begin("Transfer-Encoding: chunked\r\nConnection: close");
    expect(await talk(chunked, Buffer.from("0\r\n\r\n"), "wait")).toMatch(/^HTTP\/1.1 411 /);
    await expect.poll(() => client.keep([id]).catch(() => [])).toEqual([id]);
  });

  test("is rejected with a reason when it exceeds the space's quota", async () => {
    const store = new MemoryRelayStore({ ...noBounds, blobBytesMax: 1_300 });
    const { client } = await open({ store });
    const [first, second] = [testBlob(1_000), testBlob(1_000)];
    expect((await client.put(first)).status).toBe(204);
    expect(await words(await client.put(second))).toEqual([
      507,
      "The space has reached its storage quota on this relay.",
    ]);
    expect((await client.drop([first.id])).status).toBe(204);
    expect((await client.put(second)).status).toBe(204);
  });
});

describe("an owner's command to delete blobs", () => {
  test("takes effect immediately, and prevents uploading them again", async () => {
    const { client, device, space } = await open();
    const [gone, stays] = [testBlob(100), testBlob(100)];
    for (const blob of [gone, stays]) await client.put(blob);
    await client.show({ mode: "read" });
    expect((await client.drop([gone.id])).status).toBe(204);
    expect((await client.drop([gone.id])).status).toBe(204);
    await client.show();
    expect(await client.get(gone.id)).toBeUndefined();
    expect(await client.get(stays.id)).toEqual(stays.bytes);
    expect(await words(await client.put(gone))).toEqual([410, "An owner has deleted this blob."]);
    const { bytes } = gone;
    const number = device.numberOf(space);
    device.send({ type: "blob", space: number, request: 1, isAnswer: false, bytes });
    expect(await device.next("kept")).toMatchObject({ code: codes.forbidden });
  });

  test("requires an owner's signature for this space", async () => {
    const { port, client, space } = await open();
    const blob = testBlob(100);
    await client.put(blob);
    const forged = await client.drop([blob.id], space.write.secret);
    expect(await words(forged)).toEqual([403, "Not signed by an owner."]);
    const other = await TestSpace.found();
    await enter(port, other);
    const elsewhere = await BlobClient.open(port, other);
    expect((await elsewhere.drop([blob.id])).status).toBe(204);
    expect(await client.get(blob.id)).toEqual(blob.bytes);
  });
});

describe("blob request limiting", () => {
  test("rejects requests over the concurrency or rate limit with a retry delay", async () => {
    const { client } = await open({ limits: { blobRequestsPerMinute: 5 } });
    const { id } = testBlob(1);
    const statuses = [];
    let last: Response | undefined;
    for (let count = 0; count < 6; count++) {
      last = await client.request(id);
      statuses.push(last.status);
    }
    expect(statuses).toEqual([404, 404, 404, 404, 404, 429]);
    const seconds = Number(last?.headers.get("retry-after"));
    expect(seconds).toBeGreaterThan(0);
    expect(seconds).toBeLessThanOrEqual(60);
  });

  test.each([
    ["from one address", { blobRequestsPerAddressMax: 2, blobWaitMs: 10 }, 429],
    ["from all addresses", { blobRequestsMax: 2 }, 503],
  ])(
    "with too many concurrent requests %s, queues the excess and serves the rest",
    async (_, limits, status) => {
      const store = new MemoryRelayStore();
      const { client } = await open({ limits, store });
      const { id } = testBlob(1);
      const held: (() => void)[] = [];
      store.blob = () => new Promise((resolve) => held.push(() => resolve(undefined)));
      const under = [client.request(id), client.request(id)];
      await expect.poll(() => held.length).toBe(2);
      const refused = await client.request(id);
      expect([refused.status, refused.headers.get("retry-after")]).toEqual([status, "1"]);
      for (const answer of held) answer();
      expect((await Promise.all(under)).map((each) => each.status)).toEqual([404, 404]);
      await expect
        .poll(async () => (await client.request(id, { method: "HEAD" })).status)
        .toBe(404);
    },
  );
});

test("a new IP address is still served while six others flood the relay with slow downloads", async () => {
  const store = new MemoryRelayStore();
  const { port, client, space } = await open({
    limits: { blobRequestsMax: 32, blobWaitMs: 10 },
    store,
  });
  const { id } = testBlob(1);
  const held: (() => void)[] = [];
  store.blob = () => new Promise((resolve) => held.push(() => resolve(undefined)));
  const statuses: number[] = [];
  const ask = (localAddress: string) => {
    const headers = { host: `127.0.0.1:${port}`, authorization: client.accessToken };
    const path = `/blobs/${space.tag}/${id}`;
    request({ host: "127.0.0.1", port, localAddress, path, headers }, (response) => {
      response.resume();
      statuses.push(response.statusCode ?? 0);
    }).end();
  };
  const addresses = Array.from({ length: 6 }, (_, at) => `127.0.0.${at + 2}`);
  for (const address of addresses) {
    for (let count = 0; count < 32; count++) ask(address);
    await expect
      .poll(() => held.length + statuses.length)
      .toBe(32 * (addresses.indexOf(address) + 1));
  }
  expect(new Set(statuses)).toEqual(new Set([429]));
  const before = held.length;
  ask("127.0.0.20");
  await expect.poll(() => held.length).toBe(before + 1);
  for (const answer of held) answer();
  await expect.poll(() => statuses.filter((status) => status === 404).length).toBe(held.length);
});

test("leaks no slot when a queued client disconnects", async () => {
  const waiting: (() => void)[] = [];
  let isSlow = false;
  const newRate: NewRate = (name) => ({
    take: async () =>
      isSlow && name === "blobs" ? new Promise((resolve) => waiting.push(() => resolve(0))) : 0,
  });
  const { port, client, space } = await open({
    limits: { blobRequestsPerAddressMax: 1 },
    newRate,
  });
  const { id } = testBlob(1);
  isSlow = true;
  const socket = connect(port, "127.0.0.1", () =>
    socket.write(`GET /blobs/${space.tag}/${id} HTTP/1.1\r\nHost: 127.0.0.1:${port}\r\n\r\n`),
  );
  await expect.poll(() => waiting.length).toBe(1);
  const gone = new Promise((resolve) => socket.once("close", resolve));
  socket.destroy();
  await gone;
  // The relay notices the disconnection asynchronously.
  await new Promise((resolve) => setTimeout(resolve, 50));
  for (const answer of waiting) answer();
  isSlow = false;
  await expect.poll(async () => (await client.request(id)).status).toBe(404);
});

describe("the blob endpoint", () => {
  test("answers an invalid request with a readable error", async () => {
    const { client } = await open();
    const { id } = testBlob(1);
    const paths = ["", "x", id.toUpperCase(), `${id}0`, id.slice(1), `${id}/`, `${id}?x=1`, "%2e"];
    for (const path of paths) expect((await client.request(path)).status).toBe(404);
    const wrong: [path: string, init: RequestInit, status: number][] = [
      [id, { method: "DELETE" }, 405],
      [id, { method: "POST", body: "x" }, 405],
      ["keep", {}, 405],
      ["drop", { method: "PUT", body: "x" }, 405],
      ["keep", { method: "POST", body: "" }, 400],
      ["keep", { method: "POST", body: new Uint8Array(33).fill(2) }, 400],
      ["keep", { method: "POST", body: new Uint8Array(200_000) }, 413],
      ["drop", { method: "POST", body: "let go" }, 400],
      ["drop", { method: "POST", body: new Uint8Array(200_000) }, 413],
    ];
    for (const [path, init, status] of wrong) {
      const response = await client.request(path, init);
      expect([path, init.method, response.status]).toEqual([path, init.method, status]);
      expect(response.headers.get("content-type")).toBe("text/plain; charset=utf-8");
    }
  });

  test("rejects other origins, and answers the app's CORS preflight", async () => {
    const { port, client } = await open();
    const app = `http://localhost:${port}`;
    const { id } = testBlob(1);
    const preflight = await client.request(id, { method: "OPTIONS", headers: { origin: app } });
    expect(preflight.status).toBe(204);
    expect(Object.fromEntries(preflight.headers)).toMatchObject({
      "access-control-allow-origin": app,
      "access-control-allow-methods": "GET, HEAD, PUT, POST",
      "access-control-allow-headers": "Authorization, Content-Type",
      vary: "Origin",
    });
    const asked = await client.request(id, { headers: { origin: app } });
    expect(asked.status).toBe(404);
    expect(asked.headers.get("access-control-expose-headers")).toBe("Date, Retry-After");
    for (const method of ["OPTIONS", "GET", "PUT"]) {
      const headers = { origin: "https://elsewhere.example" };
      const response = await client.request(id, { method, headers });
      expect(response.status).toBe(403);
      expect(response.headers.has("access-control-allow-origin")).toBe(false);
    }
  });
});
