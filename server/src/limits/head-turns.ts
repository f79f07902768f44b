/**
 * When signatures are checked. One costs as much as handing a message to ten readers; but the signature
 * of an entry vouches for all before it in its log. So while there are few each is checked at once, and
 * beyond that logs take turns: what has come of a log when its turn does is covered by one.
 */
import type { Clock } from "@skein/shared/env.ts";
import type { RelayLimits } from "./limits.ts";
import { TokenBucket } from "./token-bucket.ts";

interface Waiting {
  readonly sinceMs: number;
  readonly come: () => void;
}

export class HeadTurns {
  readonly #clock: Clock;
  readonly #limits: RelayLimits;
  readonly #checks: TokenBucket;
  /** In the order they came, which is that of their deadlines. */
  #waiting: Waiting[] = [];
  #timer: NodeJS.Timeout | undefined;
  #isOver = false;

  constructor(clock: Clock, limits: RelayLimits) {
    this.#clock = clock;
    this.#limits = limits;
    const { checksPerSecond: perSecond, checksBurst: burst } = limits;
    this.#checks = new TokenBucket({ perSecond, burst }, clock.now());
  }

  /** Resolves when a log may have its newest head checked; undefined is now. */
  next(): Promise<void> | undefined {
    const sinceMs = this.#clock.now();
    if (this.#isOver) return undefined;
    if (this.#waiting.length === 0 && this.#checks.tryTake(1, sinceMs)) return undefined;
    return new Promise((come) => {
      this.#waiting.push({ sinceMs, come });
      this.#timer ??= setInterval(() => this.#go(), this.#limits.checkSliceMs);
    });
  }

  /** Nobody waits any more: what has come is to reach the store. */
  close(): void {
    this.#isOver = true;
    for (const { come } of this.#waiting.splice(0)) come();
    clearInterval(this.#timer);
  }

  #go(): void {
    const now = this.#clock.now();
    const overdueMs = now - this.#limits.checkWaitMsMax;
    let count = 0;
    for (const { sinceMs, come } of this.#waiting) {
      if (sinceMs > overdueMs && !this.#checks.tryTake(1, now)) break;
      count++;
      come();
    }
    this.#waiting.splice(0, count);
    if (this.#waiting.length > 0) return;
    clearInterval(this.#timer);
    this.#timer = undefined;
  }
}
