/**
 * A circuit breaker (Nygard, "Release It!"). It fails fast while a server is unresponsive, and
 * avoids a rush of calls when the server recovers.
 *
 *            consecutive failures         the pause is over
 *   closed ─────────────────────▶ open ─────────────────────▶ probing
 *     ▲                            ▲                              │
 *     │                            └────────── it fails ──────────┤
 *     └───────────────────────── it succeeds ─────────────────────┘
 *
 * While it is open or probing, other calls are rejected immediately.
 */
import type { Clock } from "@skein/shared/env.ts";

export interface BreakerOptions {
  readonly clock: Clock;
  /** The number of consecutive failures that opens the circuit. */
  readonly failuresMax: number;
  readonly pauseMs: number;
  /** Whether an error indicates that the server is unhealthy. */
  readonly isFailure: (error: unknown) => boolean;
}

/** The call was not made. */
export class CircuitOpen extends Error {
  override readonly name = "CircuitOpen";
}

type State =
  | { readonly kind: "closed"; readonly failures: number }
  | { readonly kind: "open"; readonly untilMs: number }
  | { readonly kind: "probing" };

export class CircuitBreaker {
  readonly #options: BreakerOptions;
  #state: State = { kind: "closed", failures: 0 };

  constructor(options: BreakerOptions) {
    this.#options = options;
  }

  get isClosed(): boolean {
    return this.#state.kind === "closed";
  }

  /** Rejects with what `call` rejects with, or with `CircuitOpen`. */
  async run<T>(call: () => Promise<T>): Promise<T> {
    const { clock, isFailure } = this.#options;
    const isOver = this.#state.kind === "open" && clock.now() >= this.#state.untilMs;
    if (!this.isClosed && !isOver)
      throw new CircuitOpen("calls are paused after repeated failures");
    if (isOver) this.#state = { kind: "probing" };
    const isProbe = isOver;
    try {
      const value = await call();
      this.#succeeded(isProbe);
      return value;
    } catch (error) {
      if (isFailure(error)) this.#failed(isProbe);
      else this.#succeeded(isProbe);
      throw error;
    }
  }

  /** Calls that began before the circuit opened do not close it. */
  #succeeded(isProbe: boolean): void {
    if (isProbe || this.isClosed) this.#state = { kind: "closed", failures: 0 };
  }

  #failed(isProbe: boolean): void {
    const { clock, failuresMax, pauseMs } = this.#options;
    if (!isProbe && this.#state.kind !== "closed") return;
    const failures = this.#state.kind === "closed" ? this.#state.failures + 1 : failuresMax;
    this.#state =
      failures >= failuresMax
        ? { kind: "open", untilMs: clock.now() + pauseMs }
        : { kind: "closed", failures };
  }
}
