/**
 * Shares connection counts between the relays of a cluster. Each relay publishes its count every
 * few seconds on a reserved bus channel, and silent relays are forgotten. A relay with far more
 * connections than the others sheds some (`balance.ts`).
 */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { isMalformed, Malformed } from "@skein/shared/bytes/malformed.ts";
import { decode } from "@skein/shared/bytes/reader.ts";
import { Writer } from "@skein/shared/bytes/writer.ts";
import type { Env } from "@skein/shared/env.ts";
import { idBytes, spaceTag } from "@skein/shared/id/id.ts";
import { initialBalance, nextRound } from "./balance.ts";
import type { Bus, Subscription } from "../bus/bus.ts";
import type { RelayLimits } from "../limits/limits.ts";
import type { Sockets } from "./socket.ts";

export interface ClusterBalancerOptions {
  readonly bus: Bus;
  readonly sockets: Pick<Sockets, "stayingCount" | "sendAway">;
  readonly env: Env;
  readonly limits: RelayLimits;
}

interface Neighbour {
  readonly connections: number;
  readonly heardAtMs: number;
}

/** No space has this tag, since tags are hashes. */
const channel = spaceTag(new Uint8Array(idBytes.space));
/** A round's disconnections are spread over this many steps. */
export const stepsPerRound = 5;
/** A relay that is silent for this many rounds is considered gone. */
const silentRoundsMax = 3;

export class ClusterBalancer {
  readonly #options: ClusterBalancerOptions;
  readonly #id: Uint8Array;
  readonly #neighbours = new Map<string, Neighbour>();
  readonly #subscription: Subscription;
  #balance = initialBalance;
  #stepsLeft = 0;
  /** Connections still to shed in this round. */
  #surplus = 0;
  #hasLeft = false;

  constructor(options: ClusterBalancerOptions) {
    this.#options = options;
    this.#id = options.env.random.bytes(relayIdBytes);
    const { bus } = options;
    // A lost report is replaced in the next round.
    this.#subscription = bus.subscribe(
      channel,
      (message) => this.#onReport(message),
      () => {},
    );
  }

  /** The number of live relays, including this one. */
  get size(): number {
    return this.#neighbours.size + 1;
  }

  /** Call this `stepsPerRound` times per `clusterRoundMs`. Returns the number of connections shed. */
  step(): number {
    if (this.#hasLeft) return 0;
    if (this.#stepsLeft === 0) this.#beginRound();
    const count = Math.ceil(this.#surplus / this.#stepsLeft);
    this.#stepsLeft--;
    this.#surplus -= count;
    // No retry delay, since another relay takes them.
    if (count > 0) this.#options.sockets.sendAway(count, () => 0);
    return count;
  }

  /** Announces a shutdown, so that others stop counting this relay before its clients arrive. */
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
      if (now - heardAtMs > silentRoundsMax * limits.clusterRoundMs) this.#neighbours.delete(id);
    }
    const others = [...this.#neighbours.values()].map(({ connections }) => connections);
    this.#balance = nextRound(this.#balance, own, others);
    this.#surplus = this.#balance.kind === "moving" ? this.#balance.count : 0;
    this.#stepsLeft = stepsPerRound;
  }

  #onReport(message: Uint8Array): void {
    const report = decodeReport(message);
    // It may come from a newer version. That relay is then not counted.
    if (isMalformed(report)) return;
    const { id, connections } = report;
    if (connections === undefined) this.#neighbours.delete(id);
    else this.#neighbours.set(id, { connections, heardAtMs: this.#options.env.clock.now() });
  }
}

// Report layout: version 1 ‖ kind 1 ‖ relay 8 ‖ connections varint (omitted when leaving)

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
