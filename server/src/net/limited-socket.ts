/**
 * Enforces the limits of one WebSocket connection, for any protocol, so that memory stays bounded.
 * Reading is paused if the client sends too fast. If it reads too slowly, messages are dropped or
 * it is disconnected.
 */
import type { Duplex } from "node:stream";
import type { RawData, WebSocket } from "ws";
import type { Env } from "@skein/shared/env.ts";
import type { RelayLimits } from "../limits/limits.ts";
import type { Log } from "../base/log.ts";
import type { Meter } from "../base/meter.ts";
import { type Outgoing, type Outlet, type Pace, paces } from "./outgoing.ts";
import { type Rate, TokenBucket } from "../limits/token-bucket.ts";

/** The protocol handler of a connection. An exception from it closes only this connection. */
export interface ProtocolHandler {
  /** True once the relay has closed its side. Nothing more is received or sent. */
  readonly ended: boolean;
  /** The transport owns the bytes, so copy anything that must outlive the call. */
  onMessage(bytes: Uint8Array, isBinary: boolean): void;
  /** The client exceeded a rate limit. Disconnect it and tell it to wait `waitMs`. */
  onTooFast(waitMs: number, reason: string): void;
  /** The client is not reading fast enough. Disconnect it. It may reconnect immediately. */
  onTooSlow(): void;
  /** The relay is stopping or shedding load. Disconnect, and have the client wait this long. */
  onRestart(retryAfterMs: number): void;
  onTick(): void;
  /** The reply to `LimitedSocket.ping`. */
  onPong?(): void;
  /** The last call, whichever side closed the connection. */
  onClosed(code: number): void;
}

/** The incoming rate limits of each connection. */
export interface SocketRates {
  readonly messages: Rate;
  readonly bytes: Rate;
}

export const socketRates = (limits: RelayLimits): SocketRates => ({
  messages: { perSecond: limits.messagesPerSecond, burst: limits.messagesBurst },
  bytes: { perSecond: limits.bytesPerSecond, burst: limits.bytesBurst },
});

export interface LimitedSocketOptions {
  /** The connection's id in the log. */
  readonly id: string;
  readonly ws: WebSocket;
  /** The socket underneath `ws`. */
  readonly socket: Duplex;
  readonly outgoing: Outgoing;
  readonly env: Env;
  readonly limits: RelayLimits;
  readonly rates: SocketRates;
  /** The unread limit. Long messages raise it, up to `limits.outBytesMax` plus the longest. */
  readonly outBytesMax: number;
  readonly meter: Meter;
  readonly log: Log;
  /** Charges traffic to the client's address. Returns the ms until it may send again, or 0. */
  readonly charge: (messages: number, bytes: number) => Promise<number>;
  readonly onClosed: () => void;
  readonly onBug: (error: unknown) => void;
}

/** A message of this size, such as a document or image, takes a while on any link. */
const longBytes = 262_144;

export class LimitedSocket {
  readonly #options: LimitedSocketOptions;
  readonly #ws: WebSocket;
  readonly #outlet: Outlet;
  // Copied from the options to avoid CPU cache misses on every send.
  readonly #meter: Meter;
  /** The current limit on unread bytes. */
  #allowedBytes: number;
  #handler: ProtocolHandler | undefined;
  readonly #messages: TokenBucket;
  readonly #bytes: TokenBucket;
  /** Received and not yet charged to the address. */
  #owedMessages = 0;
  #owedBytes = 0;
  /** True if there was traffic since the last tick, or bytes are still unread. */
  isBusy = true;
  #resuming: NodeJS.Timeout | undefined;
  #isSlow = false;
  #sentBytes = 0;
  /** The longest message since the send queue was last empty. */
  #longestBytes = 0;
  /** The most bytes that the client is known to have read, and when that number last grew. */
  #takenBytes = 0;
  #takenSinceMs: number;

  constructor(options: LimitedSocketOptions) {
    this.#options = options;
    const { ws, socket, outgoing, rates, env } = options;
    this.#ws = ws;
    this.#outlet = outgoing.outlet(ws, socket);
    this.#meter = options.meter;
    this.#allowedBytes = options.outBytesMax;
    const now = env.clock.now();
    this.#takenSinceMs = now;
    this.#messages = new TokenBucket(rates.messages, now);
    this.#bytes = new TokenBucket(rates.bytes, now);
  }

  /** Bytes sent but not yet read by the client. */
  get waitingBytes(): number {
    return this.#outlet.waitingBytes;
  }

  /** True once nothing more is received or sent. */
  get ended(): boolean {
    return this.#handler?.ended ?? true;
  }

  /** True while reading is paused by a rate limit. */
  get isPaused(): boolean {
    return this.#ws.isPaused;
  }

