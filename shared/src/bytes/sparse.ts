/**
 * A map and a set that allocate lazily, for collections that exist in thousands and are mostly
 * empty, as in a relay's sessions. An empty `Map` takes 200 bytes in V8; these take 30.
 */
export class SparseMap<K, V> {
  #rows: Map<K, V> | undefined;

  /** The current contents. Later changes may or may not show in the returned map. */
  get rows(): ReadonlyMap<K, V> {
    return this.#rows ?? noRows;
  }

  get size(): number {
    return this.#rows?.size ?? 0;
  }

  get(key: K): V | undefined {
    return this.#rows?.get(key);
  }

  has(key: K): boolean {
    return this.#rows?.has(key) ?? false;
  }

  set(key: K, value: V): void {
    this.#rows ??= new Map();
    this.#rows.set(key, value);
  }

  delete(key: K): void {
    if (this.#rows?.delete(key) === true && this.#rows.size === 0) this.#rows = undefined;
  }

  clear(): void {
    this.#rows = undefined;
  }
}

export class SparseSet<T> {
  #items: Set<T> | undefined;

  /** The current contents. Later changes may or may not show in the returned set. */
  get items(): ReadonlySet<T> {
    return this.#items ?? noItems;
  }

  get size(): number {
    return this.#items?.size ?? 0;
  }

  has(item: T): boolean {
    return this.#items?.has(item) ?? false;
  }

  add(item: T): void {
    this.#items ??= new Set();
    this.#items.add(item);
  }

  delete(item: T): void {
    if (this.#items?.delete(item) === true && this.#items.size === 0) this.#items = undefined;
  }

  clear(): void {
    this.#items = undefined;
  }
}

const noRows = new Map<never, never>();
const noItems = new Set<never>();
