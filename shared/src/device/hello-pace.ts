/**
 * Paces the `hello` frames (requests to open a space) of one connection. A relay's rate limit
 * counts refused hellos too, so retrying them together would exceed the limit forever. After a
 * refusal they wait, and then go one at a time.
 */
import type { Clock } from "../env.ts";
import { helloLimitDetail, codes } from "../protocol/codes.ts";
import type { Leave } from "../sync/connection.ts";

/** Bounds how far the relay's rate limit is overdrawn before the first refusal arrives. */
const unansweredMax = 32;
/** Added to the relay's retry delay, which only covers the excess. Doubles until one passes. */
const marginMs = { first: 1_000, max: 30_000 };

/** Other limits share the code, but concern only one space. */
export const isHelloLimit = ({ code, detail }: Leave): boolean =>
  code === codes.tooFast && detail === helloLimitDetail;

export class HelloPace {
  readonly #clock: Clock;
  #window = unansweredMax;
  #unanswered = 0;
  #marginMs = 0;
  #pausedUntilMs: number | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get mayAsk(): boolean {
    return this.#pausedUntilMs === undefined && this.#unanswered < this.#window;
  }

  asked(): void {
    this.#unanswered++;
  }

  answered(refusal?: Leave): void {
    this.#unanswered--;
    const isPaused = this.#pausedUntilMs !== undefined;
    if (refusal === undefined || !isHelloLimit(refusal)) {
      if (!isPaused) this.#marginMs = 0;
      return;
    }
    if (!isPaused) this.#marginMs = Math.min(2 * this.#marginMs || marginMs.first, marginMs.max);
    this.#window = 1;
    this.#pausedUntilMs = this.#clock.now() + refusal.retryAfterMs + this.#marginMs;
  }

  wakeAtMs(): number {
    return this.#pausedUntilMs ?? Infinity;
  }

  tick(): void {
    if (this.#clock.now() >= this.wakeAtMs()) this.#pausedUntilMs = undefined;
  }
}
