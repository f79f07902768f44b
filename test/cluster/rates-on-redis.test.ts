/** Relays share per-address rate limits through a real Redis, and count locally if it hangs. */
import { BlockList } from "node:net";
import { afterAll, afterEach, beforeAll, expect, test } from "vitest";
import { RedisBus } from "../../server/src/bus/redis.ts";
import { clusterRates } from "../../server/src/limits/cluster-rates.ts";
import { relayLimits } from "../../server/src/limits/limits.ts";
import { openLog } from "../../server/src/base/log.ts";
import { RedisServer } from "../support/redis.ts";
import { startRelay } from "../support/relay.ts";
import { RelayClient, UpgradeRefused } from "../support/relay-client.ts";

const upgradesPerMinute = 6;

let redis: RedisServer;
beforeAll(async () => (redis = await RedisServer.start()));
afterAll(() => redis.dispose());

const cleanups: (() => Promise<unknown>)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).toReversed()) await cleanup();
});

/** Starts a relay that trusts a proxy's client address header, and returns its port. */
async function relayOfCluster(): Promise<number> {
  const bus = new RedisBus({ url: redis.url, limits: relayLimits, log: openLog("silent") });
  await expect.poll(() => bus.health.state).toBe("up");
  const proxies = new BlockList();
  proxies.addAddress("127.0.0.1");
  const relay = await startRelay({
    bus,
    newRate: clusterRates(bus.scripts, () => Date.now()),
    config: { proxies },
    limits: { upgradesPerMinute },
  });
  cleanups.push(() => relay.close());
  return relay.port;
}

/** Connects to the relays in rotation until all refuse. Returns the accepted count. */
async function knock(ports: readonly number[], address: string): Promise<number> {
  let count = 0;
  for (;;) {
    let refusals = 0;
    for (const port of ports) {
      const headers = { "x-forwarded-for": address };
      const answer = await RelayClient.connect(port, { headers }).catch((error: unknown) => error);
      if (answer instanceof RelayClient) {
        count++;
        await answer.close();
        continue;
      }
      if (!(answer instanceof UpgradeRefused)) throw answer;
      expect(answer.status).toBe(429);
      expect(Number(answer.headers["retry-after"])).toBeGreaterThan(0);
      expect(Number(answer.headers["retry-after"])).toBeLessThanOrEqual(60);
      refusals++;
    }
    if (refusals === ports.length) return count;
  }
}

test("relays share a connection rate limit through Redis, and use local limits while it is frozen", async () => {
  const ports = [await relayOfCluster(), await relayOfCluster()];
  const together = await knock(ports, "192.0.2.1");
  expect(together).toBeGreaterThanOrEqual(upgradesPerMinute);
  // Each relay may allow one extra connection locally.
  expect(together).toBeLessThanOrEqual(upgradesPerMinute + ports.length);

  redis.freeze();
  const alone = await knock(ports, "192.0.2.2");
  redis.thaw();
  expect(alone).toBeGreaterThanOrEqual(ports.length * upgradesPerMinute);
  expect(alone).toBeLessThanOrEqual(ports.length * (upgradesPerMinute + 1));
});
