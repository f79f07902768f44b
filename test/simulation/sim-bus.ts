/**
 * The bus between relays that share a store. Messages are delayed, ordered per pair of relays, and
 * sometimes duplicated. They arrive even if their publisher dies. A lossy bus drops messages, and
 * has outages for one relay or all. As the `Bus` contract requires, a receiver learns of a loss
 * from the publisher shortly afterwards.
 */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { Bus, BusHealth, Subscription } from "../../server/src/bus/bus.ts";
import type { Actor } from "@skein/shared/simulated/actor.ts";
import type { Ground } from "./ground.ts";

type Receive = (message: Uint8Array) => void;

interface Receiver {
  readonly receive: Receive;
  readonly lost: () => void;
}

/** A publisher announces its message count once a second. */
const toldWithinMs = 1_500;

export class SimBusHub {
  readonly #ground: Ground;
  readonly #ends = new Set<SimBus>();

  constructor(ground: Ground) {
    this.#ground = ground;
  }

  /** Creates the endpoint for one relay process. */
  connect(process: Actor): Bus {
    const bus: SimBus = new SimBus(this.#ground, process, this.#ends);
    this.#ends.add(bus);
    return bus;
  }

  /** Drops all messages for `forMs`, to one endpoint or to all. */
  outage(forMs: number): void {
    const { dice, schedule } = this.#ground;
    const ends = [...this.#ends];
    const down = dice.chance(0.5) || ends.length === 0 ? ends : [dice.pick(ends)];
    for (const end of down) end.isDown = true;
    schedule.after(forMs, () => {
      for (const end of down) end.comeBack();
    });
  }

  heal(): void {
    for (const end of this.#ends) end.comeBack();
  }
}

class SimBus implements Bus {
  isDown = false;
  readonly #ground: Ground;
  readonly #process: Actor;
  readonly #ends: Set<SimBus>;
  readonly #receivers = new Map<SpaceTag, Set<Receiver>>();
  /** The arrival time of the last message to each other endpoint. */
  readonly #arrivals = new WeakMap<SimBus, number>();

  constructor(ground: Ground, process: Actor, ends: Set<SimBus>) {
    this.#ground = ground;
    this.#process = process;
    this.#ends = ends;
  }

  publish(space: SpaceTag, message: Uint8Array): void {
    const { dice, options, nowMs } = this.#ground;
    for (const end of this.#ends) {
      if (end.#process.dead) this.#ends.delete(end);
      else if (end !== this) {
        if (this.#loses(end)) {
          this.#tellOfLoss(end, space);
          continue;
        }
        const onWayMs = dice.between(1, options.busMsMax);
        const atMs = Math.max(this.#arrivals.get(end) ?? 0, nowMs + onWayMs);
        this.#arrivals.set(end, atMs);
        end.#process.after(atMs - nowMs, () => end.#deliver(space, message));
        if (!this.#ground.strikes("duplicate")) continue;
        const againMs = atMs - nowMs + dice.between(0, 300);
        end.#process.after(againMs, () => end.#deliver(space, message));
      }
    }
  }

  get health(): BusHealth {
    return { state: this.isDown ? "down" : "up", sinceMs: 0 };
  }

  subscribe(space: SpaceTag, receive: Receive, lost: () => void): Subscription {
    const own: Receiver = { receive, lost };
    const receivers = this.#receivers.get(space) ?? new Set();
    this.#receivers.set(space, receivers.add(own));
    return { ready: Promise.resolve(), end: () => void receivers.delete(own) };
  }

  async close(): Promise<void> {
    this.#receivers.clear();
    this.#ends.delete(this);
  }

  /** Ends an outage, and tells receivers that they may have missed messages. */
  comeBack(): void {
    if (!this.isDown) return;
    this.isDown = false;
    for (const space of this.#receivers.keys()) {
      this.#process.after(0, () => this.#lost(space));
    }
  }

  #loses(end: SimBus): boolean {
    return this.isDown || end.isDown || this.#ground.strikes("bus loss");
  }

  /** The receiver detects the loss from the publisher's count, if the publisher and the bus are up. */
  #tellOfLoss(end: SimBus, space: SpaceTag): void {
    const { dice } = this.#ground;
    this.#process.after(dice.between(1, toldWithinMs), () => {
      if (this.isDown || end.isDown) this.#tellOfLoss(end, space);
      else end.#process.after(dice.between(0, 5), () => end.#lost(space));
    });
  }

  #lost(space: SpaceTag): void {
    for (const { lost } of this.#receivers.get(space) ?? []) {
      this.#ground.fire("told of a loss");
      lost();
    }
  }

  #deliver(space: SpaceTag, message: Uint8Array): void {
    if (this.isDown) return;
    for (const { receive } of this.#receivers.get(space) ?? []) {
      this.#ground.fire("heard over the bus");
      receive(message);
    }
  }
}
