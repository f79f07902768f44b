/**
 * A Yjs room's awareness (presence and cursors): each client's newest state by its own clock, as in
 * y-protocols/awareness. The relay forwards states, and keeps them until they expire so that it can
 * inform new clients.
 *
 * Clients echo every state that they receive, so most input is stale. Only new states are
 * forwarded.
 */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import { type AwarenessState, encodeAwareness } from "./protocol.ts";

/** A connection that sends awareness states. */
export interface AwarenessSource {
  /** The size of the states kept for this connection. */
  awarenessBytes: number;
  send(message: Uint8Array): void;
}

interface Row extends AwarenessState {
  readonly atMs: number;
  /** Undefined if it came from another relay. */
  readonly source: AwarenessSource | undefined;
}

/** Clients renew their state every 15 s, and drop states older than this. */
const outdatedMs = 30_000;

/** The limit per connection, which carries its own state and those of its browser's other tabs. */
const sourceBytesMax = 131_072;
/** The limit per room. A new client receives all of it in one message. */
const roomBytesMax = 2_097_152;

const nullJson = new TextEncoder().encode("null");

export class Awareness {
  readonly #rows = new Map<number, Row>();
  #bytes = 0;

  /** The approximate memory use. */
  get bytes(): number {
    return this.#bytes;
  }

  /** The states of all present clients. */
  present(): readonly AwarenessState[] {
    return [...this.#rows.values()].filter(isPresent);
  }

  /** Stores copies of the new states, and returns whether there were any. */
  take(
    states: readonly AwarenessState[],
    source: AwarenessSource | undefined,
    nowMs: number,
  ): boolean {
    let isNews = false;
    for (const state of states) {
      const held = this.#rows.get(state.client);
      if (held !== undefined && !isNewer(state, held)) continue;
      const heldBytes = bytesOf(held);
      const more = bytesOf(state) - heldBytes;
      if (more > 0 && this.#bytes + more > roomBytesMax) continue;
      const others = (source?.awarenessBytes ?? 0) - (held?.source === source ? heldBytes : 0);
      if (source !== undefined && others + bytesOf(state) > sourceBytesMax) continue;
      isNews = true;
      this.#put({ ...state, json: state.json.slice(), atMs: nowMs, source });
    }
    return isNews;
  }

  /**
   * Returns the "left" records that override some of `states`. A reconnecting client reuses the
   * clock at which it was removed, so others ignore it until it sees that record and raises its
   * clock.
   */
  leftBehind(states: readonly AwarenessState[]): readonly AwarenessState[] {
    return states.flatMap((state) => {
      const held = this.#rows.get(state.client);
      const isOld = held !== undefined && !isPresent(held) && isPresent(state);
      return isOld && state.clock <= held.clock ? held : [];
    });
  }

  /**
   * Makes local clients announce themselves again, by telling each that it has left. A client then
   * raises its clock and broadcasts its state. Without this, a reconnecting client would see nobody
   * for up to 15 s, because it forgets the others' states but remembers their clocks.
   */
  askToRise(): void {
    for (const { client, clock, source, json } of this.#rows.values()) {
      if (equalBytes(json, nullJson)) continue;
      source?.send(encodeAwareness([{ client, clock, json: nullJson }]));
    }
  }

  /** Marks the clients of a closed connection as left, and returns those states. */
  leave(source: AwarenessSource, nowMs: number): readonly AwarenessState[] {
    const left: AwarenessState[] = [];
    for (const row of this.#rows.values()) {
      if (row.source !== source || !isPresent(row)) continue;
      const gone = { client: row.client, clock: row.clock, json: nullJson };
      this.#put({ ...gone, atMs: nowMs, source: undefined });
      left.push(gone);
    }
    return left;
  }

  /** Drops states that were not renewed. Clients do the same on their own. */
  expire(nowMs: number): void {
    for (const row of this.#rows.values()) {
      if (nowMs - row.atMs < outdatedMs) continue;
      this.#rows.delete(row.client);
      this.#count(row, -1);
    }
  }

  #put(row: Row): void {
    const held = this.#rows.get(row.client);
    if (held !== undefined) this.#count(held, -1);
    this.#count(row, 1);
    this.#rows.set(row.client, row);
  }

  #count(row: Row, sign: 1 | -1): void {
    this.#bytes += sign * bytesOf(row);
    if (row.source !== undefined) row.source.awarenessBytes += sign * bytesOf(row);
  }
}

const bytesOf = (state: AwarenessState | undefined): number =>
  state === undefined ? 0 : 128 + state.json.length;

const isPresent = ({ json }: AwarenessState): boolean => !equalBytes(json, nullJson);

/** A client announces that it left without raising its clock. */
const isNewer = (state: AwarenessState, held: AwarenessState): boolean =>
  state.clock > held.clock || (state.clock === held.clock && !isPresent(state) && isPresent(held));
