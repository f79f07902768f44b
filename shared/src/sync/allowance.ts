/** A token bucket that rate-limits another device: a burst of `atOnce`, refilled at `perSecond`. */
import type { Env } from "../env.ts";

export interface AllowanceOptions {
  readonly atOnce: number;
  readonly perSecond: number;
}

export class Allowance {
  readonly #clock: Env["clock"];
  readonly #options: AllowanceOptions;
  #left: number;
  #atMs: number;

  constructor({ clock }: Pick<Env, "clock">, options: AllowanceOptions) {
    this.#clock = clock;
    this.#options = options;
    this.#left = options.atOnce;
    this.#atMs = clock.now();
  }

  /** Takes up to `wanted` tokens, and returns how many it took. */
  take(wanted = 1): number {
    const { atOnce, perSecond } = this.#options;
    const now = this.#clock.now();
    // If the clock was set back, the number of tokens stays the same.
    const passedMs = Math.max(0, now - this.#atMs);
    this.#atMs = now;
    this.#left = Math.min(atOnce, this.#left + (passedMs / 1_000) * perSecond);
    const taken = Math.min(wanted, Math.floor(this.#left));
    this.#left -= taken;
    return taken;
  }
}
