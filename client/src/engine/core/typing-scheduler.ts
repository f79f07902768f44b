/**
 * Schedules background work around the user's typing, since both use the main thread. While the
 * user types, incoming entries are batched, then stored, decrypted and rendered right after a
 * keystroke, when the next one is furthest away. A live editing session is exempt. Less urgent work waits for a pause.
 */
import type { Clock } from "@skein/shared/env.ts";
import { Scheduler } from "../../platform/scheduler.ts";

const batchIntervalMs = 250;
/** The user counts as typing for this long after the last keystroke. */
const typingMs = 1_000;
/** The longest gap between keystrokes in fluent typing. */
const nextKeyMs = 150;
/** The time for a typed character to be painted. */
const drawnMs = 16;

export class TypingScheduler {
  readonly #clock: Clock;
  readonly #scheduler: Scheduler;
  readonly #idleMs: () => number;
  #typedAtMs = Number.NEGATIVE_INFINITY;
  #isLive = false;
  #nextSlot: Promise<void> | undefined;
  #onKey: (() => void) | undefined;

  /** @param idleMs gives the time since the user's last input of any kind. */
  constructor(clock: Clock, scheduler = new Scheduler(), idleMs = (): number => Infinity) {
    this.#clock = clock;
    this.#scheduler = scheduler;
    this.#idleMs = idleMs;
  }

  /** @param isLive whether the user edits together with a few others, whose keys must not wait. */
  typed(isLive = false): void {
    this.#isLive = isLive;
    this.#typedAtMs = this.#clock.now();
    this.#onKey?.();
  }

  /** Resolves for all waiters at the next slot. Undefined means that the work can run now. */
  next(): Promise<void> | undefined {
    const mayRun = this.#isLive || this.#quietMs >= typingMs;
    if (this.#nextSlot === undefined && mayRun) return undefined;
    this.#nextSlot ??= this.#waitForSlot();
    return this.#nextSlot;
  }

  /** For cheap work that would otherwise repeat for every entry. */
  shortPause(): Promise<void> {
    return this.#pause(2 * nextKeyMs, 1_000, () => this.#quietMs);
  }

  /**
   * For work that blocks the thread long enough to delay a keystroke. Any input postpones it: a
   * user who has just opened a note is about to type.
   */
  longPause(): Promise<void> {
    return this.#pause(3_000, 5 * 60_000, () => Math.min(this.#quietMs, this.#idleMs()));
  }

  /** Resolves once `idleMs` reaches `quietMs`, or after `withinMs` at the latest. */
  async #pause(quietMs: number, withinMs: number, idleMs: () => number): Promise<void> {
    for (let leftMs = withinMs; leftMs > 0 && idleMs() < quietMs;) {
      const waitMs = Math.min(leftMs, quietMs - idleMs());
      if (!(await this.#scheduler.sleep(waitMs))) return;
      leftMs -= waitMs;
    }
  }

  get #quietMs(): number {
    return this.#clock.now() - this.#typedAtMs;
  }

  async #waitForSlot(): Promise<void> {
    const scheduler = this.#scheduler;
    await scheduler.sleep(batchIntervalMs);
    if (this.#quietMs < nextKeyMs) {
      const key = new Promise<void>((pressed) => (this.#onKey = pressed));
      await scheduler.within(
        nextKeyMs,
        key.then(() => scheduler.sleep(drawnMs)),
      );
      this.#onKey = undefined;
    }
    this.#nextSlot = undefined;
  }
}

export type TypingWaits = Pick<TypingScheduler, keyof TypingScheduler>;

/** For a program with its own editor, whose keys Skein does not see. */
export const noTyping: TypingWaits = {
  typed() {},
  next: () => undefined,
  async shortPause() {},
  async longPause() {},
};
