/**
 * Sharded channels of a Redis Cluster: one connection to each primary, and each channel on the primary
 * that owns its slot. The library's own cluster client resubscribes silently, but a listener must learn
 * of every interruption so that it rereads the store.
 */
import type { Histogram } from "prom-client";
import type { Log } from "../base/log.ts";
import type { ScriptRunner } from "../limits/cluster-rates.ts";
import type { RelayLimits } from "../limits/limits.ts";
import type { BusHealth, Subscription } from "./bus.ts";
import { type Listener, RedisChannels } from "./redis-channels.ts";
import { newPublishTimes } from "./redis-metrics.ts";
import { primaryOf, slotCount, slotOf } from "./redis-slots.ts";

export interface ClusterOptions {
  /** URLs of more nodes to ask for the slot map, in case the first is down. */
  readonly otherUrls?: readonly string[];
  /** Translates a node's `host:port` to the one to connect to. */
  readonly mapAddress?: (address: string) => string;
}

interface ShardsOptions extends ClusterOptions {
  /** Any node. Its scheme and login apply to all nodes. */
  readonly url: string;
  readonly limits: RelayLimits;
  readonly log: Log;
}

interface Route {
  readonly slot: number;
  readonly listener: Listener;
  /** Both are undefined while the slot has no known owner. */
  node: RedisChannels | undefined;
  subscription: Subscription | undefined;
}

export class RedisShards implements ScriptRunner {
  readonly times: Histogram = newPublishTimes();
  readonly #options: ShardsOptions;
  readonly #database: number;
  /** Configured addresses. They stay connected, to find the cluster after all primaries have changed. */
  readonly #seeds: readonly string[];
  /** By `host:port`. */
  readonly #nodes = new Map<string, RedisChannels>();
  readonly #routes = new Map<string, Route>();
  readonly #owners = Array.from<RedisChannels | undefined>({ length: slotCount });
  readonly #polling: NodeJS.Timeout;
  #primaries: readonly string[] = [];
  #isCovered = false;
  #health: BusHealth = { state: "down", sinceMs: Date.now() };
  #refreshing: NodeJS.Timeout | undefined;
  #polls = 0;
  #loggedError: string | undefined;
  #closed: Promise<unknown> | undefined;

