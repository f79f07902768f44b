/**
 * A round-robin order that is reshuffled for each pass. An item added during a pass gets a random
 * position (SWIM, section 4.3). So each replica is probed within two passes, and on average by one
 * device per round.
 */
import type { Random } from "../env.ts";

export class Ring<Item> {
  readonly #random: Random;
  /** The items before `#next` were already returned in this pass. */
  readonly #items: Item[] = [];
  #next = 0;

  constructor(random: Random) {
    this.#random = random;
  }

  get size(): number {
    return this.#items.length;
  }

  /** Iterates in no particular order. */
  [Symbol.iterator](): Iterator<Item> {
    return this.#items[Symbol.iterator]();
  }

  /** @param item must not be in the ring already. */
  add(item: Item): void {
    this.#items.push(item);
    this.#swap(this.#items.length - 1, this.#randomIndex());
  }

  /** Takes linear time, which is acceptable because replicas rarely leave. */
  remove(item: Item): void {
    let at = this.#items.indexOf(item);
    if (at < 0) return;
    if (at < this.#next) {
      this.#next--;
      this.#swap(at, this.#next);
      at = this.#next;
    }
    this.#swap(at, this.#items.length - 1);
    this.#items.pop();
  }

  next(): Item | undefined {
    if (this.#next >= this.#items.length) this.#shuffle();
    return this.#items[this.#next++];
  }

  /** Returns a random item without advancing. */
  pick(): Item | undefined {
    return this.#items[this.#randomIndex()];
  }

  #randomIndex(): number {
    return Math.floor(this.#random.fraction() * this.#items.length);
  }

  #shuffle(): void {
    this.#next = 0;
    for (let at = this.#items.length - 1; at > 0; at--) {
      this.#swap(at, Math.floor(this.#random.fraction() * (at + 1)));
    }
  }

  #swap(a: number, b: number): void {
    const [first, second] = [this.#items[a], this.#items[b]];
    if (first === undefined || second === undefined) return;
    this.#items[a] = second;
    this.#items[b] = first;
  }
}
