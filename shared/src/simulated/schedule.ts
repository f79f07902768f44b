/**
 * The simulator's virtual time: a heap of events ordered by (time, sequence). All promises that can
 * settle do so between two events, so async code runs deterministically for a given seed.
 */
interface Scheduled {
  readonly atMs: number;
  readonly sequence: number;
  readonly run: () => void;
}

export class Schedule {
  nowMs = 0;
  count = 0;
  readonly #heap: Scheduled[] = [];
  readonly #settled: () => Promise<void>;
  readonly #onThrown: (error: unknown) => void;
  #sequence = 0;

  /**
   * @param settled resolves once all pending promise callbacks have run. It is platform-specific.
   * @param onThrown is called when an event throws, which is a bug.
   */
  constructor(settled: () => Promise<void>, onThrown: (error: unknown) => void) {
    this.#settled = settled;
    this.#onThrown = onThrown;
  }

  after(delayMs: number, run: () => void): void {
    this.#push({ atMs: this.nowMs + Math.max(0, delayMs), sequence: this.#sequence++, run });
  }

  /** Runs all events up to `untilMs`. Stops early if `isEnough` returns true after an event. */
  async runUntil(untilMs: number, isEnough: () => boolean = () => false): Promise<void> {
    await this.#settled();
    for (;;) {
      const next = this.#heap[0];
      if (next === undefined || next.atMs > untilMs) break;
      this.#pop();
      this.nowMs = Math.max(this.nowMs, next.atMs);
      this.count++;
      try {
        next.run();
      } catch (error) {
        this.#onThrown(error);
      }
      await this.#settled();
      if (isEnough()) return;
    }
    this.nowMs = Math.max(this.nowMs, untilMs);
  }

  #push(event: Scheduled): void {
    const heap = this.#heap;
    let at = heap.push(event) - 1;
    while (at > 0) {
      const parent = (at - 1) >> 1;
      const above = heap[parent];
      if (above === undefined || before(above, event)) break;
      heap[at] = above;
      heap[parent] = event;
      at = parent;
    }
  }

  #pop(): void {
    const heap = this.#heap;
    const last = heap.pop();
    if (last === undefined || heap.length === 0) return;
    let at = 0;
    for (;;) {
      let child = 2 * at + 1;
      const left = heap[child];
      if (left === undefined) break;
      const right = heap[child + 1];
      let least = left;
      if (right !== undefined && before(right, left)) {
        least = right;
        child++;
      }
      if (before(last, least)) break;
      heap[at] = least;
      at = child;
    }
    heap[at] = last;
  }
}

const before = (a: Scheduled, b: Scheduled): boolean =>
  a.atMs !== b.atMs ? a.atMs < b.atMs : a.sequence < b.sequence;
