/**
 * One shared timer for everything that implements `wakeAtMs` and `tick`: connections, retries and
 * replicas. The alarm asks each for its next deadline after every round of ticks and every call of
 * `look`.
 *
 * Browsers delay the timers of hidden pages by up to a minute, but not their messages. So code that
 * receives a frame or a tab message calls `look`, which runs overdue work without a timer.
 */
import type { Clock } from "@skein/shared/env.ts";

export interface Sleeper {
  /** The next deadline, or `Infinity` for none. A past one means as soon as possible. */
  wakeAtMs(): number;
  tick(): void;
}

/** Throttles `look`, so that a sleeper that is always due cannot starve the page. */
const minRoundIntervalMs = 200;
/** The longest timer, so that a clock jump cannot delay a tick for years. */
const sleepMsMax = 30_000;

export class Alarm {
  readonly #clock: Clock;
  readonly #sleepers = new Set<Sleeper>();
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isCheckScheduled = false;
  #ranAtMs = Number.NEGATIVE_INFINITY;
  #closed = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  add(sleeper: Sleeper): () => void {
    this.#sleepers.add(sleeper);
    this.look();
    return () => this.#sleepers.delete(sleeper);
  }

  /** Rechecks all deadlines. Call it after anything that may have changed one. */
  look(): void {
    if (this.#isCheckScheduled || this.#closed) return;
    this.#isCheckScheduled = true;
    // Wait for the current step to finish, since it may still change a deadline.
    queueMicrotask(() => {
      this.#isCheckScheduled = false;
      const isThrottled = Math.abs(this.#clock.now() - this.#ranAtMs) < minRoundIntervalMs;
      const wakeAtMs = this.#wakeAtMs();
      if (isThrottled || wakeAtMs > this.#clock.now()) this.#arm(wakeAtMs);
      else this.#runDue();
    });
  }

  close(): void {
    this.#closed = true;
    clearTimeout(this.#timer);
    this.#sleepers.clear();
  }

  #arm(wakeAtMs: number): void {
    clearTimeout(this.#timer);
    if (this.#closed) return;
    if (wakeAtMs === Number.POSITIVE_INFINITY) return;
    const delayMs = Math.min(Math.max(0, wakeAtMs - this.#clock.now()), sleepMsMax);
    this.#timer = setTimeout(() => this.#runDue(), Math.ceil(delayMs));
  }

  #wakeAtMs(): number {
    let wakeAtMs = Number.POSITIVE_INFINITY;
    for (const sleeper of this.#sleepers) wakeAtMs = Math.min(wakeAtMs, sleeper.wakeAtMs());
    return wakeAtMs;
  }

  #runDue(): void {
    if (this.#closed) return;
    const now = this.#clock.now();
    this.#ranAtMs = now;
    for (const sleeper of [...this.#sleepers]) if (sleeper.wakeAtMs() <= now) sleeper.tick();
    // Most ticks call `look`, which sets the timer itself.
    if (!this.#isCheckScheduled) this.#arm(this.#wakeAtMs());
  }
}
