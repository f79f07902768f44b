/** A hundred people behind one address, at a relay with its default limits. `bench roomful` does it with whole devices. */
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { openSkein } from "@skein/client/sdk/index.ts";
import { readAppFiles } from "@skein/server/http/app-files.ts";
import { relayLimits, requestsFactors } from "@skein/server/limits/limits.ts";
import { memoryRate, type NewRate, type Rate } from "@skein/server/limits/rate.ts";
import { MemoryRelayStore } from "@skein/server/store/memory.ts";
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { BlobClient, testBlob } from "../../support/blob-client.ts";
import { RelayClient, testRandom, TestSpace } from "../../support/relay-client.ts";
import { MovableClock, type RelayStage, startRelay } from "../../support/relay.ts";

const people = 100;
const token = "three-cups-of-tea";

const times = <T>(count: number, batch: () => Promise<T>): Promise<T[]> =>
  Promise.all(Array.from({ length: count }, batch));

async function classroom(stage: RelayStage = {}) {
  const store = new MemoryRelayStore();
  const relay = await startRelay({ store, ...stage });
  onTestFinished(() => relay.close());
  const space = await TestSpace.found();
  const codeHash = testRandom.bytes(16);
  const encrypted = { preview: testRandom.bytes(80), keys: testRandom.bytes(500) };
  await store.putInvite(
    space.tag,
    { codeHash, expiresMs: Date.now() + 3_600_000, uses: 0, ...encrypted },
    Date.now(),
  );
  const ask = async (path: string, init: RequestInit = {}): Promise<number> => {
    const response = await fetch(`http://127.0.0.1:${relay.port}${path}`, init);
    await response.arrayBuffer();
    return response.status;
  };
  const guess = () => ask(`/invites/${toHex(testRandom.bytes(16))}?protocol=2`);
  return { relay, store, space, ask, guess, invite: `/invites/${toHex(codeHash)}?protocol=2` };
}

