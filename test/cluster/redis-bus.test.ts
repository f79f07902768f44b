/** Tests the message bus on a real Redis: the bus contract, and behaviour when Redis fails. */
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { type SpaceTag, spaceTag } from "@skein/shared/id/id.ts";
import { busContract } from "../../server/src/bus/bus.contract.ts";
import { RedisBus, type RedisBusOptions } from "../../server/src/bus/redis.ts";
import { type RelayLimits, relayLimits } from "../../server/src/limits/limits.ts";
import { openLog } from "../../server/src/base/log.ts";
import { FaultProxy } from "../support/fault-proxy.ts";
import { freePort } from "../support/free-port.ts";
import { RedisServer } from "../support/redis.ts";
import { RedisCluster } from "../support/redis-cluster.ts";
import { shardOf, spaceOnEachShard } from "./shards.ts";

const space = spaceTag(new Uint8Array(16).fill(0xa0));

let single: RedisServer;
let cluster: RedisCluster;
beforeAll(async () => {
  single = await RedisServer.start();
  cluster = await RedisCluster.start();
}, 60_000);
afterAll(() => Promise.all([single.dispose(), cluster.dispose()]));

interface Topology {
  readonly name: string;
  /** The server that carries `space`. */
  readonly server: () => RedisServer;
  /** Options that reach that server at the given port. */
  readonly through: (port: number) => Pick<RedisBusOptions, "url" | "cluster">;
}

const topologies: readonly Topology[] = [
  {
    name: "Redis",
    server: () => single,
    through: (port) => ({ url: `redis://127.0.0.1:${port}` }),
  },
  {
    name: "Redis Cluster",
    server: () => shardOf(cluster, space),
    through(port) {
      const { url } = shardOf(cluster, space);
      const mapAddress = (address: string) =>
        url.endsWith(address) ? `127.0.0.1:${port}` : address;
      return { url, cluster: { mapAddress } };
    },
  },
];

function connect(
  { server, through }: Topology,
  changes: Partial<RelayLimits> = {},
  port = server().port,
): RedisBus {
  return new RedisBus({
    ...through(port),
    limits: { ...relayLimits, ...changes },
    log: openLog("silent"),
  });
}

/** Relays that each subscribe to a dedicated marker channel on every shard. */
class Relays {
  readonly #open = new Map<RedisBus, { heard: number }>();
  readonly #marks = spaceOnEachShard(cluster);
  readonly #topology: Topology;
  #round = 0;

  constructor(topology: Topology) {
    this.#topology = topology;
  }

