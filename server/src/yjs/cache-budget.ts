/** A memory budget shared by all Yjs rooms' caches, which evicts the least recently used first. */
export interface CacheHolder {
  /** Drops everything that can be read again from the store. */
  forget(): void;
}

export class CacheBudget {
  readonly #bytesMax: number;
  /** Ordered from least to most recently used. */
  readonly #bytesByHolder = new Map<CacheHolder, number>();
  #bytes = 0;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** Marks the holder as recently used and records its current size. */
  use(holder: CacheHolder, bytes: number): void {
    this.release(holder);
    this.#bytesByHolder.set(holder, bytes);
    this.#bytes += bytes;
    for (const other of this.#bytesByHolder.keys()) {
      if (this.#bytes <= this.#bytesMax || other === holder) return;
      this.release(other);
      other.forget();
    }
  }

  release(holder: CacheHolder): void {
    this.#bytes -= this.#bytesByHolder.get(holder) ?? 0;
    this.#bytesByHolder.delete(holder);
  }
}
