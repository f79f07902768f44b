/**
 * What goes out on WebSockets. A server's messages are not masked, so the same bytes serve every
 * reader, and a write to a socket costs about the same whatever it holds. So all that one turn of the
 * event loop sends on a socket is written at its end, at once, and sockets that are sent the same
 * share its bytes. A relay that is short of CPU time writes in rounds, and what comes between two goes
 * together. Every message stays a frame of its own (RFC 6455, section 5).
 */
import type { Duplex } from "node:stream";
import type { WebSocket } from "ws";
import { BatchDelay } from "./batch-delay.ts";

/** How long a message may wait on a busy relay; the least patient takes along what waits before it. */
export const paces = {
  /** Somebody has asked for it, and does nothing until it is there. */
  answer: 0,
  /** What others have written. */
  news: 1,
  /** What may be lost, as others' cursors. */
  lossy: 2,
} as const;
export type Pace = (typeof paces)[keyof typeof paces];

/** Longer messages are written as they are: copying them costs more than another piece of a write. */
const copiedBytesMax = 16_384;

/** What a write that waits takes of memory beside its bytes: for a typed letter thirty times as much as they. */
const waitingWriteBytes = 768;

/** Lossy messages wait this many times as long as news. */
const lossyDelayFactor = 2.5;

/** One for all sockets of a server. */
export class Outgoing {
  #nothing = new Batch(undefined, new Uint8Array(0));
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

  /** @param socket what `ws` was given: it writes its own frames there (pong, close), each whole. */
  outlet(ws: WebSocket, socket: Duplex): Outlet {
    return new Outlet(this, ws, socket);
  }

  /** What waits with one message more. */
  add(batch: Batch | undefined, payload: Uint8Array): Batch {
    this.#delay.count(1);
    return (batch ?? this.#nothing).and(payload);
  }

  /** The outlet has something to write. */
  fill(outlet: Outlet, pace: Pace): void {
    this.#roundsByPace[pace].add(outlet);
  }

  #write(outlets: readonly Outlet[]): void {
    this.#nothing = new Batch(undefined, this.#nothing.payload);
    for (const outlet of outlets) outlet.flush();
    this.#delay.update();
  }
}

/** Outlets that are written to together: at the end of the turn, or after a delay since the last round. */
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

/** The way out of one WebSocket. Nothing else may send messages on it. */
export class Outlet {
  /** Set by each write. Who wants to know of the next takes it back. */
  hasWritten = false;
  /** `performance.now()` of the last write. */
  writtenAtMs: number = Number.NEGATIVE_INFINITY;
  readonly #outgoing: Outgoing;
  readonly #ws: WebSocket;
  readonly #socket: Duplex;
  #batch: Batch | undefined;
  /** Of the least patient in the batch. */
  #pace: Pace = paces.answer;
  /** What the system had not taken after the last write: asking the socket costs as much as a message. */
  #leftBytes = 0;
  /** Writes that wait behind another. */
  #waitingWrites = 0;

  constructor(outgoing: Outgoing, ws: WebSocket, socket: Duplex) {
    this.#outgoing = outgoing;
    this.#ws = ws;
    this.#socket = socket;
  }

  /** What it takes to keep all that is sent and not yet taken by the system. */
  get waitingBytes(): number {
    const writtenBytes = this.#socket.writableLength + this.#waitingWrites * waitingWriteBytes;
    return writtenBytes + (this.#batch?.bytes ?? 0);
  }

  /** Whether more than so many bytes are sent that the system does not take. */
  isBehindBy(bytes: number): boolean {
    if (this.#leftBytes + (this.#batch?.bytes ?? 0) <= bytes) return false;
    // What it was not offered yet says nothing of the reader.
    this.flush();
    this.#leftBytes = this.waitingBytes;
    return this.#leftBytes > bytes;
  }

  /**
   * A binary message. The array is not copied before it is written, if at all: nobody may write into
   * it again. Who sends the same array on many sockets has it framed once.
   */
  send(payload: Uint8Array, pace: Pace): void {
    if (this.#batch === undefined || pace < this.#pace) {
      this.#outgoing.fill(this, pace);
      this.#pace = pace;
    }
    this.#batch = this.#outgoing.add(this.#batch, payload);
  }

  /** Begins the closing handshake after what was sent. */
  close(code: number, words = ""): void {
    this.flush();
    this.#ws.close(code, words);
  }

  /** Writes what was sent. */
  flush(): void {
    const batch = this.#batch;
    this.#batch = undefined;
    // After a close frame nothing may follow.
    if (batch === undefined || this.#ws.readyState !== this.#ws.OPEN) return;
    this.hasWritten = true;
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
    // A short piece lies in a buffer of Node's pool, and while it waits it would keep all of that alive.
    const own = piece.length < Buffer.poolSize ? new Uint8Array(piece) : piece;
    this.#waitingWrites++;
    this.#socket.write(own, () => this.#waitingWrites--);
  }
}

/**
 * Messages in their order, as a list that grows at its end and remembers who came next: sockets that are
 * sent the same one after the other hold the same batch.
 */
class Batch {
  readonly before: Batch | undefined;
  readonly payload: Uint8Array;
  /** Of all messages, framed. */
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

  /** What to write, made once. */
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

/** A whole binary message, not masked; returns where its payload begins. */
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
