/**
 * Runs asynchronous work for the synchronous core. Each result is delivered later to a callback, in
 * any order. No callback runs after `close`.
 */
export class Effects {
  #closed = false;
  #pending = 0;
  readonly #onBug: (error: unknown) => void;

  /** @param onBug called when a handler throws, or an effect without a failure handler fails. */
  constructor(onBug: (error: unknown) => void) {
    this.#onBug = onBug;
  }

  get closed(): boolean {
    return this.#closed;
  }

  /** The number of effects that have not settled. */
  get pending(): number {
    return this.#pending;
  }

  start<T>(
    effect: Promise<T>,
    done: (value: T) => void,
    failed: (error: unknown) => void = this.#onBug,
  ): void {
    this.#pending++;
    effect.then(
      (value) => {
        this.#pending--;
        if (!this.#closed) this.#guard(() => done(value));
      },
      (error: unknown) => {
        this.#pending--;
        if (!this.#closed) this.#guard(() => failed(error));
      },
    );
  }

  close(): void {
    this.#closed = true;
  }

  #guard(handler: () => void): void {
    try {
      handler();
    } catch (error) {
      this.#onBug(error);
    }
  }
}
