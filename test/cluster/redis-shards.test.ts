/** What only a Redis Cluster does: lose one shard, move slots and replace a primary. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { openLog } from "@skein/server/base/log.ts";
import { nextPollMs } from "@skein/server/bus/store-poller.ts";
import { RedisBus, type RedisBusOptions } from "@skein/server/bus/redis.ts";
import { primaryOf, slotOf } from "@skein/server/bus/redis-slots.ts";
import { clusterRates } from "@skein/server/limits/cluster-rates.ts";
import { relayLimits } from "@skein/server/limits/limits.ts";
import { MemoryRelayStore } from "@skein/server/store/memory.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { FaultProxy } from "../support/fault-proxy.ts";
import { freePort } from "../support/free-port.ts";
import { RedisServer } from "../support/redis.ts";
import { RedisCluster } from "../support/redis-cluster.ts";
import { MovableClock, startRelay } from "../support/relay.ts";
import { RelayClient, TestSpace } from "../support/relay-client.ts";
import { shardOf, slotOfSpace, spaceOn, spaceOnEachShard } from "./shards.ts";

const patience = { timeout: 20_000, interval: 10 };
const limits = {
  ...relayLimits,
  busTickMs: 50,
  busSilentTicksMax: 1_000,
  busRetryMs: 20,
  busRetryMsMax: 200,
  busPatienceMs: 10_000,
};
/** Without polls, a relay learns of a move only from what Redis tells it. */
const rarely = { limits: { ...limits, busTickMs: 600_000 } };

let cluster: RedisCluster;
beforeAll(async () => void (cluster = await RedisCluster.start()), 60_000);
afterAll(() => cluster.dispose());

function open(options: Partial<RedisBusOptions> = {}): RedisBus {
  const { url } = cluster.ownerOf(0);
  const bus = new RedisBus({ url, cluster: {}, limits, log: openLog("silent"), ...options });
  onTestFinished(() => bus.close());
  return bus;
}

async function connect(options?: Partial<RedisBusOptions>): Promise<RedisBus> {
  const bus = open(options);
  await expect.poll(() => bus.health.state, patience).toBe("up");
  return bus;
}

async function listen(bus: RedisBus, space: SpaceTag) {
  const heard = { last: 0, losses: 0 };
  const subscription = bus.subscribe(
    space,
    ([number = 0]) => void (heard.last = number),
    () => void heard.losses++,
  );
  await subscription.ready;
  /** Publishes until it arrives, since the speaker may still have an old slot map. */
  const hears = async (speaker: RedisBus): Promise<void> => {
    const number = heard.last + 1;
    await expect
      .poll(() => {
        speaker.publish(space, Uint8Array.of(number));
        return heard.last;
      }, patience)
      .toBe(number);
  };
  return { heard, hears, end: () => subscription.end() };
}

test("computes the same hash slots as Redis", async () => {
  for (const name of ["123456789", "skein:0:é", "a{b}{c}", "a{}{c}", "{{a}}", "a{b"]) {
    expect(`:${slotOf(name)}`).toBe(await cluster.ownerOf(0).ask(`CLUSTER KEYSLOT ${name}`));
  }
});

test("finds a Redis primary's address when it announces a name, an IPv6 address or no host", () => {
  const at = (host: string | null) => primaryOf({ from: 0, to: 0, master: { host, port: 7 } }, "a");
  expect(["b", "::1", "", null].map(at)).toEqual(["b:7", "[::1]:7", "a:7", "a:7"]);
  expect(() => at("?")).toThrow("cluster-announce-hostname");
});

