/**
 * A relay that requires a token for new spaces: registration, error messages, and that existing
 * members are unaffected.
 */
import { afterEach, expect, test } from "vitest";
import { MemoryRelayStore } from "@skein/server/store/memory.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import { type RelayStage, startRelay } from "../../support/relay.ts";
import { RelayClient, testRandom, TestSpace } from "../../support/relay-client.ts";

const token = "three-cups-of-tea";

const cleanups: (() => Promise<void>)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).toReversed()) await cleanup();
});

async function relay(stage: RelayStage = {}) {
  const running = await startRelay({ config: { spaceToken: token }, ...stage });
  cleanups.push(() => running.close());
  const greeted = async (): Promise<RelayClient> => {
    const client = await RelayClient.connect(running.port);
    cleanups.push(() => client.close());
    await client.greet();
    return client;
  };
  const bring = (
    body: Uint8Array | undefined,
    { shown = token, headers = {}, method = "POST" } = {},
  ): Promise<Response> =>
    fetch(`http://127.0.0.1:${running.port}/spaces`, {
      method,
      headers: { authorization: `Bearer ${shown}`, ...headers },
      ...(body !== undefined && { body: body.slice() }),
    });
  return { running, greeted, bring };
}

const founding = ({ founded }: TestSpace): Uint8Array => founded.certificate;

test("refuses a new space with 4404 until its certificate is registered with the token", async () => {
  const { greeted, bring } = await relay();
  const space = await TestSpace.found();
  const client = await greeted();
  expect(await client.enter(space)).toMatchObject({
    type: "leave",
    code: codes.unknownSpace,
    retryAfterMs: 0,
    detail: "new spaces need the token of this relay's operator",
  });
  expect((await bring(founding(space))).status).toBe(204);
  expect((await bring(founding(space))).status).toBe(204);
  expect(await client.enter(space)).toMatchObject({ type: "welcome" });
  // Members need no token.
  expect(await (await greeted()).enter(space)).toMatchObject({ type: "welcome" });
});

test("does not reveal whether a space exists to a client without its keys", async () => {
  const { greeted, bring } = await relay();
  const [known, unknown] = [await TestSpace.found(), await TestSpace.found()];
  await bring(founding(known));
  for (const space of [known, unknown]) {
    const client = await greeted();
    client.send({ ...(await client.hello(space)), proof: testRandom.bytes(64) });
    expect(await client.next("leave")).toMatchObject({ code: codes.unproven });
  }
});

test("rejects a wrong or missing token with 401, and changes nothing", async () => {
  const { greeted, bring } = await relay();
  const space = await TestSpace.found();
  for (const shown of ["", `${token}x`, token.slice(1), token.toUpperCase()]) {
    const answer = await bring(founding(space), { shown });
    expect([answer.status, answer.headers.get("www-authenticate")]).toEqual([401, "Bearer"]);
  }
  expect(await (await greeted()).enter(space)).toMatchObject({ code: codes.unknownSpace });
});

test("rejects anything but a space's first certificate with 400 or 413", async () => {
  const { bring } = await relay();
  const certificate = founding(await TestSpace.found());
  expect((await bring(certificate.with(213, (certificate[213] ?? 0) ^ 1))).status).toBe(400);
  expect((await bring(testRandom.bytes(214))).status).toBe(400);
  expect((await bring(certificate.subarray(1))).status).toBe(413);
  expect((await bring(new Uint8Array(1_000_000))).status).toBe(413);
  expect((await bring(undefined)).status).toBe(413);
});

test("limits attempts per address, and returns a retry delay", async () => {
  const { bring } = await relay({ limits: { newSpacesPerMinute: 3 } });
  const space = await TestSpace.found();
  for (let count = 0; count < 3; count++) {
    expect((await bring(founding(space), { shown: "guessed" })).status).toBe(401);
  }
  const refused = await bring(founding(space));
  expect(refused.status).toBe(429);
  expect(Number(refused.headers.get("retry-after"))).toBeGreaterThan(0);
});

test("accepts new spaces only from pages of the relay's own origins", async () => {
  const { running, bring } = await relay();
  const certificate = founding(await TestSpace.found());
  const origin = `http://localhost:${running.port}`;
  const own = await bring(certificate, { headers: { origin } });
  expect([own.status, own.headers.get("access-control-allow-origin")]).toEqual([204, origin]);
  const asked = await bring(undefined, { method: "OPTIONS", headers: { origin } });
  expect(asked.headers.get("access-control-allow-headers")).toMatch(/Authorization/);
  const foreign = await bring(certificate, { headers: { origin: "https://evil.example" } });
  expect([foreign.status, foreign.headers.get("access-control-allow-origin")]).toEqual([403, null]);
});

test("an open relay reports that no token is needed", async () => {
  const { bring, greeted } = await relay({ config: {} });
  const space = await TestSpace.found();
  expect((await bring(founding(space))).status).toBe(404);
  expect(await (await greeted()).enter(space)).toMatchObject({ type: "welcome" });
});

test("returns 503 and a retry delay when the store does not respond", async () => {
  const store = new MemoryRelayStore();
  const { bring } = await relay({ store });
  await store.close();
  const answer = await bring(founding(await TestSpace.found()));
  expect([answer.status, answer.headers.get("retry-after")]).toEqual([503, "5"]);
});

test("refuses each of a device's many unregistered spaces without disconnecting it", async () => {
  const { greeted, bring } = await relay();
  const client = await greeted();
  // Together, these hellos far exceed the byte limit for unauthenticated clients.
  for (let count = 0; count < 20; count++) {
    const answer = await client.enter(await TestSpace.found());
    expect(answer).toMatchObject({ type: "leave", code: codes.unknownSpace });
  }
  const space = await TestSpace.found();
  await bring(founding(space));
  expect(await client.enter(space)).toMatchObject({ type: "welcome" });
});

test("refuses each space without disconnecting the device while the store is unavailable", async () => {
  const store = new MemoryRelayStore();
  const { greeted } = await relay({ store });
  const client = await greeted();
  await store.close();
  for (let count = 0; count < 20; count++) {
    const answer = await client.enter(await TestSpace.found());
    expect(answer).toMatchObject({ type: "leave", code: codes.unavailable });
  }
});
