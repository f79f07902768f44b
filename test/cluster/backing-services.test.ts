/** Where the relay has to match what PostgreSQL, Redis and HAProxy expect. */
import { once } from "node:events";
import { chownSync } from "node:fs";
import { setTimeout as delay } from "node:timers/promises";
import { createServer } from "node:tls";
import { expect, onTestFinished, test } from "vitest";
import { openLog } from "@skein/server/base/log.ts";
import { RedisBus } from "@skein/server/bus/redis.ts";
import { relayLimits } from "@skein/server/limits/limits.ts";
import { admin, tempFolder } from "../support/admin.ts";
import { openRelayStore } from "../support/filled-store.ts";
import { freePort } from "../support/free-port.ts";
import { Haproxy } from "../support/haproxy.ts";
import { PostgresServer, serverUser } from "../support/postgres.ts";
import { certificateFiles } from "../support/proxies.ts";
import { RelayClient } from "../support/relay-client.ts";
import { startRelay, startRelayProcess } from "../support/relay.ts";

test("a PostgreSQL stall of 2.5 seconds disconnects no client behind HAProxy", async () => {
  const postgres = await PostgresServer.start();
  onTestFinished(() => postgres.dispose());
  const port = await freePort();
  const store = await openRelayStore({ SKEIN_DATABASE_URL: postgres.url });
  const relay = await startRelay({ store, config: { origins: [`http://127.0.0.1:${port}`] } });
  onTestFinished(() => relay.close());
  const haproxy = await Haproxy.start({ port, relays: [relay.port, relay.port, relay.port] });
  onTestFinished(() => haproxy.stop());
  const states = async () => (await haproxy.relays()).map(({ status }) => status);
  await expect.poll(states, { timeout: 20_000 }).toEqual(["UP", "UP", "UP"]);
  const clients = await Promise.all(Array.from({ length: 6 }, () => RelayClient.connect(port)));
  for (const client of clients) await client.greet();
  postgres.freeze();
  await delay(2_500);
  postgres.thaw();
  expect(clients.filter(({ socket }) => socket.readyState === socket.OPEN).length).toBe(6);
});

test("rediss:// sends the host name as SNI", async () => {
  const name = Promise.withResolvers<string>();
  const server = createServer({
    SNICallback(sent, done) {
      name.resolve(sent);
      done(new Error("seen"));
    },
  });
  server.on("tlsClientError", () => name.resolve("none"));
  const port = await freePort();
  await once(server.listen(port, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  const bus = new RedisBus({
    url: `rediss://localhost:${port}`,
    limits: relayLimits,
    log: openLog("silent"),
  });
  onTestFinished(() => bus.close());
  expect(await name.promise).toBe("localhost");
});

test("PostgreSQL URLs control TLS verification, accept system root certificates, and report a missing file", async () => {
  const { certificate, key } = certificateFiles();
  const { ids } = serverUser();
  if (ids) chownSync(key, ids.uid, ids.gid);
  const postgres = await PostgresServer.start({
    settings: { ssl: "on", ssl_cert_file: certificate, ssl_key_file: key },
  });
  onTestFinished(() => postgres.dispose());
  const at = (query: string) => ({
    SKEIN_DATA: tempFolder(),
    SKEIN_DATABASE_URL: `${postgres.url}?${query}`,
  });
  for (const [query, message] of [
    ["sslmode=require", /self.signed/],
    ["sslmode=verify-full", /self.signed/],
    ["sslrootcert=system", /self.signed/],
    ["sslrootcert=system&sslmode=no-verify", /needs sslmode=verify-full/],
    [`sslrootcert=${certificate}.gone`, /sslrootcert=.*does not exist/],
    [`sslkey=${key}.gone`, /sslkey=.*does not exist/],
  ] as const) {
    await expect(openRelayStore(at(query))).rejects.toThrow(message);
  }
  const trusting = { ...at("sslmode=verify-full&sslrootcert=system"), SSL_CERT_FILE: certificate };
  const { relay } = await startRelayProcess(trusting);
  expect(await relay.kill("SIGTERM")).toBe(0);
  // The documented backup takes every URL that the relay takes.
  for (const query of ["sslmode=no-verify", `sslmode=verify-full&sslrootcert=${certificate}`]) {
    expect(await admin(at(query), "backup", tempFolder())).toMatchObject({ lostBlobs: 0 });
  }
});
