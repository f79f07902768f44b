/** Pending events, ordered by time and then by the order in which they were added. */
export interface QueuedEvent {
  readonly atMs: number;
  readonly run: () => void;
}

export class EventQueue {
  /** The next event is last. Most new events are due soon, so insertion moves few others. */
  readonly #events: QueuedEvent[] = [];

  get next(): QueuedEvent | undefined {
    return this.#events.at(-1);
  }

  add(event: QueuedEvent): void {
    const later = this.#events.findLastIndex(({ atMs }) => atMs > event.atMs);
    this.#events.splice(later + 1, 0, event);
  }

  remove(event: QueuedEvent): void {
    const index = this.#events.lastIndexOf(event);
    if (index >= 0) this.#events.splice(index, 1);
  }
}
