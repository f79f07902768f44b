/** A clock and an event loop that skip waiting. The same seed gives the same order of events. */
import { setImmediate as realImmediate } from "node:timers";
import { Prng } from "@skein/shared/simulated/prng.ts";
import { EventQueue } from "./event-queue.ts";

export interface KernelOptions {
  readonly seed?: number;
  /** The date at the start, in milliseconds since 1970. */
  readonly startMs?: number;
  /** Cryptographic operations take a random time up to this, and so finish out of order. */
  readonly cryptoMsMax?: number;
  /** One task in a hundred takes a random time up to this, as on a busy machine. */
  readonly pauseMsMax?: number;
}

/** Every task takes some time, so that an endless chain of tasks cannot starve the timers. */
const taskMs = 1 / 16;
/** Events per turn of the real event loop. Node runs all microtasks between two immediates. */
const batchSize = 64;

export class Kernel {
  /** The source of `Math.random` and `crypto.getRandomValues`. */
  readonly random: Prng;
  readonly startMs: number;
  cryptoMsMax: number;
  pauseMsMax: number;
  /** The number of events that have run. */
  eventCount = 0;
  readonly #queue = new EventQueue();
  readonly #errors: unknown[] = [];
  #elapsedMs = 0;
  #realWork = 0;

  constructor(options: KernelOptions) {
    this.random = new Prng(options.seed ?? 1);
    this.startMs = options.startMs ?? Date.UTC(2025, 5, 2, 12);
    this.cryptoMsMax = options.cryptoMsMax ?? 0;
    this.pauseMsMax = options.pauseMsMax ?? 0;
  }

  get elapsedMs(): number {
    return this.#elapsedMs;
  }

  /** Returns a function that cancels the event. With no delay, it runs after those already due. */
  after(delayMs: number, run: () => void): () => void {
    const event = { atMs: this.#elapsedMs + delayMs, run };
    this.#queue.add(event);
    return () => this.#queue.remove(event);
  }

  sleep(delayMs: number): Promise<void> {
    return new Promise((resolve) => this.after(delayMs, resolve));
  }

  /** Stops the clock until `work`, such as reading a file, has finished on the real event loop. */
  async real<T>(work: Promise<T>): Promise<T> {
    const turn = this.sleep(0);
    this.#realWork++;
    await Promise.allSettled([work]);
    this.#realWork--;
    await turn;
    return work;
  }

  /**
   * Runs events until `body` settles. Rejects if an event has thrown, or if `body` still waits when
   * no event is left.
   */
  async run<T>(body: () => Promise<T>): Promise<T> {
    const stuck = Promise.withResolvers<never>();
    let isOver = false;
    const step = (): void => {
      if (isOver || this.#realWork > 0 || this.#runNext()) return;
      stuck.reject(new Error("Deadlock: the run is waiting, but no event is pending"));
    };
    const batch = (): void => {
      if (isOver) return;
      for (let count = 0; count < batchSize; count++) realImmediate(step);
      realImmediate(batch);
    };
    batch();
    try {
      const result = await Promise.race([body(), stuck.promise]);
      if (this.#errors.length > 0) throw new AggregateError(this.#errors, "A timer or task threw");
      return result;
    } finally {
      isOver = true;
    }
  }

  #runNext(): boolean {
    const event = this.#queue.takeNext();
    if (event === undefined) return false;
    this.#elapsedMs = Math.max(this.#elapsedMs + taskMs, event.atMs);
    if (this.pauseMsMax > 0 && this.random.chance(0.01)) {
      this.#elapsedMs += this.random.between(0, this.pauseMsMax);
    }
    this.eventCount++;
    try {
      event.run();
    } catch (error) {
      this.#errors.push(error);
    }
    return true;
  }
}
