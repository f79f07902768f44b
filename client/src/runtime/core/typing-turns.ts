/**
 * Storing and showing what others write takes the same thread as the keys of whoever types here. So while
 * somebody types, what comes meanwhile waits for a turn and is stored, opened and drawn together: right after a key,
 * when the next one is furthest away. What can wait longer waits for a pause.
 */
import type { Clock } from "@skein/shared/env.ts";

const everyMs = 250;
/** After the last key. */
const typingMs = 1_000;
/** Whoever types fluently presses the next key within that. */
const nextKeyMs = 150;
/** By then a key's letter is on the screen. */
const drawnMs = 16;

export class TypingTurns {
  readonly #clock: Clock;
  #typedAtMs = Number.NEGATIVE_INFINITY;
  #coming: Promise<void> | undefined;
  #onKey: (() => void) | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  typed(): void {
    this.#typedAtMs = this.#clock.now();
    this.#onKey?.();
  }

  /** Resolves for all who wait when it is their turn; undefined is now. */
  next(): Promise<void> | undefined {
    if (this.#coming === undefined && this.#quietMs >= typingMs) return undefined;
    this.#coming ??= this.#turn();
    return this.#coming;
  }

  /** For what takes little, but would be done anew with every entry. */
  shortPause(): Promise<void> {
    return this.#pause(2 * nextKeyMs, 1_000);
  }

  /** For what keeps the thread for longer than a key may take. */
  longPause(): Promise<void> {
    return this.#pause(3_000, 5 * 60_000);
  }

  /** Resolves once nobody has typed for `quietMs`, or after `withinMs` if somebody goes on. */
  async #pause(quietMs: number, withinMs: number): Promise<void> {
    for (let leftMs = withinMs; leftMs > 0 && this.#quietMs < quietMs;) {
      const waitMs = Math.min(leftMs, quietMs - this.#quietMs);
      await after(waitMs);
      leftMs -= waitMs;
    }
  }

  get #quietMs(): number {
    return this.#clock.now() - this.#typedAtMs;
  }

  async #turn(): Promise<void> {
    await after(everyMs);
    if (this.#quietMs < nextKeyMs) {
      const key = new Promise<void>((pressed) => (this.#onKey = pressed));
      await Promise.race([key.then(() => after(drawnMs)), after(nextKeyMs)]);
      this.#onKey = undefined;
    }
    this.#coming = undefined;
  }
}

const after = (ms: number) => new Promise<void>((done) => setTimeout(done, ms));
