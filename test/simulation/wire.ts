/**
 * An ordered connection between a tab and a relay, which can be slow, cut or half-open. It carries
 * encoded frames, and counts them by type to show protocol coverage.
 */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import type { RelayLink } from "@skein/shared/device/link.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import { decodeFrame } from "@skein/shared/protocol/codec.ts";
import type { Connection } from "@skein/shared/sync/connection.ts";
import type { Books } from "./books.ts";
import type { Ground } from "./ground.ts";
import type { SimRelay } from "./sim-relay.ts";
import type { SimTab } from "./sim-tab.ts";

const weightyBytes = 8_192;
/** First bytes of frames (docs/protocol.md section 8). */
const helloNumber = 0x02;
const aliasNumber = 0x12;
const storedNumber = 0x16;
/** Blob frames, which carry snapshot chunks. Idle devices may send any number of them. */
const pieceNumbers: ReadonlySet<number> = new Set([0x25, 0x26, 0x27]);

export class SimWire {
  open = true;
  halfOpen = false;
  /** A slow reader delays later frames. */
  bytesPerMs = Number.POSITIVE_INFINITY;
  /** The frames sent in both directions, except blob frames. */
  frames = 0;
  readonly tab: SimTab;
  readonly relay: SimRelay;
  link: RelayLink | undefined;
  connection: Connection | undefined;
  readonly #ground: Ground;
  readonly #books: Books;
  /** The relay's log aliases. */
  readonly #logs = new Map<number, ReplicaId>();
  #upAtMs = 0;
  #downAtMs = 0;

  constructor(ground: Ground, books: Books, tab: SimTab, relay: SimRelay) {
    this.#ground = ground;
    this.#books = books;
    this.tab = tab;
    this.relay = relay;
    tab.wires.add(this);
    relay.wires.add(this);
  }

  up(frame: Uint8Array): void {
    this.#count(frame);
    if (frame[0] === storedNumber) this.#confirms(frame);
    if (this.halfOpen || !this.open) return;
    if (frame[0] === helloNumber) this.relay.lastHello = frame;
    this.#upAtMs = this.#arrival(this.#upAtMs, frame);
    this.relay.process.after(this.#upAtMs - this.#ground.nowMs, () => {
      if (!this.open || this.halfOpen) return;
      this.connection?.receive(frame);
      this.#weigh(frame, this.connection);
    });
  }

  down(frame: Uint8Array): void {
    this.#count(frame);
    if (frame[0] === aliasNumber) this.#announces(frame);
    if (this.halfOpen || !this.open) return;
    this.#downAtMs = this.#arrival(this.#downAtMs, frame);
    this.tab.actor.after(this.#downAtMs - this.#ground.nowMs, () => {
      if (!this.open || this.halfOpen) return;
      this.link?.connection.receive(frame);
      this.#weigh(frame, this.connection);
      this.tab.look();
    });
  }

  /** Drops the frames in flight. Each end notices after its own delay. */
  cut(): void {
    if (!this.open) return;
    this.open = false;
    this.relay.wires.delete(this);
    this.tab.wires.delete(this);
    const notice = (): number => this.#ground.dice.between(0, 50);
    this.relay.process.after(notice(), () => this.connection?.wireClosed(1006, "cut"));
    this.tab.actor.after(notice(), () => this.link?.connection.wireClosed(1006, "cut"));
  }

  /** Holds all frames for `forMs`, and then delivers them in order. */
  clog(forMs: number): void {
    const untilMs = this.#ground.nowMs + forMs;
    this.#upAtMs = Math.max(this.#upAtMs, untilMs);
    this.#downAtMs = Math.max(this.#downAtMs, untilMs);
  }

  /** Closes cleanly, so frames in flight still arrive. */
  close(): void {
    const { schedule, nowMs } = this.#ground;
    schedule.after(Math.max(this.#upAtMs, this.#downAtMs) - nowMs + 1, () => this.cut());
  }

  #arrival(afterMs: number, frame: Uint8Array): number {
    const { nowMs } = this.#ground;
    return Math.max(afterMs, nowMs + this.#ground.latency()) + frame.length / this.bytesPerMs;
  }

  /** Checks the queue limits after each large frame. */
  #weigh(frame: Uint8Array, connection: Connection | undefined): void {
    if (frame.length > weightyBytes && connection !== undefined) {
      this.#books.backlog(connection.sessions);
    }
  }

  #announces(frame: Uint8Array): void {
    const alias = decodeFrame(frame);
    if (!isMalformed(alias) && alias.type === "alias") this.#logs.set(alias.log, alias.replica);
  }

  /** Checks a device's acknowledgement of the relay's entries. */
  #confirms(frame: Uint8Array): void {
    const stored = decodeFrame(frame);
    if (isMalformed(stored) || stored.type !== "stored") return;
    for (const { yourLog, seq } of stored.logs) {
      const replica = this.#logs.get(yourLog);
      if (replica !== undefined) this.#books.confirmed(this.tab.device, replica, seq);
    }
  }

  #count(frame: Uint8Array): void {
    const type = frame[0] ?? 0;
    if (!pieceNumbers.has(type)) this.frames++;
    const { frames } = this.#ground;
    frames.set(type, (frames.get(type) ?? 0) + 1);
  }
}
