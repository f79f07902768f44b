/** The relay's `/push` routes. Every endpoint here is a server that the test runs on loopback. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { relaySuite } from "@skein/server/base/suite.ts";
import { MemoryBusHub } from "@skein/server/bus/memory.ts";
import { checkPushStore } from "@skein/server/store/push-store.contract.ts";
import { scheduledPushesContract } from "@skein/server/store/scheduled-pushes.contract.ts";
import { SqliteStore } from "@skein/server/store/sqlite/store.ts";
import { noBounds, StoreRefused } from "@skein/server/store/store.ts";
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { type PushOffer, subscriptionIdOf } from "@skein/shared/protocol/push.ts";
import { BlobClient } from "../../support/blob-client.ts";
import { PushService } from "../../support/push-service.ts";
import { RelayClient, TestSpace } from "../../support/relay-client.ts";
import { type RelayStage, startRelay } from "../../support/relay.ts";

const eventually = { timeout: 10_000, interval: 10 };
const secret = "ab".repeat(32);
const to = subscriptionIdOf(relaySuite(), secret);

let started: AsyncDisposableStack;
let service: PushService;
let store: SqliteStore;
beforeEach(async () => {
  started = new AsyncDisposableStack();
  service = started.use(await PushService.start());
  const folder = started.adopt(await mkdtemp(join(tmpdir(), "skein-push-")), (path) =>
    rm(path, { recursive: true }),
  );
  const opened = await SqliteStore.open({ folder, bounds: noBounds, onDied: () => {} });
  if (opened instanceof StoreRefused) throw opened;
  store = started.adopt(opened, () => opened.close());
});
afterEach(() => started.disposeAsync());

/** A relay with five stored entries and one subscription. */
const ticket = "7".repeat(32);

async function setUp(limits: RelayStage["limits"] = {}) {
  const options = {
    store: store.push,
    services: [service.origin],
    contact: "mailto:admin@skein.example",
  };
  const hub = new MemoryBusHub();
  const addRelay = async () =>
    started.adopt(await startRelay({ store, limits, push: options, bus: hub.connect() }), (each) =>
      each.close(),
    );
  const relay = await addRelay();
  const space = await TestSpace.found();
  const replica = await space.newReplica();
  const client = await RelayClient.connect(relay.port);
  await client.greet();
  await client.enter(space);
  const run = await replica.write(5);
  await client.store(space, replica, run);
  await client.close();
  const hashes = await store.hashes(space.tag, run.replica, 1, 5);
  const { origin, accessToken } = await BlobClient.open(relay.port, space);
  const call = async (method: string, body: unknown, authorization = accessToken) => {
    const init = { method, headers: { authorization }, body: JSON.stringify(body) };
    return (await fetch(`${origin}/push/${space.tag}`, init)).status;
  };
  const subscribe = (method: string, name: string, authorization = accessToken) =>
    call(method, { secret, subscription: service.subscription(name) }, authorization);
  const requestFor = (seq: number) => ({
    entry: {
      space: space.tag,
      log: run.replica,
      seq,
      hash: toHex(hashes[seq - 1] ?? new Uint8Array(32)),
    },
    pushes: [{ to, data: Buffer.from(`#${seq}`).toString("base64url") }],
  });
  const push = (seq: number, authorization = accessToken) =>
    call("POST", requestFor(seq), authorization);
  const hold = (seq: number) =>
    call("POST", { ...requestFor(seq), pushes: [], held: requestFor(seq).pushes, ticket });
  const postTo = async (port: number, body: unknown, signal: AbortSignal | null = null) => {
    const there = await BlobClient.open(port, space);
    const init = {
      method: "POST",
      headers: { authorization: there.accessToken },
      body: JSON.stringify(body),
      signal,
    };
    return (await fetch(`${there.origin}/push/${space.tag}`, init)).status;
  };
  const { key } = (await (await fetch(`${origin}/push`)).json()) as PushOffer;
  const received = () =>
    service.requests.map(
      ({ path }, at) => path + atob(service.open(at, key).subarray(32).toString()),
    );
  const receives = (...expected: string[]) =>
    vi.waitFor(() => expect(received()).toEqual(expected), eventually);
  expect(await subscribe("PUT", "phone")).toBe(200);
  return {
    relay,
    space,
    call,
    subscribe,
    push,
    received,
    receives,
    addRelay,
    requestFor,
    hold,
    postTo,
  };
}

it("stores VAPID keys and subscriptions in SQLite", async () => {
  await expect(checkPushStore(store.push)).resolves.toBeUndefined();
});

scheduledPushesContract("SQLite", async () => store.push);

it("sends a push notification once, only at a member's request, and only for an entry that the relay has stored", async () => {
  const { relay, push, subscribe, received } = await setUp();
  expect([await push(2, ""), await subscribe("PUT", "other", ""), await push(6)]).toEqual([
    401, 401, 409,
  ]);
  expect([await push(1), await push(1)]).toEqual([202, 202]);
  await vi.waitFor(() => expect(service.requests).not.toEqual([]), eventually);
  await relay.close();
  expect(received()).toEqual(["/phone#1"]);
});

