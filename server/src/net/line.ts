/**
 * One WebSocket within its limits, whatever is spoken on it. Memory stays bounded whatever the other
 * side does: what comes in too fast is not read for a while, what goes out too slowly is dropped or
 * ends it.
 */
import type { Duplex } from "node:stream";
import type { RawData, WebSocket } from "ws";
import type { Env } from "@skein/shared/env.ts";
import type { RelayLimits } from "../limits/limits.ts";
import type { Log } from "../base/log.ts";
import type { Meter } from "../base/meter.ts";
import { type Outgoing, type Outlet, type Pace, paces } from "./outgoing.ts";
import { type Rate, TokenBucket } from "../limits/token-bucket.ts";

/** Who speaks on a line. Whatever it throws ends this line and no other. */
export interface Speaker {
  /** Nothing more is heard or sent: it was closed from this side, though perhaps not yet there. */
  readonly ended: boolean;
  /** Comes within the limits. The bytes are the transport's: what outlives the call is copied. */
  onMessage(bytes: Uint8Array, isBinary: boolean): void;
  /** The other side sends more than it may: it should go, and come back after so long. */
  onTooFast(waitMs: number, words: string): void;
  /** It does not take what is sent: it should go, and may come back at once. */
  onTooSlow(): void;
  /** This relay ends: the other side should go, and come back after so long, 0 = at once. */
  onRestart(retryAfterMs: number): void;
  onTick(): void;
  /** The answer to `Line.ping`. */
  onPong?(): void;
  /** Final, whoever closed it. */
  onClosed(code: number): void;
}

/** What one line may bring, the same for all. */
export interface LineRates {
  readonly messages: Rate;
  readonly bytes: Rate;
}

export const lineRates = (limits: RelayLimits): LineRates => ({
  messages: { perSecond: limits.messagesPerSecond, burst: limits.messagesBurst },
  bytes: { perSecond: limits.bytesPerSecond, burst: limits.bytesBurst },
});

export interface LineOptions {
  /** Under which it is in the log. */
  readonly id: string;
  readonly ws: WebSocket;
  /** What `ws` was given to speak on. */
  readonly socket: Duplex;
  readonly outgoing: Outgoing;
  readonly env: Env;
  readonly limits: RelayLimits;
  readonly rates: LineRates;
  /** What may wait for its reader beside long messages; `limits.outBytesMax` holds in any case. */
  readonly outBytesMax: number;
  readonly meter: Meter;
  readonly log: Log;
  /** What came in counts for the address, too: in how many ms it may send again, 0 = now. */
  readonly charge: (messages: number, bytes: number) => Promise<number>;
  readonly onClosed: () => void;
  readonly onBug: (error: unknown) => void;
}

/** A document or a picture, which takes a while on any line. */
const longBytes = 262_144;

export class Line {
  readonly #options: LineOptions;
  readonly #ws: WebSocket;
  readonly #outlet: Outlet;
  // At hand for each message that goes out: every object on the way to them is a miss of the processor's cache.
  readonly #meter: Meter;
  /** What may wait now. */
  #allowedBytes: number;
  #speaker: Speaker | undefined;
  readonly #messages: TokenBucket;
  readonly #bytes: TokenBucket;
  /** Received and not yet charged to the address. */
  #owedMessages = 0;
  #owedBytes = 0;
  /** Something has come or gone since the last tick, or waits. */
  isBusy = true;
  #resuming: NodeJS.Timeout | undefined;
  #isSlow = false;
  #sentBytes = 0;
  /** Of the longest message since nothing waited. */
  #longestBytes = 0;
  /** The most that the other side was seen to have taken, and since when it is no more. */
  #takenBytes = 0;
  #takenSinceMs: number;

