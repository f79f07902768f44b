/**
 * Decides when a message counts as read: after one uninterrupted second in view while the user is
 * attentive (ui/attention.ts). Callers pass in the time, so tests need no clock.
 */

const readAfterMs = 1_000;

export class ReadTimer {
  /** For each visible unread message, the time at which its second started. */
  readonly #sinceMsByKey = new Map<string, number>();
  readonly #read = new Set<string>();
  #looking: boolean;

  constructor(looking: boolean) {
    this.#looking = looking;
  }

  appear(key: string, nowMs: number): void {
    if (!this.#read.has(key) && !this.#sinceMsByKey.has(key)) this.#sinceMsByKey.set(key, nowMs);
  }

  disappear(key: string): void {
    this.#sinceMsByKey.delete(key);
  }

  /** Sets whether the user is looking. After an interruption, all timers restart. */
  look(looking: boolean, nowMs: number): void {
    if (looking && !this.#looking) {
      for (const key of this.#sinceMsByKey.keys()) this.#sinceMsByKey.set(key, nowMs);
    }
    this.#looking = looking;
  }

  /** Returns the messages that have become read. Each message is returned only once. */
  take(nowMs: number): string[] {
    if (!this.#looking) return [];
    const due: string[] = [];
    for (const [key, sinceMs] of this.#sinceMsByKey) {
      if (nowMs - sinceMs < readAfterMs) continue;
      due.push(key);
      this.#read.add(key);
      this.#sinceMsByKey.delete(key);
    }
    return due;
  }

  /** Returns the time at which to call `take` again if nothing else happens. */
  nextAtMs(): number | undefined {
    if (!this.#looking || this.#sinceMsByKey.size === 0) return undefined;
    return Math.min(...this.#sinceMsByKey.values()) + readAfterMs;
  }
}
