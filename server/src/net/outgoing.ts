/**
 * Batches outgoing WebSocket messages, because a socket write costs about the same at any size.
 * Messages sent in one event loop turn are written together at its end, or after a delay if the
 * relay is short of CPU time. Server frames are not masked, so sockets that are sent the same
 * messages share one buffer. Each message is still its own frame (RFC 6455, section 5).
 */
import type { Duplex } from "node:stream";
import type { WebSocket } from "ws";
import { BatchDelay } from "./batch-delay.ts";

/** How long a message may wait on a busy relay. An urgent one flushes those before it. */
export const paces = {
  /** A reply that the client is waiting for. */
  answer: 0,
  /** Changes made by other clients. */
  news: 1,
  /** Messages that may be dropped, such as cursors. */
  lossy: 2,
} as const;
export type Pace = (typeof paces)[keyof typeof paces];

/** Longer messages are not copied, since that would cost more than another write chunk. */
const copiedBytesMax = 16_384;

/** The memory overhead of a queued write, about thirty times the size of a keystroke's message. */
const waitingWriteBytes = 768;

/** Lossy messages wait this many times as long as `paces.news`. */
const lossyDelayFactor = 2.5;

/** The write scheduler shared by all sockets of a server. */
export class Outgoing {
  #emptyBatch = new Batch(undefined, new Uint8Array(0));
  readonly #delay: BatchDelay;
  readonly #roundsByPace: readonly [Rounds, Rounds, Rounds];

  constructor(delay: BatchDelay = new BatchDelay()) {
    this.#delay = delay;
    const write = (outlets: readonly Outlet[]): void => this.#write(outlets);
    this.#roundsByPace = [
      new Rounds(() => 0, write),
      new Rounds(() => delay.ms, write),
      new Rounds(() => delay.ms * lossyDelayFactor, write),
    ];
  }

  /** @param socket underlies `ws`, which also writes whole pong and close frames to it. */
  outlet(ws: WebSocket, socket: Duplex): Outlet {
    return new Outlet(this, ws, socket);
  }

  /** Returns the batch with one more message. */
  add(batch: Batch | undefined, payload: Uint8Array): Batch {
    this.#delay.count(1);
    return (batch ?? this.#emptyBatch).and(payload);
  }

  /** Schedules a flush of the outlet. */
  fill(outlet: Outlet, pace: Pace): void {
    this.#roundsByPace[pace].add(outlet);
  }

  #write(outlets: readonly Outlet[]): void {
    this.#emptyBatch = new Batch(undefined, this.#emptyBatch.payload);
    for (const outlet of outlets) outlet.flush();
    this.#delay.update();
  }
}

/** Flushes a group of outlets together, at the end of the turn or a delay after the last round. */
class Rounds {
  readonly #delayMs: () => number;
  readonly #write: (outlets: readonly Outlet[]) => void;
  #outlets: Outlet[] = [];
  #endedMs = Number.NEGATIVE_INFINITY;

  constructor(delayMs: () => number, write: (outlets: readonly Outlet[]) => void) {
    this.#delayMs = delayMs;
    this.#write = write;
  }

