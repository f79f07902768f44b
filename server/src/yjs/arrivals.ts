/**
 * Tracks which of a Yjs room's updates this relay has received, by their numbers in the store.
 * Updates from different relays can arrive out of order. A message lost on the bus leaves a gap
 * until the store is read.
 */

/** The most ranges remembered after a gap. With more, the store must be read anyway. */
const aheadMax = 64;

export class Arrivals {
  #through = 0;
  /** Ranges received after a gap: first → last number. */
  readonly #ahead = new Map<number, number>();

  /** Every update up to this number has been received. */
  get through(): number {
    return this.#through;
  }

  /** True if an update was received while an earlier one is missing. */
  get hasGap(): boolean {
    return this.#ahead.size > 0;
  }

  /** Records the updates `first` to `last`. */
  add(first: number, last: number): void {
    if (last <= this.#through) return;
    if (first <= this.#through + 1) return this.reach(last);
    const held = this.#ahead.get(first) ?? 0;
    if (held > 0 || this.#ahead.size < aheadMax) this.#ahead.set(first, Math.max(held, last));
  }

  /** Records all updates up to `last`. */
  reach(last: number): void {
    this.#through = Math.max(this.#through, last);
    for (let isMore = this.hasGap; isMore;) {
      isMore = false;
      for (const [first, end] of this.#ahead) {
        if (first > this.#through + 1) continue;
        this.#ahead.delete(first);
        this.#through = Math.max(this.#through, end);
        isMore = true;
      }
    }
  }
}
