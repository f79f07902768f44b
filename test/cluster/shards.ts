/** Maps spaces to the shards of a Redis Cluster. */
import { slotOf } from "@skein/server/bus/redis-slots.ts";
import { type SpaceTag, spaceTag } from "@skein/shared/id/id.ts";
import type { RedisServer } from "../support/redis.ts";
import type { RedisCluster } from "../support/redis-cluster.ts";

let spacesMade = 0;

export const slotOfSpace = (space: SpaceTag): number => slotOf(`skein:0:${space}`);

export const shardOf = (cluster: RedisCluster, space: SpaceTag): RedisServer =>
  cluster.ownerOf(slotOfSpace(space));

/** A new space on the shard, or on any. */
export function spaceOn(cluster: RedisCluster, shard?: RedisServer): SpaceTag {
  for (;;) {
    const space = spaceTag(new Uint8Array(Uint32Array.of(++spacesMade, 1, 1, 1).buffer));
    if (shard === undefined || shardOf(cluster, space) === shard) return space;
  }
}

export const spaceOnEachShard = (cluster: RedisCluster): SpaceTag[] =>
  cluster.shards.map((shard) => spaceOn(cluster, shard));