  open(handler: ProtocolHandler): void {
    const { id, log, meter, onClosed } = this.#options;
    this.#handler = handler;
    this.#ws.on("message", (data, isBinary) => this.#received(data, isBinary));
    // `ws` handles control frames itself, but they count toward the rate limits.
    for (const event of ["ping", "pong"] as const) this.#ws.on(event, () => this.#count(0));
    this.#ws.on("error", (error) => {
      meter.broken.add("code" in error ? String(error.code) : error.name);
      log.info({ connection: id, error }, "broken");
    });
    if (handler.onPong !== undefined) this.#ws.on("pong", () => handler.onPong?.());
    this.#ws.on("close", (code) => {
      clearTimeout(this.#resuming);
      onClosed();
      handler.onClosed(code);
    });
    log.info({ connection: id }, "opened");
  }

  /**
   * Sends a message, which must not change afterwards. A lossy one is dropped for a slow client.
   */
  send(message: Uint8Array, pace: Pace = paces.answer): void {
    if (this.#isSlow) return;
    if (pace === paces.lossy && this.#outlet.isBehindBy(this.#options.limits.outEphemeralBytes)) {
      return this.#meter.ephemeralsLost.add("slow_reader");
    }
    if (this.#outlet.isBehindBy(this.#allowedBytes)) return this.tooSlow();
    this.isBusy = true;
    if (message.length >= longBytes) this.#allow(message.length);
    this.#sentBytes += message.length;
    this.#meter.sent(message);
    this.#outlet.send(message, pace);
  }

  /** `performance.now()` of the last write. Batched messages do not count yet. */
  get spokenAtMs(): number {
    return this.#outlet.writtenAtMs;
  }

  /** Sends a WebSocket ping. */
  ping(): void {
    if (this.#ws.readyState === this.#ws.OPEN) this.#ws.ping();
  }

  /**
   * Flushes pending messages and starts the closing handshake. The reason is for client developers.
   */
  close(code: number, reason = ""): void {
    clearTimeout(this.#resuming);
    this.#meter.closed.add(`${code}`);
    this.#ws.resume();
    this.#outlet.close(code, reason);
  }

  cut(): void {
    this.#ws.terminate();
  }

  /** Tells the client to reconnect. Returns false if the connection was already closing. */
  restart(retryAfterMs: number): boolean {
    if (this.#handler === undefined || this.#handler.ended) return false;
    this.#guard((handler) => handler.onRestart(retryAfterMs));
    return true;
  }

  /** Disconnects a client that reads too slowly. */
  tooSlow(): void {
    if (this.#isSlow) return;
    this.#isSlow = true;
    // Deferred, because the handler may be in the middle of sending and must not be re-entered.
    queueMicrotask(() => this.#guard((handler) => handler.onTooSlow()));
  }

  tick(nowMs: number): void {
    const { limits } = this.#options;
    this.#guard((handler) => handler.onTick());
    this.#settle();
    const waiting = this.waitingBytes;
    if (waiting === 0) {
      this.#longestBytes = 0;
      this.#allowedBytes = this.#options.outBytesMax;
    }
    this.isBusy = waiting > 0;
    const taken = this.#sentBytes - waiting;
    // `waiting` includes overhead, so `taken` can fall. Only a new maximum is progress.
    if (taken > this.#takenBytes || waiting === 0) {
      this.#takenBytes = taken;
      this.#takenSinceMs = nowMs;
    }
    const stalled = nowMs - this.#takenSinceMs >= limits.outStallMs;
    if (stalled && waiting > limits.outStallBytes) this.tooSlow();
  }

  /**
   * Raises the limit, so that a long message and those behind it do not look like a slow client.
   */
  #allow(bytes: number): void {
    this.#longestBytes = Math.max(this.#longestBytes, bytes);
    const mostBytes = this.#options.limits.outBytesMax + this.#longestBytes;
    this.#allowedBytes = Math.min(this.#allowedBytes + bytes, mostBytes);
  }

  #received(data: RawData, isBinary: boolean): void {
    const bytes = bytesOf(data);
    if (this.#count(bytes.length)) this.#guard((handler) => handler.onMessage(bytes, isBinary));
  }

  /** Counts an incoming message. Returns false if it must be discarded. */
  #count(bytes: number): boolean {
    const handler = this.#handler;
    if (handler === undefined || handler.ended) return false;
    const { limits, env, meter } = this.#options;
    const now = env.clock.now();
    this.isBusy = true;
    meter.received(bytes);
    this.#owedMessages++;
    this.#owedBytes += bytes;
    const { sliceMessages, sliceBytes } = limits;
    if (this.#owedMessages >= sliceMessages || this.#owedBytes >= sliceBytes) this.#settle();

    const messagesWaitMs = this.#messages.take(1, now);
    if (messagesWaitMs > limits.messagesDebtMs) {
      handler.onTooFast(messagesWaitMs, "too many frames at once");
      return false;
    }
    this.#pause(Math.max(messagesWaitMs, this.#bytes.take(bytes, now)));
    return true;
  }

  /** Pauses reading, so that TCP slows the client down until its debt is repaid. */
  #pause(ms: number): void {
    if (ms === 0) return;
    if (!this.isPaused) this.#meter.pauses++;
    clearTimeout(this.#resuming);
    this.#ws.pause();
    this.#resuming = setTimeout(() => this.#ws.resume(), ms);
  }

  #settle(): void {
    const [messages, bytes] = [this.#owedMessages, this.#owedBytes];
    if (messages === 0) return;
    this.#owedMessages = 0;
    this.#owedBytes = 0;
    this.#options.charge(messages, bytes).then((waitMs) => {
      if (waitMs === 0) return;
      this.#guard((handler) => handler.onTooFast(waitMs, "too much from this address at once"));
    }, this.#options.onBug);
  }

  #guard(step: (handler: ProtocolHandler) => void): void {
    const handler = this.#handler;
    if (handler === undefined || handler.ended) return;
    try {
      step(handler);
    } catch (error) {
      this.#options.onBug(error);
      this.cut();
    }
  }
}

/** Returns a plain view, because the sync code expects `slice` to copy, unlike a `Buffer`'s. */
function bytesOf(data: RawData): Uint8Array {
  if (data instanceof ArrayBuffer) return new Uint8Array(data);
  const buffer = Array.isArray(data) ? Buffer.concat(data) : data;
  return new Uint8Array(buffer.buffer, buffer.byteOffset, buffer.byteLength);
}
