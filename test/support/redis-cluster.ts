/** A Redis Cluster on loopback, whose slots a test can move and whose primaries it can replace. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { freePort } from "./free-port.ts";
import { RedisServer } from "./redis.ts";

const slotCount = 16_384;

export class RedisCluster {
  /** The current primaries. */
  readonly shards: RedisServer[] = [];
  readonly #nodes = new Map<RedisServer, { id: string; busPort: number }>();
  #owners = Array.from<RedisServer | undefined>({ length: slotCount });
  readonly #folder = mkdtempSync(join(tmpdir(), "skein-redis-"));

  static async start(shardCount = 3): Promise<RedisCluster> {
    const cluster = new RedisCluster();
    try {
      for (let index = 0; index < shardCount; index++) {
        const shard = await cluster.#startNode();
        const from = Math.floor((index * slotCount) / shardCount);
        const end = Math.floor(((index + 1) * slotCount) / shardCount);
        await run(shard, `CLUSTER SET-CONFIG-EPOCH ${index + 1}`);
        await run(shard, `CLUSTER ADDSLOTSRANGE ${from} ${end - 1}`);
        await cluster.#introduce(shard);
        cluster.#owners.fill(shard, from, end);
        cluster.shards.push(shard);
      }
      for (const shard of cluster.shards) {
        await untilAnswer(shard, "CLUSTER INFO", /state:ok\s+cluster_slots_assigned:16384/);
      }
      return cluster;
    } catch (error) {
      await cluster.dispose();
      throw error;
    }
  }

  /** For SKEIN_REDIS_URL. */
  get url(): string {
    return this.shards.map(({ url }) => url).join(",");
  }

  ownerOf(slot: number): RedisServer {
    const owner = this.#owners[slot];
    if (owner === undefined) throw new Error(`slot ${slot} has no owner`);
    return owner;
  }

  /** Moves a slot and its keys to the next shard, or to `target`, as resharding does. */
  async moveSlot(slot: number, target?: RedisServer): Promise<void> {
    const source = this.ownerOf(slot);
    target ??= this.shards[(this.shards.indexOf(source) + 1) % this.shards.length] ?? source;
    await this.#untilEpochsAreKnown(target);
    await run(target, `CLUSTER SETSLOT ${slot} IMPORTING ${this.#idOf(source)}`);
    await run(source, `CLUSTER SETSLOT ${slot} MIGRATING ${this.#idOf(target)}`);
    const nextKey = `EVAL "return redis.call('CLUSTER', 'GETKEYSINSLOT', ${slot}, 1)[1]" 0`;
    for (let key = await run(source, nextKey); key !== "$-1"; key = await run(source, nextKey)) {
      await run(source, `MIGRATE 127.0.0.1 ${target.port} "${key}" 0 1000 REPLACE`);
    }
    for (const shard of new Set([target, source, ...this.shards])) {
      await run(shard, `CLUSTER SETSLOT ${slot} NODE ${this.#idOf(target)}`);
    }
    this.#owners[slot] = target;
  }

  /** Gives a primary a replica, kills the primary for good, and promotes the replica. */
  async failOver(primary: RedisServer): Promise<void> {
    const replica = await this.#startNode();
    await this.#introduce(replica);
    await untilAnswer(replica, "CLUSTER INFO", /cluster_slots_assigned:16384/);
    await this.#untilEpochsAreKnown(replica);
    await run(replica, `CLUSTER REPLICATE ${this.#idOf(primary)}`);
    await primary.kill();
    await run(replica, "CLUSTER FAILOVER TAKEOVER");
    this.shards[this.shards.indexOf(primary)] = replica;
    this.#owners = this.#owners.map((owner) => (owner === primary ? replica : owner));
    const promoted = new RegExp(`^${this.#idOf(replica)} .*connected \\d`, "m");
    for (const shard of this.shards) await untilAnswer(shard, "CLUSTER NODES", promoted);
  }

  async dispose(): Promise<void> {
    await Promise.all([...this.#nodes.keys()].map((node) => node.dispose()));
    rmSync(this.#folder, { recursive: true, force: true });
  }

  async #startNode(): Promise<RedisServer> {
    const busPort = await freePort();
    const node = await RedisServer.start({
      dir: mkdtempSync(join(this.#folder, "node-")),
      "cluster-enabled": "yes",
      "cluster-port": String(busPort),
      "cluster-require-full-coverage": "no",
    });
    this.#nodes.set(node, { id: await run(node, "CLUSTER MYID"), busPort });
    return node;
  }

  async #introduce(node: RedisServer): Promise<void> {
    for (const shard of this.shards) {
      await run(node, `CLUSTER MEET 127.0.0.1 ${shard.port} ${this.#nodes.get(shard)?.busPort}`);
    }
    for (const shard of this.shards) {
      await untilAnswer(shard, "CLUSTER NODES", new RegExp(`^${this.#idOf(node)}`, "m"));
    }
  }

  /** A node that claims slots takes the highest epoch it knows of. With a stale one, its claim loses. */
  async #untilEpochsAreKnown(node: RedisServer): Promise<void> {
    for (const shard of this.shards) {
      const epoch = /cluster_my_epoch:(\d+)/.exec(await run(shard, "CLUSTER INFO"))?.[1];
      const known = new RegExp(`^${this.#idOf(shard)} .* ${epoch} connected`, "m");
      await untilAnswer(node, "CLUSTER NODES", known);
    }
  }

  #idOf(node: RedisServer): string | undefined {
    return this.#nodes.get(node)?.id;
  }
}

async function run(node: RedisServer, command: string): Promise<string> {
  const answer = await node.ask(command, 20_000);
  if (answer.startsWith("-")) throw new Error(`${command}: ${answer}`);
  return answer;
}

async function untilAnswer(node: RedisServer, command: string, expected: RegExp): Promise<void> {
  const deadlineMs = performance.now() + 30_000;
  for (;;) {
    const answer = await run(node, command);
    if (expected.test(answer)) return;
    if (performance.now() > deadlineMs) throw new Error(`${command} lacks ${expected}:\n${answer}`);
    await delay(20);
  }
}
