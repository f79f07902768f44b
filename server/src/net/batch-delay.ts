/**
 * How long outgoing messages wait to share a write. Waiting only saves CPU time, so the delay is zero
 * while the event loop has time to spare. It rises quickly when the loop is saturated and falls slowly.
 */
import { performance as loop } from "node:perf_hooks";

const delayMsMax = 20;
const windowMs = 50;
const decayPerWindow = 0.75;
/** Event loop utilization above which the delay rises, and below which it falls. */
const highUtilization = 0.92;
const lowUtilization = 0.8;
/** Fewer messages take under a tenth of a core unbatched: the loop is busy with something else. */
const messagesPerSecondMin = 5_000;

export class BatchDelay {
  readonly #readIdleMs: () => number;
  #ms = 0;
  #messages = 0;
  #sinceMs = performance.now();
  #idleMs: number;

  /** @param readIdleMs the total time that the event loop has waited for events. */
  constructor(readIdleMs: () => number = () => loop.nodeTiming.idleTime) {
    this.#readIdleMs = readIdleMs;
    this.#idleMs = readIdleMs();
  }

  get ms(): number {
    return this.#ms;
  }

  count(messages: number): void {
    this.#messages += messages;
  }

  /** Called after each round of writes. */
  update(): void {
    const passedMs = performance.now() - this.#sinceMs;
    if (passedMs < windowMs) return;
    const idleMs = this.#readIdleMs();
    const utilization = 1 - (idleMs - this.#idleMs) / passedMs;
    const isQuiet = this.#messages < (messagesPerSecondMin * passedMs) / 1_000;
    if (isQuiet || utilization < lowUtilization) {
      this.#ms = Math.floor(this.#ms * decayPerWindow ** (passedMs / windowMs));
    } else if (utilization > highUtilization) this.#ms = Math.min(2 * this.#ms + 1, delayMsMax);
    this.#messages = 0;
    this.#sinceMs += passedMs;
    this.#idleMs = idleMs;
  }
}