it("delays a push until its entry is stored, even after the sender disconnects", async () => {
  const { relay, requestFor, postTo, received, receives } = await setUp();
  const looks = vi.spyOn(store, "hashes").mockResolvedValue([]);
  const sender = new AbortController();
  const posted = postTo(relay.port, { ...requestFor(1), held: [] }, sender.signal);
  await vi.waitFor(() => expect(looks).toHaveBeenCalled(), eventually);
  sender.abort();
  await expect(posted).rejects.toThrow("aborted");
  expect(received()).toEqual([]);
  looks.mockRestore();
  await receives("/phone#1");
});

it("sends a delayed push notification unless its sender cancels it at any relay of the cluster", async () => {
  const { relay, addRelay, requestFor, hold, postTo, received } = await setUp();
  for (const [at, { port }] of [relay, await addRelay()].entries()) {
    expect(await hold(at + 1)).toBe(201);
    expect(await postTo(port, { ...requestFor(at + 1), pushes: [], withdrawn: [to], ticket })).toBe(
      200,
    );
  }
  expect([await hold(3), await hold(3)]).toEqual([201, 201]);
  // Other members know the entry and the subscription, but not the ticket.
  const foreign = { ...requestFor(3), pushes: [], withdrawn: [to], ticket: "8".repeat(32) };
  expect(await postTo(relay.port, foreign)).toBe(200);
  await expect.poll(received, { timeout: 20_000 }).toContain("/phone#3");
  await relay.close();
  expect(received()).toEqual(["/phone#3"]);
});

it("refuses malformed push requests with 400, and oversized requests with 413", async () => {
  const { call, requestFor } = await setUp();
  for (const more of [
    { held: null },
    { held: [{ to }] },
    { withdrawn: to, ticket },
    { withdrawn: ["a,b"], ticket },
    { withdrawn: [to] },
    { held: [], ticket: "a,b" },
  ])
    expect(await call("POST", { ...requestFor(1), ...more })).toBe(400);
  const { endpoint, keys } = service.subscription("phone");
  const offCurve = { endpoint, keys: { ...keys, p256dh: `B${"A".repeat(86)}` } };
  for (const body of [undefined, null, [], { secret }, { secret, subscription: offCurve }]) {
    expect([await call("PUT", body), await call("POST", body)]).toEqual([400, 400]);
  }
  expect(await call("POST", "x".repeat(70_000))).toBe(413);
});

it("contacts no unlisted push service, by subscription or by redirect", async () => {
  using unlisted = await PushService.start();
  const { relay, call, push, receives } = await setUp();
  const subscription = unlisted.subscription("phone");
  for (const method of ["PUT", "PATCH"])
    expect(await call(method, { secret, subscription })).toBe(403);
  service.replies.push([303, { location: subscription.endpoint }]);
  await push(1);
  await receives("/phone#1");
  await relay.close();
  expect(unlisted.requests).toEqual([]);
});

it.each([404, 410])(
  "stops pushing after status %i until the device has a new endpoint",
  async (status) => {
    const { space, call, push, subscribe, receives } = await setUp();
    service.replies.push([status]);
    await push(1);
    await vi.waitFor(
      async () => expect(await store.push.get(space.tag, to)).not.toContain("keys"),
      eventually,
    );
    await push(2);
    expect(await subscribe("PUT", "phone")).toBe(410);
    expect(await subscribe("PATCH", "renewed", "")).toBe(200);
    await push(3);
    await receives("/phone#1", "/renewed#3");
    expect(await call("DELETE", { secret }, "")).toBe(200);
    expect(await subscribe("PATCH", "renewed", "")).toBe(404);
  },
);

it("retries a push after the service's Retry-After delay, and without the message preview after a 413", async () => {
  const { push, receives } = await setUp();
  service.replies.push([429, { "retry-after": "3" }], [413]);
  await push(1);
  await receives("/phone#1", "/phone#1", "/phone");
  const [first = 0, second = 0] = service.requests.map(({ atMs }) => atMs);
  expect(second - first).toBeGreaterThanOrEqual(3_000);
});

it("limits pushes per device, per space and per address", async () => {
  const { relay, push, subscribe, received, receives } = await setUp({
    devicePushesPerMinute: 1,
    spacePushesPerMinute: 2,
    pushRequestsPerMinute: 6,
  });
  expect([await push(1), await push(2), await push(3)]).toEqual([202, 202, 429]);
  expect([await subscribe("PUT", "phone"), await subscribe("PUT", "phone")]).toEqual([200, 429]);
  await receives("/phone#1");
  await relay.close();
  expect(received()).toHaveLength(1);
});
