/**
 * Two relays of one cluster at one address, as behind a load balancer. A cookie selects each
 * device's relay, and there is no failover.
 */
import { once } from "node:events";
import { connect, createServer, type Socket } from "node:net";
import type { BrowserContextOptions } from "@playwright/test";
import { freePort } from "../../support/free-port.ts";
import { PostgresServer } from "../../support/postgres.ts";
import { RedisServer } from "../../support/redis.ts";
import { RelayProcess } from "./relay-process.ts";

export interface TwoRelays extends AsyncDisposable {
  readonly origin: string;
  readonly first: RelayProcess;
  readonly second: RelayProcess;
}

/** Context options for a device that connects to the second relay. */
export const atSecondRelay: BrowserContextOptions = {
  storageState: {
    origins: [],
    cookies: [
      {
        ...{ name: "relay", value: "second", domain: "localhost", path: "/", expires: -1 },
        ...{ httpOnly: true, secure: false, sameSite: "Lax" },
      },
    ],
  },
};

export async function startTwoRelays(environment: NodeJS.ProcessEnv = {}): Promise<TwoRelays> {
  await using started = new AsyncDisposableStack();
  const postgres = started.adopt(await PostgresServer.start(), (server) => server.dispose());
  const redis = started.adopt(await RedisServer.start(), (server) => server.dispose());
  const port = await freePort();
  const origin = `http://localhost:${port}`;
  const settings = {
    ...environment,
    SKEIN_ORIGIN: origin,
    SKEIN_DATABASE_URL: postgres.url,
    SKEIN_REDIS_URL: redis.url,
  };
  const start = async () =>
    started.adopt(await RelayProcess.start(settings), (relay) => relay.remove());
  const [first, second] = [await start(), await start()];

  const door = createServer((device) => {
    device.on("error", () => {});
    device.once("data", (request) => {
      device.pause().unshift(request);
      join(device, connect((request.includes("relay=second") ? second : first).port, "127.0.0.1"));
    });
  });
  await once(door.listen(port, "127.0.0.1"), "listening");
  started.defer(() => void door.close());
  const all = started.move();
  return { origin, first, second, [Symbol.asyncDispose]: () => all.disposeAsync() };
}

function join(device: Socket, relay: Socket): void {
  device.setNoDelay().pipe(relay.setNoDelay()).pipe(device);
  relay.on("error", () => device.destroy());
  device.on("close", () => relay.destroy());
}
