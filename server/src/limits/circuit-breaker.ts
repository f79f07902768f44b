/**
 * Spares a relay the waiting for a server that does not answer, and that server the crowd when it
 * comes back (Nygard, "Release It!").
 *
 *            failures in a row            the pause is over
 *   closed ─────────────────────▶ open ─────────────────────▶ probing
 *     ▲                            ▲                              │
 *     │                            └────────── it fails ──────────┤
 *     └───────────────────────── it succeeds ─────────────────────┘
 *
 * While it is open, and while one call probes, every other call is turned away at once.
 */
import type { Clock } from "@skein/shared/env.ts";

export interface BreakerOptions {
  readonly clock: Clock;
  /** So many failures in a row open it. */
  readonly failuresMax: number;
  readonly pauseMs: number;
  /** Some errors say nothing against the server. */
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
    if (!this.isClosed && !isOver) throw new CircuitOpen("it failed lately and rests");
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

  /** What was under way before it opened has no say in it. */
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
