/**
 * Runs a Yjs room's polls of the store, one at a time and within a concurrency limit shared by all
 * rooms. A request during a poll schedules one more.
 */
import type { Clock } from "@skein/shared/env.ts";
import type { Turns } from "../limits/turns.ts";

export interface LooksOptions {
  readonly turns: Turns;
  readonly clock: Clock;
  /** Rejects if the store fails. */
  readonly read: () => Promise<void>;
  readonly onFailed: (error: unknown) => void;
}

export class Looks {
  readonly #options: LooksOptions;
  #isLooking = false;
  #isAskedAgain = false;
  #hasFailed = false;
  #lookedAtMs: number;

  constructor(options: LooksOptions) {
    this.#options = options;
    this.#lookedAtMs = options.clock.now();
  }

  /** Whether the last poll failed. */
  get hasFailed(): boolean {
    return this.#hasFailed;
  }

  /** When the last poll ended. */
  get lookedAtMs(): number {
    return this.#lookedAtMs;
  }

  look(): void {
    this.#isAskedAgain = this.#isLooking;
    if (this.#isLooking) return;
    this.#isLooking = true;
    this.#options.turns.take(() => this.#look());
  }

  async #look(): Promise<void> {
    const { clock, read, onFailed } = this.#options;
    this.#isAskedAgain = false;
    this.#hasFailed = false;
    try {
      await read();
    } catch (error) {
      onFailed(error);
      this.#hasFailed = true;
    }
    this.#lookedAtMs = clock.now();
    this.#isLooking = false;
    if (this.#isAskedAgain) this.look();
  }
}
