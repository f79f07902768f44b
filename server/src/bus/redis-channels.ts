/**
 * Named channels of a Redis, over one connection that is kept up. A connection is used once: when it
 * breaks, or Redis is silent for too long, everything that hung on it is over and a new one begins, so
 * that nothing waits in a queue for a Redis that is gone. Who listens to a channel is told when
 * something may have been missed.
 *
 *            greeted, subscribed to all channels
 *   down ──────────────────────────────────────────▶ up
 *     ▲ ▲──── refused, or not in time ───┐           │
 *     └── after a wait ◀─────────────────┴───────────┘ broken, silent, or a command refused
 */
import { setTimeout as delay } from "node:timers/promises";
import type { Histogram } from "prom-client";
import { ErrorReply, RedisClient } from "redis";
import type { ScriptRunner } from "../limits/fleet-rates.ts";
import type { RelayLimits } from "../limits/limits.ts";
import type { Log } from "../base/log.ts";
import type { BusHealth, Subscription } from "./bus.ts";
import { newPublishTimes } from "./redis-metrics.ts";
import type { SlotRange } from "./redis-slots.ts";
import { tlsOptions } from "./redis-tls.ts";

export interface ChannelsOptions {
  /** redis:// or rediss://, with name and password if it wants them. */
  readonly url: string;
  readonly limits: RelayLimits;
  readonly log: Log;
  /** Set for a node of a Redis Cluster, whose channels are sharded. */
  readonly shard?: ShardHost;
}

interface ShardHost {
  readonly times: Histogram;
  /** The hosts in the configured URLs. */
  readonly configuredHosts: readonly string[];
  onHealth(): void;
  /** This node does not serve the channel's slot. */
  onMoved(name: string): void;
  /** Reads this node's slot map and ends the subscriptions that belong elsewhere. */
  refresh(): Promise<void>;
}

export interface Listener {
  receive(message: Uint8Array): void;
  /** From now on the channel is heard; since it was subscribed to, or heard last, anything may have been missed. */
  missed(): void;
}

type Client = ReturnType<typeof newClient>;

/** Channels in one command, when all are subscribed to again. */
const subscribedAtOnceMax = 1_000;

export class RedisChannels implements ScriptRunner {
  readonly #options: ChannelsOptions;
  readonly times: Histogram;
  readonly #channels = new Map<string, Channel>();
  readonly #closing = new AbortController();
  readonly #kept: Promise<void>;
  #health: BusHealth = { state: "down", sinceMs: Date.now() };
  /** There is one as soon as it may be spoken to. */
  #client: Client | undefined;
  #end: (reason: unknown) => void = () => {};
  /** Handed to the connection, and not answered yet. */
  #waitingBytes = 0;
  #silentTicks = 0;
  #endedSubscriptions = 0;
  /** The connection on which Redis has refused `CLIENT INFO`, as some hosted services do. */
  #unaudited: Client | undefined;

  constructor(options: ChannelsOptions) {
    this.#options = options;
    this.times = options.shard?.times ?? newPublishTimes();
    this.#kept = this.#keepUp();
  }

  get health(): BusHealth {
    return this.#health;
  }

