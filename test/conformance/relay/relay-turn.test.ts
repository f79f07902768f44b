/** The relay's `/turn` route. No test here contacts a TURN server; `test/cluster/turn.test.ts` does. */
import { createHmac } from "node:crypto";
import { expect, it, onTestFinished, vi } from "vitest";
import { MemoryRelayStore } from "@skein/server/store/memory.ts";
import { StoreUnavailable } from "@skein/server/base/store-errors.ts";
import type { TurnOffer } from "@skein/shared/protocol/turn.ts";
import { BlobClient, type AccessTokenOptions } from "../../support/blob-client.ts";
import { RelayClient, TestSpace } from "../../support/relay-client.ts";
import { type RelayStage, startRelay } from "../../support/relay.ts";

const turn = { urls: ["turn:turn.example"], secret: "0123456789abcdef", lifetimeMs: 600_000 };
const app = "https://app.example";

async function setUp(stage: RelayStage = {}) {
  const relay = await startRelay({
    ...stage,
    config: { turn, appOrigins: [app], ...stage.config },
  });
  onTestFinished(() => relay.close());
  const space = await TestSpace.found();
  const client = await RelayClient.connect(relay.port);
  await client.greet();
  await client.enter(space);
  await client.close();
  const url = `http://127.0.0.1:${relay.port}/turn/${space.tag}`;
  const ask = async (options: AccessTokenOptions = {}, headers = {}): Promise<Response> => {
    const { accessToken } = await BlobClient.open(relay.port, space, { mode: "read", ...options });
    return fetch(url, { headers: { authorization: accessToken, ...headers } });
  };
  return { url, ask };
}

it("gives a member with a read pass a new timed credential each time", async () => {
  const { ask } = await setUp();
  const beforeMs = Date.now();
  const response = await ask();
  expect(response.headers.get("cache-control")).toBe("no-store");
  const offer = (await response.json()) as TurnOffer;
  expect(offer).toEqual({
    urls: turn.urls,
    username: expect.stringMatching(/^\d+:[0-9a-f]{24}$/) as unknown,
    credential: createHmac("sha1", turn.secret).update(offer.username).digest("base64"),
    lifetimeMs: 600_000,
  });
  const [expirySeconds, random] = offer.username.split(":");
  const issuedMs = 1_000 * Number(expirySeconds) - offer.lifetimeMs;
  expect(issuedMs).toBeGreaterThanOrEqual(beforeMs);
  expect(issuedMs).toBeLessThan(Date.now() + 1_000);
  expect(((await (await ask()).json()) as TurnOffer).username).not.toContain(random);
});

it("refuses a missing, expired or foreign pass with 401", async () => {
  const { url, ask } = await setUp();
  const other = await TestSpace.found();
  for (const response of [
    await fetch(url),
    await ask({ untilMs: Date.now() - 1 }),
    await ask({ key: other.read.secret }),
    await ask({ space: other.tag }),
    await ask({ origin: "https://other.example" }),
  ]) {
    expect([response.status, response.headers.get("www-authenticate")]).toEqual([401, "Skein"]);
  }
});

it("answers 404 without TURN, in a response that a listed app can read", async () => {
  const { ask } = await setUp({ config: { turn: undefined } });
  const { status, headers } = await ask({}, { origin: app });
  expect([status, headers.get("access-control-allow-origin")]).toEqual([404, app]);
});

it("serves listed apps, and refuses other origins, methods and paths", async () => {
  const { url, ask } = await setUp();
  const preflight = await fetch(url, { method: "OPTIONS", headers: { origin: app } });
  expect(preflight.status).toBe(204);
  expect(preflight.headers.get("access-control-allow-headers")).toContain("Authorization");
  const { status, headers } = await ask({}, { origin: app });
  expect([status, headers.get("access-control-allow-origin")]).toEqual([200, app]);
  expect((await ask({}, { origin: "https://other.example" })).status).toBe(403);
  expect((await fetch(url, { method: "DELETE" })).status).toBe(405);
  expect((await fetch(`${url}0`)).status).toBe(404);
});

it("limits requests per address, with or without an access token", async () => {
  const { url, ask } = await setUp({ limits: { turnRequestsPerMinute: 2 } });
  expect([(await fetch(url)).status, (await ask()).status]).toEqual([401, 200]);
  const { status, headers } = await ask();
  expect(status).toBe(429);
  expect(Number(headers.get("retry-after"))).toBeGreaterThan(0);
});

it("answers 503 with a retry delay while the store is unavailable", async () => {
  const store = new MemoryRelayStore();
  const { ask } = await setUp({ store });
  vi.spyOn(store, "certificate").mockRejectedValue(new StoreUnavailable("down"));
  const { status, headers } = await ask();
  expect([status, headers.get("retry-after")]).toEqual([503, "1"]);
});