  add(outlet: Outlet): void {
    if (this.#outlets.push(outlet) > 1) return;
    const waitMs = this.#endedMs + this.#delayMs() - performance.now();
    if (waitMs > 0) setTimeout(() => this.#round(), Math.ceil(waitMs));
    else setImmediate(() => this.#round());
  }

  #round(): void {
    const outlets = this.#outlets;
    this.#outlets = [];
    this.#write(outlets);
    this.#endedMs = performance.now();
  }
}

/** The send queue of one WebSocket. All messages on that socket must go through it. */
export class Outlet {
  /** `performance.now()` of the last write. */
  writtenAtMs: number = Number.NEGATIVE_INFINITY;
  readonly #outgoing: Outgoing;
  readonly #ws: WebSocket;
  readonly #socket: Duplex;
  #batch: Batch | undefined;
  /** The most urgent priority in the batch. */
  #pace: Pace = paces.answer;
  /** The bytes queued after the last write. Asking the socket would cost as much as a send. */
  #leftBytes = 0;
  /** Writes queued behind another write. */
  #waitingWrites = 0;

  constructor(outgoing: Outgoing, ws: WebSocket, socket: Duplex) {
    this.#outgoing = outgoing;
    this.#ws = ws;
    this.#socket = socket;
  }

  /** The memory used by messages that the operating system has not accepted yet. */
  get waitingBytes(): number {
    const writtenBytes = this.#socket.writableLength + this.#waitingWrites * waitingWriteBytes;
    return writtenBytes + (this.#batch?.bytes ?? 0);
  }

  /** Whether more than `bytes` are queued that the operating system will not accept. */
  isBehindBy(bytes: number): boolean {
    if (this.#leftBytes + (this.#batch?.bytes ?? 0) <= bytes) return false;
    // Flush first, since bytes that were never written do not show a slow client.
    this.flush();
    this.#leftBytes = this.waitingBytes;
    return this.#leftBytes > bytes;
  }

  /**
   * Queues a binary message without copying it, so the array must not be modified afterwards. An
   * array that is sent on many sockets is framed only once.
   */
  send(payload: Uint8Array, pace: Pace): void {
    if (this.#batch === undefined || pace < this.#pace) {
      this.#outgoing.fill(this, pace);
      this.#pace = pace;
    }
    this.#batch = this.#outgoing.add(this.#batch, payload);
  }

  /** Flushes pending messages and starts the closing handshake. */
  close(code: number, reason = ""): void {
    this.flush();
    this.#ws.close(code, reason);
  }

  /** Writes the queued messages to the socket. */
  flush(): void {
    const batch = this.#batch;
    this.#batch = undefined;
    // Nothing may follow a close frame.
    if (batch === undefined || this.#ws.readyState !== this.#ws.OPEN) return;
    this.writtenAtMs = performance.now();
    const pieces = batch.pieces();
    const waits = this.#socket.writableLength > 0;
    if (pieces.length > 1) this.#socket.cork();
    for (const piece of pieces) {
      if (waits) this.#writeBehind(piece);
      else this.#socket.write(piece);
    }
    if (pieces.length > 1) this.#socket.uncork();
    this.#leftBytes = this.waitingBytes;
  }

  #writeBehind(piece: Uint8Array): void {
    // Copy a short piece, or it would keep Node's whole pool buffer alive while it is queued.
    const own = piece.length < Buffer.poolSize ? new Uint8Array(piece) : piece;
    this.#waitingWrites++;
    this.#socket.write(own, () => this.#waitingWrites--);
  }
}

/**
 * A linked list of messages. Each node caches its latest successor, so sockets that are sent the
 * same sequence share the same batch.
 */
class Batch {
  readonly before: Batch | undefined;
  readonly payload: Uint8Array;
  /** The total size of all messages, including frame headers. */
  readonly bytes: number;
  #next: Batch | undefined;
  #pieces: readonly Uint8Array[] | undefined;

  constructor(before: Batch | undefined, payload: Uint8Array) {
    this.before = before;
    this.payload = payload;
    this.bytes =
      before === undefined ? 0 : before.bytes + headerLength(payload.length) + payload.length;
  }

  and(payload: Uint8Array): Batch {
    if (this.#next?.payload !== payload) this.#next = new Batch(this, payload);
    return this.#next;
  }

  /** The buffers to write, built once. */
  pieces(): readonly Uint8Array[] {
    return (this.#pieces ??= this.#frame());
  }

  #frame(): Uint8Array[] {
    const payloads = payloadsOf(this);
    let copiedBytes = 0;
    for (const { length } of payloads) {
      copiedBytes += headerLength(length) + (length > copiedBytesMax ? 0 : length);
    }
    const pieces: Uint8Array[] = [];
    const copied = Buffer.allocUnsafe(copiedBytes);
    let begun = 0;
    let at = 0;
    for (const payload of payloads) {
      at = writeHeader(copied, at, payload.length);
      if (payload.length > copiedBytesMax) {
        pieces.push(copied.subarray(begun, at), payload);
        begun = at;
      } else {
        copied.set(payload, at);
        at += payload.length;
      }
    }
    if (begun < at) pieces.push(copied.subarray(begun, at));
    return pieces;
  }
}

function payloadsOf(last: Batch): Uint8Array[] {
  const payloads: Uint8Array[] = [];
  for (let batch = last; batch.before !== undefined; batch = batch.before) {
    payloads.push(batch.payload);
  }
  return payloads.reverse();
}

const headerLength = (length: number): number => (length < 126 ? 2 : length < 0x1_0000 ? 4 : 10);

/** Writes the header of an unmasked, unfragmented binary frame. Returns the payload's offset. */
function writeHeader(into: Buffer, at: number, length: number): number {
  into[at] = 0x82;
  if (length < 126) into[at + 1] = length;
  else if (length < 0x1_0000) {
    into[at + 1] = 126;
    into.writeUInt16BE(length, at + 2);
  } else {
    into[at + 1] = 127;
    into.writeBigUInt64BE(BigInt(length), at + 2);
  }
  return at + headerLength(length);
}