it("refuses nothing while 100 users at one address load the app, join and open a photo", async () => {
  const folder = await mkdtemp(join(tmpdir(), "skein-roomful-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  await writeFile(join(folder, "index.html"), "<!doctype html>");
  let blobRequests = 0;
  const newRate: NewRate = (name, perMinute) => {
    const rate = memoryRate(name, perMinute);
    return {
      take: (key, points) =>
        rate.take(key, points).finally(() => (blobRequests += Number(name === "blobs"))),
    };
  };
  const { relay, store, space, ask, invite } = await classroom({
    app: await readAppFiles(folder),
    newRate,
  });
  const clients: RelayClient[] = [];
  // One by one, because they share a thread with the relay and a handshake has a deadline.
  while (clients.length < people) {
    const statuses = [
      await ask("/"),
      await ask(invite),
      await ask(invite),
      await ask(invite, { method: "POST" }),
    ];
    expect(statuses).toEqual([200, 200, 200, 200]);
    const client = await RelayClient.connect(relay.port);
    onTestFinished(() => client.close());
    clients.push(client);
    await client.greet();
    expect(await client.enter(space)).toMatchObject({ type: "welcome" });
  }

  // A device fetches four chunks at a time. The store responds only once all of those requests
  // overlap.
  const photo = Array.from({ length: 4 }, () => testBlob(100));
  const blobs = await BlobClient.open(relay.port, space);
  await blobs.bring(photo);
  const read = store.blob.bind(store);
  const allAsked = Promise.withResolvers<void>();
  let reads = 0;
  store.blob = async (...blob) => {
    reads++;
    await allAsked.promise;
    return read(...blob);
  };
  blobRequests = 0;
  const opened = times(people, () =>
    Promise.all(photo.map(({ id }) => blobs.get(id).catch(String))),
  );
  await expect
    .poll(() => [blobRequests, reads], { timeout: 20_000 })
    .toEqual([people * photo.length, relayLimits.blobRequestsPerAddressMax]);
  allAsked.resolve();
  expect(await opened).toEqual(clients.map(() => photo.map(({ bytes }) => bytes)));
  expect(relay.sockets.size).toBe(people);
}, 60_000);

it("registers a space for each user on a private relay, and stops parallel guesses of its token", async () => {
  const { space, ask } = await classroom({ config: { spaceToken: token } });
  const bring = (shown: string) =>
    ask("/spaces", {
      method: "POST",
      headers: { authorization: `Bearer ${shown}` },
      body: space.founded.certificate.slice(),
    });
  expect(new Set(await times(people, () => bring(token)))).toEqual(new Set([204]));
  const guesses = await times(people, () => bring("guess"));
  expect(guesses.filter((status) => status !== 429)).toHaveLength(relayLimits.newSpacesPerMinute);
  expect(await bring(token)).toBe(429);
});

it("blocks an IP address for a minute after too many wrong invite codes, even if it then sends a correct code", async () => {
  const clock = new MovableClock();
  const { ask, guess, invite } = await classroom({ env: clock.env });
  const guesses = await times(people, guess);
  expect(guesses.filter((status) => status !== 429)).toHaveLength(relayLimits.invitesPerMinute);
  expect(await ask(invite)).toBe(429);
  clock.advance(60_000);
  expect(await ask(invite)).toBe(200);
});

it("refuses a valid invite without using it up if the IP address exceeds its limit on wrong codes during the request", async () => {
  const [begun, guessed] = [Promise.withResolvers<void>(), Promise.withResolvers<number>()];
  const take = vi
    .fn<Rate["take"]>(async () => 0)
    .mockImplementationOnce(() => {
      begun.resolve();
      return guessed.promise;
    });
  const { store, ask, guess, invite } = await classroom({
    newRate: (name, perMinute) => (name === "invites" ? { take } : memoryRate(name, perMinute)),
  });
  const uses = vi.spyOn(store, "useInvite");
  const correct = ask(invite, { method: "POST" });
  await begun.promise;
  await times(relayLimits.invitesPerMinute, guess);
  guessed.resolve(0);
  expect(await correct).toBe(429);
  expect(uses).not.toHaveBeenCalled();
});

it("pipelined downloads stuck behind a stalled request do not block another download from the same address", async () => {
  const { relay, store, space } = await classroom({
    limits: { blobRequestsPerAddressMax: 2, blobWaitMs: 60_000 },
  });
  const client = await RelayClient.connect(relay.port);
  onTestFinished(() => client.close());
  await client.greet();
  await client.enter(space);
  const [blobs, photo] = [await BlobClient.open(relay.port, space), testBlob(100)];
  await blobs.bring([photo]);
  const reads = vi.spyOn(store, "blob").mockReturnValueOnce(new Promise(() => {}));
  const socket = connect(relay.port, "127.0.0.1");
  const head = `Host: ${new URL(blobs.origin).host}\r\nAuthorization: ${blobs.accessToken}`;
  socket.write(`GET /blobs/${space.tag}/${photo.id} HTTP/1.1\r\n${head}\r\n\r\n`.repeat(3));
  await vi.waitFor(() => expect(reads).toHaveBeenCalled(), { timeout: 20_000 });
  socket.destroy();
  expect(await blobs.get(photo.id)).toEqual(photo.bytes);
  expect(reads).toHaveBeenCalledTimes(2);
});

it("adds up an address's wrong invite codes across all relays of a cluster", async () => {
  const rates = new Map<string, Rate>();
  const newRate: NewRate = (name, perMinute) => {
    const rate = rates.get(name) ?? memoryRate(name, perMinute);
    rates.set(name, rate);
    return rate;
  };
  const [first, second] = [await classroom({ newRate }), await classroom({ newRate })];
  await times(relayLimits.invitesPerMinute, first.guess);
  expect([await second.guess(), await second.guess()]).toEqual([404, 429]);
});

it("answers requests for a valid invite with 429 above the rate limit", async () => {
  const { ask, invite } = await classroom({ limits: { invitesPerMinute: 1 } });
  const statuses = await times(requestsFactors.invites + 5, () => ask(invite));
  expect(statuses.filter((status) => status === 429)).toHaveLength(5);
});

it("the SDK retries automatically when joining a space is rate-limited", async () => {
  // The preview is refused once, and then the keys.
  const waitsMs = [1, 0, 0, 1];
  const newRate: NewRate = (name) => ({
    take: async () => (name === "invites" ? (waitsMs.shift() ?? 0) : 0),
  });
  const { relay } = await classroom({ newRate });
  const folder = await mkdtemp(join(tmpdir(), "skein-roomful-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  const open = async (name: string) => {
    const device = await openSkein({
      data: join(folder, name),
      name,
      relay: relay.address,
      relayOnly: true,
    });
    onTestFinished(() => device.close());
    return device;
  };
  const link = await (await (await open("Ana")).createSpace("Class")).invite({ uses: 1 });
  expect([(await (await open("Ben")).join(link)).name, waitsMs]).toEqual(["Class", []]);
}, 60_000);
