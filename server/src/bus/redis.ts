/**
 * The bus of a fleet: one Redis channel for each space. What a relay publishes in a space within one tick
 * goes out as one packet, numbered so that others notice when one is missing (`numbering.ts`). Redis
 * sends to everybody who listens, whoever published it, so a relay passes over its own packets.
 */
import { randomInt } from "node:crypto";
import type { Metric } from "prom-client";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { ScriptRunner } from "../limits/fleet-rates.ts";
import type { RelayLimits } from "../limits/limits.ts";
import type { Log } from "../base/log.ts";
import type { Bus, BusHealth, Subscription } from "./bus.ts";
import { decodePacket, encodePacket, Hearing, Telling } from "./numbering.ts";
import { type Listener, RedisChannels } from "./redis-channels.ts";
import { type ClusterOptions, RedisShards } from "./redis-shards.ts";

export interface RedisBusOptions {
  readonly url: string;
  readonly limits: RelayLimits;
  readonly log: Log;
  /** Set if `url` is a node of a Redis Cluster, to use sharded pub/sub. */
  readonly cluster?: ClusterOptions | undefined;
}

interface Receiver {
  readonly receive: (message: Uint8Array) => void;
  readonly lost: () => void;
}

export class RedisBus implements Bus {
  readonly #limits: RelayLimits;
  readonly #channels: RedisChannels | RedisShards;
  /** Of which a receiver is here, or others may not have heard the last word. */
  readonly #spaces = new Map<SpaceTag, Space>();
  /** With messages that wait for the end of this tick. */
  readonly #telling = new Set<Space>();
  /** Where the last count is repeated, or a loss is still to be told. */
  readonly #unsettled = new Set<Space>();
  readonly #prefix: string;
  readonly #ticking: NodeJS.Timeout;
  #flushing: NodeJS.Immediate | undefined;
  #closed = false;

  constructor({ url, limits, log, cluster }: RedisBusOptions) {
    this.#limits = limits;
    this.#channels = cluster
      ? new RedisShards({ url, limits, log, ...cluster })
      : new RedisChannels({ url, limits, log });
    this.#prefix = channelPrefix(url);
    this.#ticking = setInterval(() => this.#tick(), limits.busTickMs);
    this.#ticking.unref();
  }

  get health(): BusHealth {
    return this.#channels.health;
  }

  reaches(tag: SpaceTag): boolean {
    if (this.health.state === "up") return true;
    return this.#channels instanceof RedisShards && this.#channels.reaches(this.#prefix + tag);
  }

