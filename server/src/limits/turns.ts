/** Lets so many tasks run at a time, the others in the order they came. */
export class Turns {
  readonly #atOnceMax: number;
  readonly #waiting = new Set<() => Promise<void>>();
  #running = 0;

  constructor(atOnceMax: number) {
    this.#atOnceMax = atOnceMax;
  }

  /** @param task fails by itself. */
  take(task: () => Promise<void>): void {
    this.#waiting.add(task);
    this.#next();
  }

  /** For who waits for the outcome. */
  run<T>(work: () => Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      this.take(() => work().then(resolve, reject));
    });
  }

  #next(): void {
    for (const task of this.#waiting) {
      if (this.#running >= this.#atOnceMax) return;
      this.#waiting.delete(task);
      this.#running++;
      void task().finally(() => {
        this.#running--;
        this.#next();
      });
    }
  }
}