test("the Redis user from the docs can publish and share rate limits, and no message is forwarded between shards", async () => {
  const docs = readFileSync(join(import.meta.dirname, "../../docs/configuration.md"), "utf8");
  const user = /^user (skein .*spublish.*)/m.exec(docs)?.[1];
  for (const shard of cluster.shards) expect(await shard.ask(`ACL SETUSER ${user}`)).toBe("+OK");
  let logged = "";
  const url = cluster.ownerOf(0).url.replace("//", "//skein:password@");
  const log = openLog("warn", (line) => (logged += line));
  const [ana, ben] = [await connect({ url, log }), await connect({ url, log })];
  const stranger = await connect({ url: `${url}/1`, log });
  for (const space of spaceOnEachShard(cluster)) {
    const { hears, end } = await listen(ben, space);
    await hears(ana);
    end();
  }
  for (const key of ["a", "b", "c", "d", "e", "f"]) {
    const take = (bus: RedisBus) => clusterRates(bus.scripts, Date.now)("test", 100).take(key, 80);
    const count = (bus: RedisBus) =>
      bus.scripts.eval("return redis.call('incrby', KEYS[1], 0)", {
        keys: [`skein:test:${key}`],
        arguments: [],
      });
    await take(ana);
    await expect.poll(() => count(ben), patience).toBe(78);
    expect(await count(stranger)).toBe(0);
  }
  for (const shard of cluster.shards) {
    await expect
      .poll(() => shard.ask("INFO commandstats"), patience)
      .toMatch(/client\|info:calls=[1-9]/);
    expect(await shard.ask("CLUSTER INFO")).not.toContain("publish");
  }
  expect(logged).toBe("");
});

test("the bus stays down and logs the cause when Redis has cluster support disabled", async () => {
  const single = await RedisServer.start();
  onTestFinished(() => single.dispose());
  let logged = "";
  const bus = open({ url: single.url, log: openLog("warn", (line) => (logged += line)) });
  await expect.poll(() => logged, patience).toContain("cluster support disabled");
  expect(bus.health.state).toBe("down");
});

test("moving a hash slot interrupts only the space in that slot", async () => {
  const moved = spaceOn(cluster);
  const neighbour = spaceOn(cluster, shardOf(cluster, moved));
  const [speaker, hearer] = [await connect(rarely), await connect(rarely)];
  const [inMoved, inNeighbour] = [await listen(hearer, moved), await listen(hearer, neighbour)];
  // Three moves bring it back to the first shard.
  for (let move = 0; move < 3; move++) {
    const { losses } = inMoved.heard;
    await cluster.moveSlot(slotOfSpace(moved));
    await expect.poll(() => inMoved.heard.losses, patience).toBeGreaterThan(losses);
    await inMoved.hears(speaker);
    await inNeighbour.hears(speaker);
  }
  expect(inNeighbour.heard.losses).toBe(0);
});

test("all spaces recover from resharding on busy connections", async () => {
  const busy = { limits: { ...limits, busTickMs: 10 } };
  const [speaker, hearer] = [await connect(busy), await connect(busy)];
  const spaces = Array.from({ length: 20 }, () => spaceOn(cluster));
  const listeners = await Promise.all(spaces.map((space) => listen(hearer, space)));
  const others = spaceOnEachShard(cluster);
  const churning = setInterval(() => {
    for (const space of others)
      hearer
        .subscribe(
          space,
          () => {},
          () => {},
        )
        .end();
  }, 1);
  onTestFinished(() => clearInterval(churning));
  for (const space of spaces) await cluster.moveSlot(slotOfSpace(space));
  clearInterval(churning);
  for (const { heard, hears } of listeners) {
    await hears(speaker);
    expect(heard.losses).toBeGreaterThan(0);
  }
});

test("messages arrive after a hash slot moves, without waiting for the next poll of the cluster's layout", async () => {
  const [speaker, hearer, space] = [await connect(rarely), await connect(rarely), spaceOn(cluster)];
  await cluster.moveSlot(slotOfSpace(space));
  const { heard, hears } = await listen(hearer, space);
  await hears(speaker);
  expect(heard.losses).toBeGreaterThan(0);
});

