/**
 * What the relays of a fleet know of each other: how many connections each has. They say so every few
 * seconds on a channel of the bus that belongs to no space, and are forgotten when they stop. With that a
 * relay that has clearly more than the others lets some people move over (`balance.ts`).
 */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { isMalformed, Malformed } from "@skein/shared/bytes/malformed.ts";
import { decode } from "@skein/shared/bytes/reader.ts";
import { Writer } from "@skein/shared/bytes/writer.ts";
import type { Env } from "@skein/shared/env.ts";
import { idBytes, spaceTag } from "@skein/shared/id/id.ts";
import { evenAtFirst, nextRound } from "./balance.ts";
import type { Bus, Subscription } from "../bus/bus.ts";
import type { RelayLimits } from "../limits/limits.ts";
import type { Sockets } from "./socket.ts";

export interface FleetOptions {
  readonly bus: Bus;
  readonly sockets: Pick<Sockets, "stayingCount" | "sendAway">;
  readonly env: Env;
  readonly limits: RelayLimits;
}

interface Neighbour {
  readonly connections: number;
  readonly heardAtMs: number;
}

/** The tag of a space is a hash, and none comes out as nothing but zeros. */
const channel = spaceTag(new Uint8Array(idBytes.space));
/** In so many steps those leave who are to move in one round. */
export const stepsPerRound = 5;
/** A relay that was not heard for so many rounds is gone. */
const silentRoundsMax = 3;

export class Fleet {
  readonly #options: FleetOptions;
  readonly #id: Uint8Array;
  readonly #neighbours = new Map<string, Neighbour>();
  readonly #subscription: Subscription;
  #balance = evenAtFirst;
  #stepsLeft = 0;
  /** Still to leave in this round. */
  #surplus = 0;
  #hasLeft = false;

  constructor(options: FleetOptions) {
    this.#options = options;
    this.#id = options.env.random.bytes(relayIdBytes);
    const { bus } = options;
    // What is lost is told again in the next round.
    this.#subscription = bus.subscribe(
      channel,
      (message) => this.#hear(message),
      () => {},
    );
  }

  /** Relays that are heard, this one included. */
  get size(): number {
    return this.#neighbours.size + 1;
  }

  /** To be called `stepsPerRound` times in `fleetRoundMs`; how many people it lets move over. */
  step(): number {
    if (this.#hasLeft) return 0;
    if (this.#stepsLeft === 0) this.#beginRound();
    const count = Math.ceil(this.#surplus / this.#stepsLeft);
    this.#stepsLeft--;
    this.#surplus -= count;
    // Another relay takes them: there is nothing to wait for.
    if (count > 0) this.#options.sockets.sendAway(count, () => 0);
    return count;
  }

  /** Its people are about to come to the others, who need not make room for them first. */
  leave(): void {
    if (this.#hasLeft) return;
    this.#hasLeft = true;
    this.#options.bus.publish(channel, encodeReport(this.#id, undefined));
    this.#subscription.end();
  }

  #beginRound(): void {
    const { bus, sockets, env, limits } = this.#options;
    const own = sockets.stayingCount;
    bus.publish(channel, encodeReport(this.#id, own));
    const now = env.clock.now();
    for (const [id, { heardAtMs }] of this.#neighbours) {
      if (now - heardAtMs > silentRoundsMax * limits.fleetRoundMs) this.#neighbours.delete(id);
    }
    const others = [...this.#neighbours.values()].map(({ connections }) => connections);
    this.#balance = nextRound(this.#balance, own, others);
    this.#surplus = this.#balance.kind === "moving" ? this.#balance.count : 0;
    this.#stepsLeft = stepsPerRound;
  }

  #hear(message: Uint8Array): void {
    const report = decodeReport(message);
    // Of a newer relay, perhaps, which is then not counted.
    if (isMalformed(report)) return;
    const { id, connections } = report;
    if (connections === undefined) this.#neighbours.delete(id);
    else this.#neighbours.set(id, { connections, heardAtMs: this.#options.env.clock.now() });
  }
}

// version 1 ‖ kind 1 ‖ relay 8 ‖ connections varint, unless it leaves

const relayIdBytes = 8;
const version = 1;
const kinds = { here: 1, leaves: 2 } as const;

function encodeReport(id: Uint8Array, connections: number | undefined): Uint8Array {
  const writer = new Writer().u8(version).u8(connections === undefined ? kinds.leaves : kinds.here);
  writer.raw(id);
  return (connections === undefined ? writer : writer.varint(connections)).finish();
}

function decodeReport(bytes: Uint8Array) {
  return decode(bytes, (reader) => {
    const [read, kind] = [reader.u8(), reader.u8()];
    if (read !== version) throw new Malformed(`report version ${read}`, "version");
    const id = toHex(reader.raw(relayIdBytes));
    return { id, connections: kind === kinds.here ? reader.varint() : undefined };
  });
}
