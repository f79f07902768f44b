/**
 * The publish/subscribe interface by which relays that share a store notify each other, per space.
 * The bus may lose messages. Subscribers are then told to reread the store, so correctness never
 * depends on it. `memory.ts` serves a single process and `redis.ts` a cluster.
 */
import type { SpaceTag } from "@skein/shared/id/id.ts";

export interface Bus {
  /** While the bus is down, nothing is delivered and rooms poll the store more often. */
  readonly health: BusHealth;

  /** Whether the bus is up for this space. A sharded bus that is down may still carry most spaces. */
  reaches?(space: SpaceTag): boolean;

  /** True if no other relay is on the bus, so callers can skip encoding messages. */
  readonly isAlone?: boolean;

  /**
   * Delivers the message asynchronously to the space's subscribers on all other relays, in order
   * per relay and space. Takes ownership of the bytes. Never fails: while the bus is down, messages
   * are dropped.
   */
  publish(space: SpaceTag, message: Uint8Array): void;

  /**
   * `receive` must not modify the bytes. `lost` is called each time a message published after
   * `ready` may have been missed, including after a reconnection. The caller should then reread the
   * store. The loss of a crashed publisher's last message can go unreported.
   */
  subscribe(
    space: SpaceTag,
    receive: (message: Uint8Array) => void,
    lost: () => void,
  ): Subscription;

  /** Final and idempotent; nothing is received afterwards. */
  close(): Promise<void>;
}

export interface Subscription {
  /** Resolves quickly. A change that a later store read misses is then received, or `lost` runs. */
  readonly ready: Promise<void>;
  /** Idempotent; nothing is received afterwards. */
  end(): void;
}

export interface BusHealth {
  readonly state: "up" | "down";
  /** In ms since 1970. */
  readonly sinceMs: number;
}