  constructor(options: LineOptions) {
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

  /** Sent, and not yet taken by the other side. */
  get waitingBytes(): number {
    return this.#outlet.waitingBytes;
  }

  /** Nothing more is heard or sent on it. */
  get ended(): boolean {
    return this.#speaker?.ended ?? true;
  }

  /** It was too fast and is not read just now. */
  get isPaused(): boolean {
    return this.#ws.isPaused;
  }

  open(speaker: Speaker): void {
    const { id, log, meter, onClosed } = this.#options;
    this.#speaker = speaker;
    this.#ws.on("message", (data, isBinary) => this.#received(data, isBinary));
    // Below the protocol, answered by `ws` itself, and no cheaper for that.
    for (const event of ["ping", "pong"] as const) this.#ws.on(event, () => this.#count(0));
    this.#ws.on("error", (error) => {
      meter.broken.add("code" in error ? String(error.code) : error.name);
      log.info({ connection: id, error }, "broken");
    });
    if (speaker.onPong !== undefined) this.#ws.on("pong", () => speaker.onPong?.());
    this.#ws.on("close", (code) => {
      clearTimeout(this.#resuming);
      onClosed();
      speaker.onClosed(code);
    });
    log.info({ connection: id }, "opened");
  }

  /** A binary message; nobody may write into its array again. A lossy one is lost where much waits already. */
  send(message: Uint8Array, pace: Pace = paces.answer): void {
    if (this.#isSlow) return;
    if (pace === paces.lossy && this.#outlet.isBehindBy(this.#options.limits.outWhisperBytes)) {
      return this.#meter.whispersLost.add("slow_reader");
    }
    if (this.#outlet.isBehindBy(this.#allowedBytes)) return this.tooSlow();
    this.isBusy = true;
    if (message.length >= longBytes) this.#allow(message.length);
    this.#sentBytes += message.length;
    this.#meter.sent(message);
    this.#outlet.send(message, pace);
  }

  /** Whether anything was written since this was asked last. What only waits for its round does not count. */
  hasSpoken(): boolean {
    const { hasWritten } = this.#outlet;
    this.#outlet.hasWritten = false;
    return hasWritten;
  }

  get spokenAtMs(): number {
    return this.#outlet.writtenAtMs;
  }

  /** Asks, below what is spoken, whether the other side is there. */
  ping(): void {
    if (this.#ws.readyState === this.#ws.OPEN) this.#ws.ping();
  }

  /** Begins the closing handshake after what was sent; the words are for the other side's developers. */
  close(code: number, words = ""): void {
    clearTimeout(this.#resuming);
    this.#meter.closed.add(`${code}`);
    this.#ws.resume();
    this.#outlet.close(code, words);
  }

  cut(): void {
    this.#ws.terminate();
  }

  /** False if it was on its way out already. */
  restart(retryAfterMs: number): boolean {
    if (this.#speaker === undefined || this.#speaker.ended) return false;
    this.#guard((speaker) => speaker.onRestart(retryAfterMs));
    return true;
  }

  /** The reader does not keep up. */
  tooSlow(): void {
    if (this.#isSlow) return;
    this.#isSlow = true;
    // Not from within a step that is sending: ending a conversation is a step of its own.
    queueMicrotask(() => this.#guard((speaker) => speaker.onTooSlow()));
  }

  tick(nowMs: number): void {
    const { limits } = this.#options;
    this.#guard((speaker) => speaker.onTick());
    this.#settle();
    const waiting = this.waitingBytes;
    if (waiting === 0) {
      this.#longestBytes = 0;
      this.#allowedBytes = this.#options.outBytesMax;
    }
    this.isBusy = waiting > 0;
    const taken = this.#sentBytes - waiting;
    // What waits has headers and costs more than its bytes, and `ws` puts its own answers there: only more than ever is progress.
    if (taken > this.#takenBytes || waiting === 0) {
      this.#takenBytes = taken;
      this.#takenSinceMs = nowMs;
    }
    const stalled = nowMs - this.#takenSinceMs >= limits.outStallMs;
    if (stalled && waiting > limits.outStallBytes) this.tooSlow();
  }

  /** A long message is no sign of a slow reader, nor is what comes while it is on its way. */
  #allow(bytes: number): void {
    this.#longestBytes = Math.max(this.#longestBytes, bytes);
    const mostBytes = this.#options.limits.outBytesMax + this.#longestBytes;
    this.#allowedBytes = Math.min(this.#allowedBytes + bytes, mostBytes);
  }

  #received(data: RawData, isBinary: boolean): void {
    const bytes = bytesOf(data);
    if (this.#count(bytes.length)) this.#guard((speaker) => speaker.onMessage(bytes, isBinary));
  }

  /** False if it was one too many. */
  #count(bytes: number): boolean {
    const speaker = this.#speaker;
    if (speaker === undefined || speaker.ended) return false;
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
      speaker.onTooFast(messagesWaitMs, "too many frames at once");
      return false;
    }
    this.#pause(Math.max(messagesWaitMs, this.#bytes.take(bytes, now)));
    return true;
  }

  /** Lets TCP slow the other side down until the debt is refilled. */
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
      this.#guard((speaker) => speaker.onTooFast(waitMs, "too much from this address at once"));
    }, this.#options.onBug);
  }

  #guard(step: (speaker: Speaker) => void): void {
    const speaker = this.#speaker;
    if (speaker === undefined || speaker.ended) return;
    try {
      step(speaker);
    } catch (error) {
      this.#options.onBug(error);
      this.cut();
    }
  }
}

/**
 * A plain view of a message. A `Buffer` would do more than a `Uint8Array` and, where they share a
 * name, something else: its `slice` is a view, which the core takes for a copy.
 */
function bytesOf(data: RawData): Uint8Array {
  if (data instanceof ArrayBuffer) return new Uint8Array(data);
  const buffer = Array.isArray(data) ? Buffer.concat(data) : data;
  return new Uint8Array(buffer.buffer, buffer.byteOffset, buffer.byteLength);
}
