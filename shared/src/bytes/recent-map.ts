/**
 * A least-recently-used (LRU) cache, for values such as imported public keys and derived content
 * keys. The size limit stops a peer from exhausting memory by inventing keys.
 */
export class RecentMap<K, V> {
  readonly #rows = new Map<K, V>();
  readonly #rowsMax: number;

  constructor(rowsMax: number) {
    this.#rowsMax = rowsMax;
  }

  get size(): number {
    return this.#rows.size;
  }

  /** Also marks the key as the most recently used. */
  get(key: K): V | undefined {
    const value = this.#rows.get(key);
    if (value === undefined) return undefined;
    // A Map iterates in insertion order, so the oldest key comes first.
    this.#rows.delete(key);
    this.#rows.set(key, value);
    return value;
  }

  set(key: K, value: V): void {
    this.#rows.delete(key);
    this.#rows.set(key, value);
    if (this.#rows.size <= this.#rowsMax) return;
    for (const oldest of this.#rows.keys()) {
      this.#rows.delete(oldest);
      break;
    }
  }

  delete(key: K): void {
    this.#rows.delete(key);
  }
}
