/** Pending events, ordered by time and then by the order in which they were added. */
export interface QueuedEvent {
  readonly atMs: number;
  readonly run: () => void;
}

export class EventQueue {
  /** The next event is last. Most new events are due soon, so insertion moves few others. */
  readonly #events: QueuedEvent[] = [];

  takeNext(): QueuedEvent | undefined {
    return this.#events.pop();
  }

  add(event: QueuedEvent): void {
    const next = this.#events.at(-1);
    if (next === undefined || next.atMs > event.atMs) this.#events.push(event);
    else this.#events.splice(this.#countAfter(event.atMs), 0, event);
  }

  remove(event: QueuedEvent): void {
    const index = this.#events.indexOf(event, this.#countAfter(event.atMs));
    if (index >= 0) this.#events.splice(index, 1);
  }

  #countAfter(atMs: number): number {
    let low = 0;
    let high = this.#events.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#events[middle]?.atMs ?? atMs) > atMs) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
