/**
 * How the core waits without `await`: an effect is started, its result comes back later as an
 * event of its own, in whatever order the world likes. After `close` nothing comes back.
 */
export class Effects {
  #closed = false;
  #pending = 0;
  readonly #onBug: (error: unknown) => void;

  /** @param onBug a handler threw, or an effect failed that has no failure handler: a bug. */
  constructor(onBug: (error: unknown) => void) {
    this.#onBug = onBug;
  }

  get closed(): boolean {
    return this.#closed;
  }

  /** Effects that have started and not settled. */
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
