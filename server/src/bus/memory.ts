/** An in-process bus, for a single relay or for several in tests. It never loses messages. */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { Bus, BusHealth, Subscription } from "./bus.ts";

type Receive = (message: Uint8Array) => void;

export class MemoryBusHub {
  readonly #relays = new Set<MemoryBus>();

  /** One relay's end of the bus. */
  connect(): Bus {
    const bus: MemoryBus = new MemoryBus(
      (space, message) => {
        for (const other of this.#relays) if (other !== bus) other.deliver(space, message);
      },
      () => this.#relays.delete(bus),
      () => this.#relays.size === 1,
    );
    this.#relays.add(bus);
    return bus;
  }
}

class MemoryBus implements Bus {
  readonly health: BusHealth = { state: "up", sinceMs: Date.now() };
  readonly #broadcast: (space: SpaceTag, message: Uint8Array) => void;
  readonly #leave: () => void;
  readonly #isAlone: () => boolean;
  readonly #receivers = new Map<SpaceTag, Set<Receive>>();
  #closed = false;

  constructor(
    broadcast: (space: SpaceTag, message: Uint8Array) => void,
    leave: () => void,
    isAlone: () => boolean,
  ) {
    this.#broadcast = broadcast;
    this.#leave = leave;
    this.#isAlone = isAlone;
  }

  get isAlone(): boolean {
    return this.#isAlone();
  }

  publish(space: SpaceTag, message: Uint8Array): void {
    if (!this.#closed) this.#broadcast(space, message);
  }

  subscribe(space: SpaceTag, receive: Receive): Subscription {
    // Wrapped so that subscribing the same function twice makes two subscriptions.
    const own: Receive = (message) => receive(message);
    const receivers = this.#receivers.get(space) ?? new Set();
    this.#receivers.set(space, receivers.add(own));
    const end = (): void => {
      receivers.delete(own);
      if (receivers.size === 0 && this.#receivers.get(space) === receivers) {
        this.#receivers.delete(space);
      }
    };
    return { ready: Promise.resolve(), end };
  }

  async close(): Promise<void> {
    this.#closed = true;
    this.#receivers.clear();
    this.#leave();
  }

  /** Delivers asynchronously, like a network, so a publisher is never re-entered. */
  deliver(space: SpaceTag, message: Uint8Array): void {
    if (!this.#receivers.has(space)) return;
    queueMicrotask(() => {
      for (const receive of this.#receivers.get(space) ?? []) receive(message);
    });
  }
}