  /** Whether Redis has it for sure. Never rejects; refused at once when too much waits already. */
  async publish(name: string, message: Uint8Array): Promise<boolean> {
    const { length } = message;
    const client = this.#client;
    if (client === undefined) return false;
    if (this.#waitingBytes + length > this.#options.limits.busWaitingBytesMax) return false;
    this.#waitingBytes += length;
    const beganMs = performance.now();
    try {
      const bytes = Buffer.from(message.buffer, message.byteOffset, length);
      await (this.#options.shard ? client.sPublish(name, bytes) : client.publish(name, bytes));
      this.#silentTicks = 0;
      this.times.observe((performance.now() - beganMs) / 1_000);
      return true;
    } catch (error) {
      this.#refused(client, name, error);
      return false;
    } finally {
      if (client === this.#client) this.#waitingBytes -= length;
    }
  }

  get isReady(): boolean {
    return this.#client?.isReady ?? false;
  }

  /** For others who keep something in Redis for a moment: over the same connection, as it comes and goes. */
  async eval(script: string, options: { keys: string[]; arguments: string[] }): Promise<unknown> {
    if (this.#client === undefined) throw new Error("Redis is unreachable");
    return this.#client.eval(script, options);
  }

  /** The cluster's slot map as this node knows it; undefined without a connection. */
  async slots(): Promise<readonly SlotRange[] | undefined> {
    return this.#client?.clusterSlots();
  }

  /** One listener for a channel at a time. With `isAfterGap`, `missed` is called once it is subscribed. */
  subscribe(name: string, listener: Listener, { isAfterGap = false } = {}): Subscription {
    if (this.#channels.has(name)) throw new Error("a channel has one listener");
    const channel = new Channel(listener);
    if (this.#closing.signal.aborted) return { ready: Promise.resolve(), end: () => {} };
    this.#channels.set(name, channel);
    if (isAfterGap) channel.deafen();
    if (this.#client === undefined) channel.waitNoLonger();
    else {
      setTimeout(() => channel.waitNoLonger(), this.#options.limits.busPatienceMs).unref();
      void this.#ask(this.#client, [name]);
    }
    const end = (): void => {
      if (this.#channels.get(name) !== channel) return;
      this.#channels.delete(name);
      channel.waitNoLonger();
      this.#endedSubscriptions++;
      if (this.#client !== undefined) void this.#unsubscribe(this.#client, name);
    };
    return { ready: channel.ready, end };
  }

  /** Final and idempotent. What was published before it is on its way. */
  async close(): Promise<void> {
    this.#closing.abort();
    await this.#kept;
  }

  async #keepUp(): Promise<void> {
    const { limits, log, shard } = this.#options;
    const { signal } = this.#closing;
    let failures = 0;
    let loggedError: string | undefined;
    while (!signal.aborted) {
      const beganMs = performance.now();
      const reason = await this.#useConnection(() => {
        this.#health = { state: "up", sinceMs: Date.now() };
        log.info("Redis is connected");
        loggedError = undefined;
        shard?.onHealth();
      });
      if (signal.aborted) return;
      if (this.#health.state === "up") this.#health = { state: "down", sinceMs: Date.now() };
      shard?.onHealth();
      const error = wordsOf(reason);
      if (error !== loggedError) log.warn({ error }, "Redis is unreachable");
      loggedError = error;
      // One that breaks again and again is no better than none.
      failures = performance.now() - beganMs > limits.busLastedMs ? 0 : failures + 1;
      // Full jitter: a whole fleet comes back to a Redis that has just started.
      const ceilingMs = Math.min(limits.busRetryMsMax, limits.busRetryMs * 2 ** failures);
      await delay(Math.random() * ceilingMs, undefined, { signal, ref: false }).catch(() => {});
    }
  }

  /** From its beginning to its end; why it ended. */
  async #useConnection(onUp: () => void): Promise<unknown> {
    const { limits } = this.#options;
    const { signal } = this.#closing;
    const ended = Promise.withResolvers<unknown>();
    const client = newClient(this.#options);
    client.on("error", ended.resolve);
    client.on("sharded-channel-moved", (name: string) => this.#options.shard?.onMoved(name));
    const closed = (): void => ended.resolve("closed");
    signal.addEventListener("abort", closed);
    const late = new Error(`Redis was not ready within ${limits.busOpenWithinMs} ms`);
    const deadline = setTimeout(() => ended.resolve(late), limits.busOpenWithinMs);
    let isOver = false;
    const opened = async (): Promise<void> => {
      await client.connect();
      if (isOver) return;
      this.#client = client;
      this.#end = ended.resolve;
      const names = [...this.#channels.keys()];
      for (let at = 0; at < names.length; at += subscribedAtOnceMax) {
        await this.#ask(client, names.slice(at, at + subscribedAtOnceMax));
      }
      clearTimeout(deadline);
      if (this.#client === client) onUp();
    };
    opened().catch(ended.resolve);
    const pinging = setInterval(() => this.#ping(client), limits.busTickMs);

    const reason = await ended.promise;
    isOver = true;
    clearInterval(pinging);
    clearTimeout(deadline);
    signal.removeEventListener("abort", closed);
    this.#client = undefined;
    this.#waitingBytes = 0;
    this.#silentTicks = 0;
    // What was written and not yet sent has its moment before the end.
    if (signal.aborted && client.isReady) {
      await Promise.race([client.close(), delay(limits.busPatienceMs)]);
    }
    client.destroy();
    for (const channel of this.#channels.values()) channel.deafen();
    return reason;
  }

  /** Resolves when Redis has subscribed this connection to them. */
  async #ask(client: Client, names: string[]): Promise<void> {
    if (this.#options.shard) {
      // One command cannot name channels of different slots.
      await Promise.all(names.map((name) => this.#askShard(client, name)));
      return;
    }
    const asked = names.map((name) => [name, this.#channels.get(name)] as const);
    try {
      await client.subscribe(names, this.#receive, true);
    } catch (error) {
      return this.#failed(client, error);
    }
    if (client !== this.#client) return;
    for (const [name, channel] of asked) {
      // Somebody may have left, and another come.
      if (channel !== undefined && this.#channels.get(name) === channel) channel.heard();
    }
  }

  async #askShard(client: Client, name: string): Promise<void> {
    const channel = this.#channels.get(name);
    if (channel === undefined) return;
    // The library sends nothing for a channel that it believes is still subscribed.
    client.getPubSubListeners("SHARDED").delete(name);
    try {
      await client.sSubscribe(name, this.#receive, true);
    } catch (error) {
      return this.#refused(client, name, error);
    }
    if (client === this.#client && this.#channels.get(name) === channel) channel.heard();
  }

  async #unsubscribe(client: Client, name: string): Promise<void> {
    try {
      if (!this.#options.shard) return await client.unsubscribe(name, this.#receive, true);
      // The library would keep the listener of a channel whose slot has moved.
      client.getPubSubListeners("SHARDED").delete(name);
      await client.sUnsubscribe(name);
    } catch (error) {
      if (!isMoved(error)) this.#failed(client, error);
    }
  }

  readonly #receive = (message: Buffer, name: Buffer): void => {
    this.#silentTicks = 0;
    // A plain view: a `Buffer`'s `slice` is none of the copies that a receiver takes it for.
    const bytes = new Uint8Array(message.buffer, message.byteOffset, message.length);
    try {
      this.#channels.get(name.toString("latin1"))?.receive(bytes);
    } catch (error) {
      // Thrown on, it would be taken for a fault of the connection, on every relay at once.
      this.#options.log.error({ error }, "internal error while handling a bus message");
    }
  };

  /**
   * A frozen Redis keeps its connections open. Ticks are counted and not time, so that a relay that was
   * frozen itself first reads what has come meanwhile.
   */
  #ping(client: Client): void {
    if (client !== this.#client) return;
    if (this.#silentTicks++ >= this.#options.limits.busSilentTicksMax) {
      return this.#end(new Error("Redis does not answer"));
    }
    const isAudited = this.#options.shard !== undefined && this.#health.state === "up";
    (isAudited && client !== this.#unaudited ? this.#audit(client) : client.ping()).then(
      () => (this.#silentTicks = 0),
      (error: unknown) => this.#failed(client, error),
    );
  }

  /**
   * Redis ends the subscriptions of a slot that moves, and the library drops that notice if a command is
   * pending. If the slot then moves back, only the connection's subscription count shows the loss.
   */
  async #audit(client: Client): Promise<void> {
    const begun = this.#channels.size + this.#endedSubscriptions;
    const info = await this.#clientInfo(client);
    if (info === undefined) return;
    const ssub = Number(/ ssub=(\d+)/.exec(info)?.[1] ?? Number.POSITIVE_INFINITY);
    const isShort = (): boolean => ssub < begun - this.#endedSubscriptions;
    if (isShort()) await this.#options.shard?.refresh();
    if (isShort()) throw new Error("Redis has dropped a subscription");
  }

  /** Undefined if Redis refuses the command. This connection is then only pinged. */
  async #clientInfo(client: Client): Promise<string | undefined> {
    try {
      return await client.sendCommand<string>(["CLIENT", "INFO"]);
    } catch (error) {
      if (!(error instanceof ErrorReply)) throw error;
      if (client !== this.#unaudited) {
        const message = "Redis refuses CLIENT INFO, so a dropped subscription can go unnoticed";
        this.#options.log.warn({ error: wordsOf(error) }, message);
      }
      this.#unaudited = client;
      return undefined;
    }
  }

  #refused(client: Client, name: string, error: unknown): void {
    if (this.#options.shard && isMoved(error)) this.#options.shard.onMoved(name);
    else this.#failed(client, error);
  }

  /** A command that Redis refuses, or does not take in time: a new connection is the only cure known. */
  #failed(client: Client | undefined, error: unknown): void {
    if (client === this.#client) this.#end(error);
  }
}

/**
 *   asked ──subscribed──▶ heard ◀──subscribed, and told what was missed──┐
 *     │                     │                                            │
 *     └──patience is over───┴──────────────connection broken──────────▶ deaf
 */
class Channel {
  readonly #listener: Listener;
  readonly ready: Promise<void>;
  readonly #resolve: () => void;
  #state: "asked" | "heard" | "deaf" = "asked";

  constructor(listener: Listener) {
    this.#listener = listener;
    const { promise, resolve } = Promise.withResolvers<void>();
    this.ready = promise;
    this.#resolve = resolve;
  }

  /** What comes in one read with being subscribed again is here before that: it is among what was missed. */
  receive(message: Uint8Array): void {
    if (this.#state !== "deaf") this.#listener.receive(message);
  }

  heard(): void {
    const isLate = this.#state === "deaf";
    this.#state = "heard";
    this.#resolve();
    if (isLate) this.#listener.missed();
  }

  /** Whoever waits for it goes on, and hears of it when something may have been missed by that. */
  waitNoLonger(): void {
    if (this.#state === "asked") this.deafen();
  }

  deafen(): void {
    this.#state = "deaf";
    this.#resolve();
  }
}

/** Published and heard over one connection, which only version 3 of its protocol allows. */
const resp3 = { RESP: 3 } as const;
// The library's own `createClient` builds a class for each new URL, which blocks the relay for 50 ms.
const createClient = RedisClient.factory(resp3);

function newClient({ url, limits, shard }: ChannelsOptions) {
  const { protocol, hostname } = new URL(url);
  const socket = { reconnectStrategy: false, connectTimeout: limits.busOpenWithinMs } as const;
  return createClient({
    url,
    ...resp3,
    // As operators find it in CLIENT LIST. Telling more takes a command that they would have to allow.
    name: "skein",
    disableClientInfo: true,
    socket:
      protocol === "rediss:"
        ? { ...socket, tls: true, ...tlsOptions(hostname, shard?.configuredHosts) }
        : socket,
    disableOfflineQueue: true,
    maintNotifications: "disabled",
  });
}

const isMoved = (error: unknown): boolean =>
  error instanceof ErrorReply && /^(MOVED |CLUSTERDOWN Hash slot)/.test(error.message);

/** Expected, so without the stack; a host with several addresses fails at each of them. */
function wordsOf(error: unknown): string {
  return error instanceof AggregateError ? error.errors.map(String).join(", ") : String(error);
}
