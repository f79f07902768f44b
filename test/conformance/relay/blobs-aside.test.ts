/** The app transfers snapshots over HTTP, and falls back to its WebSocket when HTTP fails. */
import { afterEach, describe, expect, test, vi } from "vitest";
import type { RelayOrigin } from "@skein/client/transport/address.ts";
import { blobsOverHttp, type Fetch } from "@skein/client/transport/blobs-over-http.ts";
import { quickSuite } from "@skein/shared/crypto/quick-suite.contract.ts";
import { blobBytesMax } from "@skein/shared/log/blob.ts";
import type { Mode } from "@skein/shared/protocol/messages.ts";
import { testBlob } from "../../support/blob-client.ts";
import { MovableClock, type RelayStage, startRelay } from "../../support/relay.ts";
import { RelayClient, testRandom, TestSpace } from "../../support/relay-client.ts";

const minute = 60_000;

const cleanups: (() => Promise<unknown>)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).toReversed()) await cleanup();
});

/** A device's blob client for a space that the relay knows. */
async function way({ mode = "write" as Mode, ...stage }: RelayStage & { mode?: Mode } = {}) {
  const relay = await startRelay(stage);
  const { port } = relay;
  const close = () => relay.close();
  cleanups.push(close);
  const space = await TestSpace.found();
  const device = await RelayClient.connect(port);
  cleanups.push(() => device.close());
  await device.greet();
  await device.enter(space);
  const clock = new MovableClock();
  const fetched = vi.fn<Fetch>((address, init) => fetch(address, init));
  const ask = blobsOverHttp({
    env: clock.env,
    suite: quickSuite(testRandom),
    fetch: fetched,
    origin: `http://127.0.0.1:${port}` as RelayOrigin,
    access: { tag: space.tag, mode, accessKey: space[mode].secret },
  });
  return { ask, clock, fetched, close };
}

test("checks, uploads and downloads chunks over HTTP with one access token", async () => {
  const { ask, clock, fetched } = await way();
  const blobs = [testBlob(1_000), testBlob(0), testBlob(blobBytesMax)];
  const ids = blobs.map(({ id }) => id);
  expect(await ask({ type: "keep", blobs: ids })).toEqual({ type: "lacking", blobs: ids });
  for (const { id, bytes } of blobs) {
    expect(await ask({ type: "blob", bytes })).toEqual({ type: "kept", code: 0 });
    expect(await ask({ type: "get", blob: id })).toEqual({ type: "blob", bytes });
  }
  expect(await ask({ type: "keep", blobs: ids })).toEqual({ type: "lacking", blobs: [] });
  const accessTokens = () => new Set(fetched.mock.calls.map(([, init]) => shownIn(init)));
  expect(accessTokens().size).toBe(1);
  clock.advance(28 * minute);
  expect(await ask({ type: "keep", blobs: ids })).toEqual({ type: "lacking", blobs: [] });
  expect(accessTokens().size).toBe(2);
});

test.each([-3, 400])(
  "transfers blobs when the device's clock is %i days ahead of the relay's",
  async (days) => {
    const relays = new MovableClock();
    relays.advance(-days * 1_440 * minute);
    const { ask, fetched } = await way({ env: relays.env });
    const { id } = testBlob(1);
    expect(await ask({ type: "keep", blobs: [id] })).toEqual({ type: "lacking", blobs: [id] });
    expect(await ask({ type: "keep", blobs: [id] })).toEqual({ type: "lacking", blobs: [id] });
    // After one rejection, the client uses the relay's time.
    expect(fetched).toHaveBeenCalledTimes(3);
  },
);

describe("the blob client", () => {
  const { id, bytes } = testBlob(10);

  test("falls back to the WebSocket for a minute when the relay refuses or is down", async () => {
    const { ask, clock, fetched, close } = await way({ mode: "read" });
    expect(await ask({ type: "blob", bytes })).toBeUndefined();
    expect(await ask({ type: "keep", blobs: [id] })).toBeUndefined();
    expect(fetched).toHaveBeenCalledTimes(1);
    clock.advance(minute);
    // A file may still be uploading, so a missing chunk is no reason to fall back.
    expect(await ask({ type: "get", blob: id })).toBeUndefined();
    expect(await ask({ type: "keep", blobs: [id] })).toEqual({ type: "lacking", blobs: [id] });
    await close();
    expect(await ask({ type: "keep", blobs: [id] })).toBeUndefined();
    expect(fetched).toHaveBeenCalledTimes(4);
  });

  test("falls back to the WebSocket when a response is not from a relay or never ends", async () => {
    const endless = () =>
      new ReadableStream<Uint8Array>({ pull: (to) => to.enqueue(new Uint8Array(65_536)) });
    for (const answer of [
      () => new Response("<h1>Welcome</h1>"),
      () => new Response(null, { status: 401, headers: { date: "yesterday" } }),
      () => new Response(null, { status: 401 }),
      () => new Response(endless()),
    ]) {
      const { ask, fetched } = await way();
      fetched.mockImplementation(() => Promise.resolve(answer()));
      expect(await ask({ type: "keep", blobs: [id] })).toBeUndefined();
      expect(fetched).toHaveBeenCalledTimes(1);
    }
  });
});

const shownIn = (init: RequestInit) => new Headers(init.headers).get("authorization");