  async connect(): Promise<RedisBus> {
    const bus = connect(this.#topology);
    const marksHeard = { heard: 0 };
    for (const marks of this.#marks) {
      bus.subscribe(
        marks,
        ([round]) => void (round === this.#round && marksHeard.heard++),
        () => {},
      );
    }
    this.#open.set(bus, marksHeard);
    const close = bus.close.bind(bus);
    bus.close = () => {
      this.#open.delete(bus);
      return close();
    };
    await until(() => bus.health.state === "up");
    return bus;
  }

  /**
   * Redis delivers in order, so a relay that receives a marker has received all earlier messages.
   */
  async settle(): Promise<void> {
    const buses = [...this.#open.keys()];
    // Wait for all earlier Redis commands to complete.
    for (const unused of spaceOnEachShard(cluster)) {
      await Promise.all(buses.map((bus) => subscribed(bus, unused)));
    }
    this.#round = (this.#round + 1) % 256;
    for (const marksHeard of this.#open.values()) marksHeard.heard = 0;
    for (const bus of buses) {
      for (const marks of this.#marks) bus.publish(marks, Uint8Array.of(this.#round));
    }
    const expected = (buses.length - 1) * this.#marks.length;
    await until(() => [...this.#open.values()].every(({ heard }) => heard === expected));
  }

  async dispose(): Promise<void> {
    await Promise.all([...this.#open.keys()].map((bus) => bus.close()));
  }
}

async function subscribed(bus: RedisBus, unused: SpaceTag): Promise<void> {
  const subscription = bus.subscribe(
    unused,
    () => {},
    () => {},
  );
  await subscription.ready;
  subscription.end();
}

async function until(isSo: () => boolean): Promise<void> {
  while (!isSo()) await new Promise((resolve) => setTimeout(resolve, 1));
}

for (const topology of topologies) {
  busContract(topology.name, async () => {
    const relays = new Relays(topology);
    return {
      connect: () => relays.connect(),
      settle: () => relays.settle(),
      dispose: () => relays.dispose(),
    };
  });
}

describe.each(topologies)("a bus whose $name fails", (topology) => {
  let redis: RedisServer;
  beforeAll(() => void (redis = topology.server()));
  const cleanups: (() => Promise<unknown>)[] = [];
  afterEach(async () => {
    for (const cleanup of cleanups.splice(0).toReversed()) await cleanup();
  });

  /** Short timeouts keep the tests fast. */
  const quick = { busTickMs: 50, busSilentTicksMax: 40, busRetryMs: 20, busRetryMsMax: 200 };

  async function relay(changes: Partial<RelayLimits> = {}, port?: number): Promise<RedisBus> {
    const bus = connect(topology, { ...quick, ...changes }, port);
    cleanups.push(() => bus.close());
    await until(() => bus.health.state === "up");
    return bus;
  }

  async function proxied(changes: Partial<RelayLimits> = {}) {
    const port = await freePort();
    const proxy = await FaultProxy.open(redis.port, port);
    cleanups.push(() => proxy.close());
    return { proxy, bus: await relay(changes, port) };
  }

  async function listen(bus: RedisBus) {
    const heard = { numbers: [] as number[], losses: 0 };
    const subscription = bus.subscribe(
      space,
      ([number = -1]) => void heard.numbers.push(number),
      () => void heard.losses++,
    );
    await subscription.ready;
    return heard;
  }

  const say = (bus: RedisBus, number: number) => bus.publish(space, Uint8Array.of(number));

  test("reports message loss only to the relay that was disconnected", async () => {
    const [{ proxy, bus: hearer }, speaker, other] = [
      await proxied(),
      await relay(),
      await relay(),
    ];
    const [heard, heardByOther] = [await listen(hearer), await listen(other)];
    proxy.reset();
    await until(() => heard.losses > 0);
    say(speaker, 1);
    await until(() => heard.numbers.length + heardByOther.numbers.length === 2);
    expect([heard, heardByOther]).toEqual([
      { numbers: [1], losses: 1 },
      { numbers: [1], losses: 0 },
    ]);
  });

  test("reports message loss to the other relays when a disconnected relay could not publish", async () => {
    const [{ proxy, bus: speaker }, hearer] = [await proxied(), await relay()];
    const heard = await listen(hearer);
    say(speaker, 1);
    await until(() => heard.numbers.length === 1);
    proxy.set({ swallows: "all" });
    say(speaker, 2);
    await until(() => speaker.health.state === "down");
    say(speaker, 3);
    expect(heard.losses).toBe(0);
    proxy.set({});
    await until(() => heard.losses > 0);
    say(speaker, 4);
    await until(() => heard.numbers.length === 2);
    expect(heard).toEqual({ numbers: [1, 4], losses: 1 });
  });

  test("detects a lost message by its counter when no connection was dropped", async () => {
    const many = { busRepeatsMax: 1_000, busSilentTicksMax: 1_000 };
    const [{ proxy, bus: speaker }, hearer] = [await proxied(many), await relay()];
    const heard = await listen(hearer);
    say(speaker, 1);
    await until(() => heard.numbers.length === 1);
    // The message is accepted but never forwarded, as can happen between Redis Cluster nodes.
    proxy.set({ swallows: "up" });
    speaker.publish(space, Buffer.from("lost"));
    await until(() => proxy.hasSwallowed("lost"));
    proxy.set({});
    await until(() => heard.losses > 0);
    expect(speaker.health.state).toBe("up");
    say(speaker, 3);
    await until(() => heard.numbers.length === 2);
    expect(heard).toEqual({ numbers: [1, 3], losses: 1 });
  });

  test("detects the loss of the first message after a long idle period", async () => {
    const forgetful = { busTickMs: 100, busRepeatsMax: 2, busSilentTicksMax: 1_000 };
    const [{ proxy, bus: speaker }, hearer] = [await proxied(forgetful), await relay()];
    const heard = await listen(hearer);
    say(speaker, 1);
    await until(() => heard.numbers.length === 1);
    // Long enough for the publisher to discard its counter.
    await new Promise((resolve) => setTimeout(resolve, 2_500));
    proxy.set({ swallows: "up" });
    speaker.publish(space, Buffer.from("lost"));
    await until(() => proxy.hasSwallowed("lost"));
    proxy.set({});
    await until(() => heard.losses > 0);
    expect(heard).toEqual({ numbers: [1], losses: 1 });
  });

  test("reports message loss to a subscriber whose Redis output buffer overflowed", async () => {
    await redis.ask('CONFIG SET client-output-buffer-limit "pubsub 100000 0 0"');
    const [speaker, hearer] = [await relay(), await relay()];
    const heard = await listen(hearer);
    speaker.publish(space, new Uint8Array(1_000_000));
    await until(() => heard.losses > 0);
    say(speaker, 2);
    await until(() => heard.numbers.length > 0);
    expect(heard).toEqual({ numbers: [2], losses: 1 });
  });

  test("reports a message lost in a connection reset only once, even when Redis replies arrive in bursts", async () => {
    const counting = { busTickMs: 5, busRepeatsMax: 10_000, busSilentTicksMax: 10_000 };
    const [speaker, { proxy, bus: hearer }] = [await relay(counting), await proxied()];
    const heard = await listen(hearer);
    say(speaker, 1);
    await until(() => heard.numbers.length === 1);
    // Redis replies arrive in bursts, as they do at a busy relay.
    let turn = 0;
    const lumping = setInterval(() => proxy.set({ stallsReader: ++turn % 40 > 0 }), 1);
    cleanups.push(async () => clearInterval(lumping));
    proxy.reset();
    say(speaker, 2);
    await until(() => heard.losses > 0);
    say(speaker, 3);
    await until(() => heard.numbers.length === 2);
    expect(heard).toEqual({ numbers: [1, 3], losses: 1 });
  });

  test("keeps running while Redis is down, and receives from all relays after it restarts", async () => {
    const relays = [await relay(), await relay()] as const;
    const [heardByA, heardByB] = [await listen(relays[0]), await listen(relays[1])];
    await redis.kill();
    await until(() => relays.every(({ health }) => health.state === "down"));
    const sinceMs = relays[0].health.sinceMs;
    // A new subscription does not wait for Redis.
    const late = await listen(relays[1]);
    say(relays[0], 1);
    await redis.start();
    await until(() => heardByA.losses > 0 && heardByB.losses > 0 && late.losses > 0);
    expect(relays[0].health.sinceMs).toBeGreaterThan(sinceMs);
    say(relays[0], 2);
    say(relays[1], 3);
    await until(() => heardByA.numbers.length > 0 && heardByB.numbers.length > 0);
    expect([heardByA.numbers, heardByB.numbers, late.numbers]).toEqual([[3], [2], [2]]);
  });

  test("disconnects from a frozen Redis, and reconnects when it resumes", async () => {
    const impatient = { busSilentTicksMax: 3 };
    const [speaker, hearer] = [await relay(impatient), await relay(impatient)];
    const heard = await listen(hearer);
    redis.freeze();
    await until(() =>
      [hearer, speaker].every((bus) => bus.health.state === "down" && !bus.reaches(space)),
    );
    redis.thaw();
    await until(() => heard.losses > 0 && speaker.health.state === "up");
    say(speaker, 1);
    await until(() => heard.numbers.length > 0);
    expect(heard.numbers).toEqual([1]);
  });

  test("drops messages that overflow the queue for a slow Redis, and reports the loss", async () => {
    const patient = { busSilentTicksMax: 1_000, busWaitingBytesMax: 300_000, busPacketBytes: 1 };
    const [speaker, hearer] = [await relay(patient), await relay(patient)];
    const heard = await listen(hearer);
    redis.freeze();
    for (let number = 0; number < 10; number++) {
      speaker.publish(space, new Uint8Array(100_000).fill(number));
    }
    await new Promise((resolve) => setTimeout(resolve, 20));
    redis.thaw();
    await until(() => heard.losses > 0);
    expect(heard.numbers).toEqual([0, 1]);
    say(speaker, 99);
    await until(() => heard.numbers.length === 3);
    expect(heard).toEqual({ numbers: [0, 1, 99], losses: 1 });
  });

  test("connects when Redis starts later than the relay", async () => {
    await redis.kill();
    const buses = [connect(topology, quick), connect(topology, quick)] as const;
    for (const bus of buses) cleanups.push(() => bus.close());
    const heard = await listen(buses[1]);
    expect(buses[0].health.state).toBe("down");
    await redis.start();
    await until(() => heard.losses > 0 && buses[0].health.state === "up");
    say(buses[0], 1);
    await until(() => heard.numbers.length > 0);
    expect(heard.numbers).toEqual([1]);
  });
});