  /** For the operator. */
  get metrics(): readonly Metric[] {
    return [this.#channels.times];
  }

  /** Of the Redis behind it. */
  get scripts(): ScriptRunner {
    return this.#channels;
  }

  publish(tag: SpaceTag, message: Uint8Array): void {
    if (this.#closed) return;
    const space = this.#space(tag);
    if (!this.reaches(tag)) {
      space.telling.dropped(performance.now());
      return this.#unsettle(space);
    }
    // A packet of its own for what would make this one too long.
    if (space.waitingBytes + message.length > this.#limits.busPacketBytes) this.#tell(space);
    space.waiting.push(message);
    space.waitingBytes += message.length;
    this.#telling.add(space);
    this.#flushing ??= setImmediate(() => this.#flush());
  }

  subscribe(tag: SpaceTag, receive: Receiver["receive"], lost: Receiver["lost"]): Subscription {
    if (this.#closed) return { ready: Promise.resolve(), end: () => {} };
    const space = this.#space(tag);
    const receiver: Receiver = { receive, lost };
    space.receivers.add(receiver);
    space.subscription ??= this.#channels.subscribe(this.#prefix + tag, this.#listener(space));
    const end = (): void => {
      if (!space.receivers.delete(receiver) || space.receivers.size > 0) return;
      space.subscription?.end();
      space.subscription = undefined;
      this.#forgetPerhaps(space);
    };
    return { ready: space.subscription.ready, end };
  }

  async close(): Promise<void> {
    if (!this.#closed) this.#flush();
    this.#closed = true;
    clearInterval(this.#ticking);
    clearImmediate(this.#flushing);
    for (const { receivers } of this.#spaces.values()) receivers.clear();
    await this.#channels.close();
  }

  #space(tag: SpaceTag): Space {
    const known = this.#spaces.get(tag);
    if (known !== undefined) return known;
    const space = new Space(tag);
    this.#spaces.set(tag, space);
    return space;
  }

  #forgetPerhaps(space: Space): void {
    const isSettled = !this.#telling.has(space) && !this.#unsettled.has(space);
    if (isSettled && space.underway === 0 && space.receivers.size === 0) {
      this.#spaces.delete(space.tag);
    }
  }

  #flush(): void {
    this.#flushing = undefined;
    for (const space of this.#telling) {
      this.#telling.delete(space);
      this.#tell(space);
    }
  }

  /** What waits, or the count alone. */
  #tell(space: Space): void {
    const packet = encodePacket(space.telling.packet(space.waiting, performance.now()));
    if (space.waiting.length > 0) {
      space.quietTicks = 0;
      space.waiting = [];
      space.waitingBytes = 0;
    }
    this.#unsettle(space);
    space.underway++;
    void this.#channels.publish(this.#prefix + space.tag, packet).then((isTold) => {
      space.underway--;
      if (isTold) return this.#forgetPerhaps(space);
      space.telling.failed();
      return this.#unsettle(space);
    });
  }

  #unsettle(space: Space): void {
    // Whoever is elsewhere in that space finds it in the store, in time.
    const isTooMuch = this.#unsettled.size >= this.#limits.busOwedSpacesMax;
    if (isTooMuch && space.receivers.size === 0) this.#forgetPerhaps(space);
    else this.#unsettled.add(space);
  }

  #tick(): void {
    for (const space of this.#unsettled) {
      if (!this.reaches(space.tag)) continue;
      const quietTicks = space.quietTicks++;
      if (space.telling.owes) this.#tell(space);
      else if (quietTicks > this.#limits.busRepeatsMax) {
        this.#unsettled.delete(space);
        this.#forgetPerhaps(space);
      }
      // In the tick in which it was published the last packet itself has said how many there are.
      else if (quietTicks > 0) this.#tell(space);
    }
  }

  #listener(space: Space): Listener {
    space.hearing.begin(performance.now());
    return {
      receive: (bytes) => {
        const packet = decodePacket(bytes);
        // Of a newer relay, perhaps: what it has to say stands in the store.
        if (isMalformed(packet)) return space.lost();
        if (packet.relay === space.relay) return;
        if (space.hearing.isAfterGap(packet, performance.now())) space.lost();
        for (const message of packet.messages) space.receive(message);
      },
      missed: () => {
        space.hearing.begin(performance.now());
        space.lost();
      },
    };
  }
}

class Space {
  readonly tag: SpaceTag;
  readonly receivers = new Set<Receiver>();
  subscription: Subscription | undefined;
  readonly hearing = new Hearing(performance.now());
  /** Of its own for each count: one that begins anew must not be taken for the one before it. */
  readonly relay = randomInt(2 ** 48 - 1);
  readonly telling = new Telling(this.relay);
  waiting: Uint8Array[] = [];
  waitingBytes = 0;
  /** Packets that Redis has not confirmed. */
  underway = 0;
  /** Since the last message. */
  quietTicks = 0;

  constructor(tag: SpaceTag) {
    this.tag = tag;
  }

  receive(message: Uint8Array): void {
    for (const receiver of this.receivers) receiver.receive(message);
  }

  lost(): void {
    for (const receiver of this.receivers) receiver.lost();
  }
}

/** Databases of one Redis share their channels: its number keeps fleets apart all the same. */
function channelPrefix(url: string): string {
  const database = new URL(url).pathname.slice(1);
  return `skein:${database === "" ? "0" : database}:`;
}
