/** What the SDK's async iterators share: sleeping until woken, and ending with their space or device. */
import { Cell } from "../platform/observable.ts";
import type { Space } from "../engine/space.ts";
import { type Lifetime, when } from "./lifetime.ts";

export class Stream {
  readonly signal: AbortSignal;
  readonly #finished = new AbortController();
  readonly #isWoken = new Cell(false);
  readonly #stops: (() => void)[] = [];
  readonly #life: Lifetime;

  constructor({ core }: Space, life: Lifetime, signal: AbortSignal = life.signal) {
    this.#life = life;
    this.signal = AbortSignal.any([life.signal, this.#finished.signal, signal]);
    this.signal.addEventListener("abort", () => this.#stops.forEach((stop) => stop()), {
      once: true,
    });
    this.onEnd(
      core.record.subscribe(() => {
        if (core.record.get().left !== undefined) this.#finished.abort();
      }),
    );
  }

  onEnd(...stops: (() => void)[]): void {
    if (this.signal.aborted) for (const stop of stops) stop();
    else this.#stops.push(...stops);
  }

  readonly wake = (): void => this.#isWoken.set(true);

  /** Returns at once if `wake` was called since the last sleep. */
  async sleep(msMax?: number): Promise<void> {
    const timer = msMax === undefined ? undefined : setTimeout(this.wake, msMax);
    await when(this.#isWoken, (isWoken) => isWoken, this.signal).finally(() => clearTimeout(timer));
    this.#isWoken.set(false);
  }

  run<Result>(task: () => Promise<Result>): Promise<Result> {
    return this.#life.runUntil(this.signal, task);
  }

  /** Ends without an error on abort and on close. */
  async *of<Item>(items: AsyncIterable<Item>): AsyncIterable<Item> {
    try {
      yield* items;
    } catch (error) {
      if (!this.signal.aborted && !this.#life.isClosing) throw error;
    } finally {
      this.#finished.abort();
    }
  }
}
