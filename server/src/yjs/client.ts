/**
 * One client connection of a Yjs room, speaking the y-websocket protocol. Any violation closes the
 * connection, with a code that says whether to reconnect.
 */
import type { Env } from "@skein/shared/env.ts";
import type { Line, Speaker } from "../net/line.ts";
import type { RelayLimits } from "../limits/limits.ts";
import { type Pace, paces } from "../net/outgoing.ts";
import type { AwarenessSource } from "./awareness.ts";
import { closeCodes, type CloseCode, encodeDenied, silence } from "./protocol.ts";

/** The part of a connection that a client needs. */
export type YjsLine = Pick<Line, "send" | "close" | "ping">;

export interface ClientHost {
  receive(client: YjsClient, message: Uint8Array): void;
  leave(client: YjsClient): void;
}

export interface ClientOptions {
  readonly line: YjsLine;
  readonly host: ClientHost;
  readonly env: Env;
  readonly limits: RelayLimits;
}

export class YjsClient implements Speaker, AwarenessSource {
  awarenessBytes = 0;
  readonly #options: ClientOptions;
  #ended = false;
  /** Activity since the last tick. Flags avoid reading the clock for each message. */
  #hasSent = false;
  #hasHeard = false;
  #sentAtMs: number;
  #heardAtMs: number;
  #pingedAtMs: number;

  constructor(options: ClientOptions) {
    this.#options = options;
    const now = options.env.clock.now();
    this.#sentAtMs = now;
    this.#heardAtMs = now;
    this.#pingedAtMs = now;
  }

  get ended(): boolean {
    return this.#ended;
  }

  send(message: Uint8Array, pace: Pace = paces.answer): void {
    if (this.#ended) return;
    this.#hasSent = true;
    this.#options.line.send(message, pace);
  }

  end(code: CloseCode, words: string): void {
    if (this.#ended) return;
    this.#ended = true;
    this.#options.line.close(code, words);
    this.#options.host.leave(this);
  }

  // `Speaker`

  onMessage(bytes: Uint8Array, isBinary: boolean): void {
    this.onPong();
    if (isBinary) this.#options.host.receive(this, bytes);
    else this.end(closeCodes.malformed, "a text message");
  }

  onPong(): void {
    this.#hasHeard = true;
  }

  onTooFast(_waitMs: number, words: string): void {
    this.end(closeCodes.tryAgainLater, words);
  }

  onTooSlow(): void {
    this.end(closeCodes.tryAgainLater, "too much waits to be read");
  }

  onRestart(): void {
    this.end(closeCodes.restart, "the relay restarts");
  }

  onTick(): void {
    const { env, limits, line } = this.#options;
    const now = env.clock.now();
    if (this.#hasSent) this.#sentAtMs = now;
    if (this.#hasHeard) this.#heardAtMs = now;
    this.#hasSent = false;
    this.#hasHeard = false;
    if (now - this.#heardAtMs >= limits.yjsDeadAfterMs) {
      return this.end(closeCodes.tryAgainLater, "nothing was heard for too long");
    }
    if (now - this.#sentAtMs >= limits.yjsSilenceMs) this.send(silence);
    if (now - Math.max(this.#heardAtMs, this.#pingedAtMs) >= limits.yjsPingAfterMs) {
      this.#pingedAtMs = now;
      line.ping();
    }
    return undefined;
  }

  onClosed(): void {
    if (this.#ended) return;
    this.#ended = true;
    this.#options.host.leave(this);
  }
}

/**
 * Sends a "permission denied" message, which clients display, and closes after a delay. The delay
 * is needed because y-websocket before 3.1 reconnects immediately after any close code.
 */
export class DeniedClient implements Speaker {
  readonly ended = true;

  constructor(line: YjsLine, code: CloseCode, words: string, afterMs: number) {
    line.send(encodeDenied(words));
    setTimeout(() => line.close(code, words), afterMs).unref();
  }

  onMessage(): void {}
  onTooFast(): void {}
  onTooSlow(): void {}
  onRestart(): void {}
  onTick(): void {}
  onClosed(): void {}
}