test("a subscription is restored after its hash slot moves to other shards and back unnoticed", async () => {
  const space = spaceOn(cluster);
  const ports = new Map<string, number>();
  const proxies: FaultProxy[] = [];
  for (const shard of cluster.shards) {
    const port = await freePort();
    const proxy = await FaultProxy.open(shard.port, port);
    onTestFinished(() => proxy.close());
    proxies.push(proxy);
    ports.set(`127.0.0.1:${shard.port}`, port);
  }
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
  onTestFinished(() => void vi.useRealTimers());
  const mapAddress = (address: string) => `127.0.0.1:${ports.get(address)}`;
  const hearer = await connect({ ...rarely, cluster: { mapAddress } });
  const speaker = await connect(rarely);
  const { heard, hears } = await listen(hearer, space);

  for (const proxy of proxies) proxy.set({ swallows: "down" });
  for (let move = 0; move < 3; move++) await cluster.moveSlot(slotOfSpace(space));
  for (const proxy of proxies) proxy.set({});
  expect(heard.losses).toBe(0);
  vi.advanceTimersByTime(rarely.limits.busTickMs);
  await expect.poll(() => heard.losses, patience).toBe(1);
  await hears(speaker);
});

test("while a shard is down the others work, also for a relay that starts then", async () => {
  const [down, up] = [cluster.ownerOf(0), cluster.ownerOf(16_383)];
  const [lost, kept] = [spaceOn(cluster, down), spaceOn(cluster, up)];
  const hearer = await connect();
  const [inLost, inKept] = [await listen(hearer, lost), await listen(hearer, kept)];
  await down.kill();
  await expect.poll(() => hearer.health.state, patience).toBe("down");
  expect([lost, kept].map((space) => nextPollMs(limits, hearer, false, space))).toEqual([
    limits.lookAloneMs,
    limits.lookEveryMs,
  ]);
  const speaker = open({ url: down.url, cluster: { otherUrls: [up.url] } });
  await expect.poll(() => speaker.reaches(kept), patience).toBe(true);
  await inKept.hears(speaker);
  await down.start();
  await inLost.hears(speaker);
  expect(inLost.heard.losses).toBeGreaterThan(0);
  expect(inKept.heard.losses).toBe(0);
});

test("every entry reaches another relay in order while slots move and shards fail", async () => {
  const [store, space, clock] = [
    new MemoryRelayStore(),
    await TestSpace.found(),
    new MovableClock(),
  ];
  const member = async () => {
    const bus = await connect({ url: shardOf(cluster, space.tag).url });
    const relay = await startRelay({ bus, store, env: clock.env, limits: { lookRoundMs: 20 } });
    onTestFinished(() => relay.close());
    const client = await RelayClient.connect(relay.port);
    onTestFinished(() => client.close());
    await client.greet();
    const replica = await space.newReplica();
    await client.enter(space, [replica]);
    return { bus, client, replica };
  };
  const [ana, ben] = [await member(), await member()];
  let [written, received] = [0, 0];
  const write = async (): Promise<void> => {
    written += 2;
    expect(await ana.client.store(space, ana.replica, await ana.replica.write(2))).toBe(written);
  };
  const writeDuring = async (fault: Promise<void>): Promise<void> => {
    const ended = fault.then(() => true);
    for (let batches = 0; batches < 10; batches++) {
      await write();
      await Promise.race([ended, delay(2 ** batches)]);
    }
    await ended;
    await write();
  };
  const receiveAll = async (): Promise<void> => {
    while (received < written) {
      const frame = await ben.client.next("entries");
      expect(frame?.first).toBe(received + 1);
      received += frame?.items.length ?? 0;
    }
  };
  const bothAre = (state: string) =>
    expect
      .poll(() => [ana.bus.health.state, ben.bus.health.state], patience)
      .toEqual([state, state]);

  await write();
  await receiveAll();
  for (let move = 0; move < 3; move++) {
    await writeDuring(cluster.moveSlot(slotOfSpace(space.tag)));
    await receiveAll();
  }
  await writeDuring(cluster.failOver(shardOf(cluster, space.tag)));
  await receiveAll();
  await bothAre("up");

  await writeDuring(shardOf(cluster, space.tag).kill());
  await bothAre("down");
  clock.advance(relayLimits.lookAloneMs);
  await receiveAll();
  await writeDuring(shardOf(cluster, space.tag).start());
  await receiveAll();
});