  constructor(options: ShardsOptions) {
    this.#options = options;
    this.#database = Number(new URL(options.url).pathname.slice(1));
    this.#seeds = [options.url, ...(options.otherUrls ?? [])].map((url) => {
      const { hostname, port } = new URL(url);
      return `${hostname}:${port || 6379}`;
    });
    for (const address of this.#seeds) this.#connect(address);
    this.#polling = setInterval(() => this.#poll(), options.limits.busTickMs).unref();
  }

  /** Up only while every slot is reachable. */
  get health(): BusHealth {
    return this.#health;
  }

  get isReady(): boolean {
    return this.#primaries.some(this.#isUp);
  }

  reaches(name: string): boolean {
    return this.#ownerOf(name)?.health.state === "up";
  }

  publish(name: string, message: Uint8Array): Promise<boolean> {
    return this.#ownerOf(name)?.publish(name, message) ?? Promise.resolve(false);
  }

  async eval(script: string, options: { keys: string[]; arguments: string[] }): Promise<unknown> {
    // A Redis Cluster has only database 0, so the number becomes part of the key.
    const keys = options.keys.map((key) => `${key}:${this.#database}`);
    const owner = this.#ownerOf(keys[0] ?? "");
    if (owner === undefined) throw new Error("Redis is unreachable");
    return owner.eval(script, { ...options, keys });
  }

  /** One listener for a channel at a time. */
  subscribe(name: string, listener: Listener): Subscription {
    if (this.#routes.has(name)) throw new Error("the channel already has a listener");
    const slot = slotOf(name);
    const node = this.#owners[slot];
    const route: Route = { slot, listener, node, subscription: node?.subscribe(name, listener) };
    this.#routes.set(name, route);
    const end = (): void => {
      if (this.#routes.get(name) !== route) return;
      this.#routes.delete(name);
      route.subscription?.end();
    };
    return { ready: route.subscription?.ready ?? Promise.resolve(), end };
  }

  async close(): Promise<void> {
    clearInterval(this.#polling);
    clearTimeout(this.#refreshing);
    this.#closed ??= Promise.all([...this.#nodes.values()].map((node) => node.close()));
    await this.#closed;
  }

  #ownerOf(name: string): RedisChannels | undefined {
    return this.#owners[this.#routes.get(name)?.slot ?? slotOf(name)];
  }

  readonly #isUp = (address: string): boolean => this.#nodes.get(address)?.health.state === "up";

  #connect(address: string): RedisChannels {
    const known = this.#nodes.get(address);
    if (known !== undefined) return known;
    const { limits, log, mapAddress } = this.#options;
    const url = new URL(this.#options.url);
    url.host = mapAddress?.(address) ?? address;
    url.pathname = "";
    const node: RedisChannels = new RedisChannels({
      url: url.href,
      limits,
      log: log.child({ node: address }),
      shard: {
        times: this.times,
        configuredHosts: this.#seeds.map((seed) => seed.slice(0, seed.lastIndexOf(":"))),
        refresh: () => this.#refresh(address),
        onHealth: () => {
          this.#updateHealth();
          if (this.#primaries.length === 0 && this.#isUp(address)) void this.#refresh(address);
        },
        onMoved: (name) => {
          const route = this.#routes.get(name);
          // The next map subscribes again, even if the slot is back on this node by then.
          if (route?.node === node) this.#move(name, route, undefined);
          this.#refreshing ??= setTimeout(() => {
            this.#refreshing = undefined;
            void this.#refresh(address);
          }, limits.busRetryMs).unref();
        },
      },
    });
    this.#nodes.set(address, node);
    return node;
  }

  /** Asks the primaries in turn, since a failed one cannot announce its successor. */
  #poll(): void {
    const primaries = this.#primaries.filter(this.#isUp);
    const candidates = primaries.length > 0 ? primaries : this.#seeds.filter(this.#isUp);
    const address = candidates[this.#polls++ % candidates.length];
    if (address !== undefined) void this.#refresh(address);
  }

  /** Follows one node's slot map. A stale one causes redirections, which correct it. Never rejects. */
  async #refresh(address: string): Promise<void> {
    try {
      const ranges = await this.#nodes.get(address)?.slots();
      if (ranges === undefined || this.#closed !== undefined) return;
      if (ranges.length === 0) throw new Error("no slots are assigned");
      const host = address.slice(0, address.lastIndexOf(":"));
      this.#apply(ranges.map((range) => ({ ...range, address: primaryOf(range, host) })));
      this.#loggedError = undefined;
    } catch (cause) {
      const error = String(cause);
      if (error === this.#loggedError) return;
      this.#loggedError = error;
      this.#options.log.warn({ node: address, error }, "cannot read the Redis Cluster's slots");
    }
  }

  #apply(ranges: readonly { from: number; to: number; address: string }[]): void {
    this.#owners.fill(undefined);
    for (const { from, to, address } of ranges) {
      this.#owners.fill(this.#connect(address), from, to + 1);
    }
    this.#isCovered = !this.#owners.includes(undefined);
    this.#primaries = [...new Set(ranges.map(({ address }) => address))];
    for (const [name, route] of this.#routes) {
      const owner = this.#owners[route.slot];
      if (owner !== route.node) this.#move(name, route, owner);
    }
    for (const [address, node] of this.#nodes) {
      if (this.#primaries.includes(address) || this.#seeds.includes(address)) continue;
      this.#nodes.delete(address);
      void node.close();
    }
    this.#updateHealth();
  }

  #move(name: string, route: Route, node: RedisChannels | undefined): void {
    route.subscription?.end();
    route.node = node;
    route.subscription = node?.subscribe(name, route.listener, { isAfterGap: true });
  }

  #updateHealth(): void {
    const state = this.#isCovered && this.#primaries.every(this.#isUp) ? "up" : "down";
    if (state !== this.#health.state) this.#health = { state, sinceMs: Date.now() };
  }
}
