/**
 * The cluster's bus, with one Redis channel per space. Messages published in a space within one
 * event loop turn go out as one numbered packet, so that receivers can detect losses
 * (`numbering.ts`). Redis echoes packets to their sender, which ignores them.
 */
import { randomInt } from "node:crypto";
import type { Metric } from "prom-client";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { ScriptRunner } from "../limits/cluster-rates.ts";
import type { RelayLimits } from "../limits/limits.ts";
import type { Log } from "../base/log.ts";
import type { Bus, BusHealth, Subscription } from "./bus.ts";
import { decodePacket, encodePacket, GapDetector, PacketCounter } from "./numbering.ts";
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
  /** Spaces that have a local subscriber, or whose last packet others may not have received. */
  readonly #spaces = new Map<SpaceTag, Space>();
  /** Spaces with messages waiting for the next flush. */
  readonly #toFlush = new Set<Space>();
  /** Spaces that are still repeating their count, or have a loss to announce. */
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

  get metrics(): readonly Metric[] {
    return [this.#channels.times];
  }

  /** Runs scripts on the bus's Redis connection. */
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
    // Send the waiting messages first if this one would make the packet too large.
    if (space.waitingBytes + message.length > this.#limits.busPacketBytes) this.#sendPacket(space);
    space.waiting.push(message);
    space.waitingBytes += message.length;
    this.#toFlush.add(space);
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
      this.#forgetIfIdle(space);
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

  #forgetIfIdle(space: Space): void {
    const isSettled = !this.#toFlush.has(space) && !this.#unsettled.has(space);
    if (isSettled && space.underway === 0 && space.receivers.size === 0) {
      this.#spaces.delete(space.tag);
    }
  }

  #flush(): void {
    this.#flushing = undefined;
    for (const space of this.#toFlush) {
      this.#toFlush.delete(space);
      this.#sendPacket(space);
    }
  }

  /** Sends the waiting messages, or just the count if there are none. */
  #sendPacket(space: Space): void {
    const packet = encodePacket(space.telling.packet(space.waiting, performance.now()));
    if (space.waiting.length > 0) {
      space.quietTicks = 0;
      space.waiting = [];
      space.waitingBytes = 0;
    }
    this.#unsettle(space);
    space.underway++;
    void this.#channels.publish(this.#prefix + space.tag, packet).then((isAcknowledged) => {
      space.underway--;
      if (isAcknowledged) return this.#forgetIfIdle(space);
      space.telling.failed();
      return this.#unsettle(space);
    });
  }

  #unsettle(space: Space): void {
    // Past the limit, stop tracking. Other relays find the changes when they poll the store.
    const isTooMuch = this.#unsettled.size >= this.#limits.busOwedSpacesMax;
    if (isTooMuch && space.receivers.size === 0) this.#forgetIfIdle(space);
    else this.#unsettled.add(space);
  }

  #tick(): void {
    for (const space of this.#unsettled) {
      if (!this.reaches(space.tag)) continue;
      const quietTicks = space.quietTicks++;
      if (space.telling.owes) this.#sendPacket(space);
      else if (quietTicks > this.#limits.busRepeatsMax) {
        this.#unsettled.delete(space);
        this.#forgetIfIdle(space);
      }
      // Skip the tick in which the packet was sent, since the packet carried the count.
      else if (quietTicks > 0) this.#sendPacket(space);
    }
  }

  #listener(space: Space): Listener {
    space.hearing.begin(performance.now());
    return {
      receive: (bytes) => {
        const packet = decodePacket(bytes);
        // It may come from a newer version. The changes can be read from the store.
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
  readonly hearing = new GapDetector(performance.now());
  /** A new sender id for each count, so that a restarted count is not taken for the last one. */
  readonly relay = randomInt(2 ** 48 - 1);
  readonly telling = new PacketCounter(this.relay);
  waiting: Uint8Array[] = [];
  waitingBytes = 0;
  /** Packets that Redis has not confirmed. */
  underway = 0;
  /** Ticks since the last message. */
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

/** All databases of a Redis server share channels, so the prefix includes the database number. */
function channelPrefix(url: string): string {
  const database = new URL(url).pathname.slice(1);
  return `skein:${database === "" ? "0" : database}:`;
}
