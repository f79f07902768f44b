/**
 * Lets running copies of one device take turns at writing, so that they do not sign two entries at
 * one log position (a fork). They exchange their state as ephemeral messages through
 * the relay, which preserves frame order.
 *
 *     idle ──▶ waiting ──first in line──▶ claiming ──a round trip without a rival claim──▶ writing ──▶ idle
 *
 * If two copies claim at once, the later one receives the other's claim before its round trip ends.
 * The queue is advisory: a lost message causes a delay or a fork, but never loses an entry.
 */
import { Malformed } from "../bytes/malformed.ts";
import { decode } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";

const phases = ["idle", "waiting", "claiming", "writing"] as const;
const ephemeralKind = 13;
/** A copy that has not repeated its state for this long has died. */
const silentMsMax = 8_000;
const repeatMs = { active: 2_000, waiting: 4_000 } as const;
const copiesMax = 1_024;

export interface TurnState {
  readonly phase: (typeof phases)[number];
  /** The lowest goes first. */
  readonly ticket: number;
}

export const encodeTurn = ({ phase, ticket }: TurnState): Uint8Array<ArrayBuffer> =>
  new Writer().u8(ephemeralKind).u8(phases.indexOf(phase)).varint(ticket).finish();

export const decodeTurn = (bytes: Uint8Array): TurnState | Malformed =>
  decode(bytes, (reader) => {
    const phase = reader.u8() === ephemeralKind ? phases[reader.u8()] : undefined;
    if (phase === undefined) throw new Malformed("the message is not a turn state");
    return { phase, ticket: reader.varint() };
  });

export class TurnQueue {
  readonly #id: string;
  readonly #others = new Map<string, TurnState & { readonly heardAtMs: number }>();
  #state: TurnState = { phase: "idle", ticket: 0 };
  /** When a copy last claimed, held or ended a turn. */
  #activeAtMs = Number.NEGATIVE_INFINITY;

  /** @param id differs between copies, and breaks ties. */
  constructor(id: string) {
    this.#id = id;
  }

  /** A new object after every change. Send it to the other copies. */
  get state(): TurnState {
    return this.#state;
  }

  /** Whether another copy is waiting or writing. */
  get isContended(): boolean {
    return this.#others.size > 0;
  }

  /**
   * When to repeat the state. Waiting copies stay silent while the queue moves, because every copy
   * must verify every message.
   */
  repeatAtMs(sentAtMs: number): number {
    return this.#state.phase === "waiting"
      ? Math.max(sentAtMs, this.#activeAtMs) + repeatMs.waiting
      : sentAtMs + repeatMs.active;
  }

  /** Records another copy's state. Returns whether that copy has just joined the queue. */
  hear(id: string, state: TurnState, nowMs: number): boolean {
    const wasKnown = this.#others.delete(id);
    if (state.phase !== "waiting") this.#activeAtMs = nowMs;
    if (state.phase === "idle" || this.#others.size >= copiesMax) return false;
    this.#others.set(id, { ...state, heardAtMs: nowMs });
    return !wasKnown;
  }

  join(nowMs: number): void {
    this.#state = { phase: "waiting", ticket: Math.floor(nowMs) };
  }

  /** Claims the turn if this copy is first in line. Call `confirm` after a round trip to the relay. */
  claim(nowMs: number): boolean {
    const { phase, ticket } = this.#state;
    if (phase !== "waiting") return false;
    for (const [id, other] of this.#others) {
      const isAhead = other.ticket < ticket || (other.ticket === ticket && id < this.#id);
      const excusedToMs = other.phase === "waiting" ? this.#activeAtMs : other.heardAtMs;
      if (nowMs - Math.max(other.heardAtMs, excusedToMs) > silentMsMax) this.#others.delete(id);
      else if (isAhead || other.phase !== "waiting") return false;
    }
    this.#state = { phase: "claiming", ticket };
    return true;
  }

  confirm(): void {
    if (this.#state.phase !== "claiming") return;
    const isFree = [...this.#others.values()].every(({ phase }) => phase === "waiting");
    this.#state = { ...this.#state, phase: isFree ? "writing" : "waiting" };
  }

  leave(nowMs: number): void {
    this.#activeAtMs = nowMs;
    this.#state = { phase: "idle", ticket: 0 };
  }
}
