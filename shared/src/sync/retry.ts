/**
 * Decides when to reconnect, for every kind of connection. It uses exponential backoff with full
 * jitter (Brooker, "Exponential backoff and jitter", AWS 2015). The peer can ask for a longer delay
 * or refuse permanently. The backoff resets after a stable connection.
 *
 *   ready ──connected──▶ up ──ended──▶ waiting ──due──▶ may connect
 *                         └──ended permanently──▶ refused (until `reset`)
 */
import type { Env } from "../env.ts";
import { type Code, returnAfter } from "../protocol/codes.ts";
import type { Ending } from "./connection.ts";

/**
 * The maximum delay after a stable connection ends. The relay has probably stopped, and a load
 * balancer already has another. Users would notice a longer delay, and a shorter one would not
 * spread out thousands of clients.
 */
const reconnectDelayMsMax = 100;
const firstDelayMsMax = 500;
const delayMsMax = 30_000;
const minuteMs = 60_000;
/**
 * A connection that lasts this long resets the backoff. It is short because the relays of a cluster
 * restart in sequence. A client that is repeatedly dropped right after connecting still backs off.
 */
const stableAfterMs = 1_500;

export type RetryState =
  | { readonly kind: "ready" }
  | { readonly kind: "up"; readonly sinceMs: number }
  | {
      readonly kind: "waiting";
      readonly untilMs: number;
      readonly code: Code;
      readonly detail: string;
    }
  | { readonly kind: "refused"; readonly code: Code; readonly detail: string };

export class Retry {
  readonly #env: Env;
  #state: RetryState = { kind: "ready" };
  #failures = 0;

  constructor(env: Env) {
    this.#env = env;
  }

  get state(): RetryState {
    return this.#state;
  }

  /** Whether a connection may be opened now. */
  get due(): boolean {
    if (this.#state.kind === "ready") return true;
    return this.#state.kind === "waiting" && this.#env.clock.now() >= this.#state.untilMs;
  }

  connected(): void {
    this.#state = { kind: "up", sinceMs: this.#env.clock.now() };
  }

  ended(end: Pick<Ending, "code" | "retryAfterMs" | "detail">): void {
    const { code, retryAfterMs, detail } = end;
    const now = this.#env.clock.now();
    const hasLasted = this.#state.kind === "up" && now - this.#state.sinceMs >= stableAfterMs;
    if (hasLasted) this.#failures = 0;
    if (retryAfterMs === 0 && returnAfter[code] === "when something changed") {
      this.#state = { kind: "refused", code, detail };
      return;
    }
    const backoffMs = Math.min(delayMsMax, firstDelayMsMax * 2 ** Math.min(this.#failures, 16));
    const ceiling = hasLasted ? reconnectDelayMsMax : backoffMs;
    if (!hasLasted) this.#failures++;
    const least =
      retryAfterMs > 0 ? retryAfterMs : returnAfter[code] === "after a minute" ? minuteMs : 0;
    const untilMs = now + least + Math.ceil(this.#env.random.fraction() * ceiling);
    this.#state = { kind: "waiting", untilMs, code, detail };
  }

  /** Allows an immediate retry, after a user request, a network change or an update. */
  reset(): void {
    if (this.#state.kind !== "up") this.#state = { kind: "ready" };
  }
}
