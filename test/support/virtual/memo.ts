/** A bounded cache of results. It drops a whole generation at a time, so a hit costs one lookup. */
export class Memo<T extends object | boolean | string> {
  readonly #generationSize: number;
  #current = new Map<string, T>();
  #previous = new Map<string, T>();

  constructor(generationSize: number) {
    this.#generationSize = generationSize;
  }

  get(key: string, compute: () => T): T {
    return this.#current.get(key) ?? this.set(key, this.#previous.get(key) ?? compute());
  }

  set(key: string, value: T): T {
    if (this.#current.size >= this.#generationSize) {
      this.#previous = this.#current;
      this.#current = new Map();
    }
    this.#current.set(key, value);
    return value;
  }
}
