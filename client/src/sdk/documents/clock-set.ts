/** A set of Yjs clocks, stored as ranges. Unlike a state vector, it can have gaps. */
import { getOrInsert } from "@skein/shared/bytes/maps.ts";

export interface ClockRange {
  readonly client: number;
  readonly clock: number;
  readonly len: number;
}

export class ClockSet {
  /** For each client, the ascending clocks at which ranges start (even indexes) and end. */
  readonly #bounds = new Map<number, number[]>();

  add({ client, clock, len }: ClockRange): void {
    const bounds = getOrInsert(this.#bounds, client, () => []);
    const from = countUpTo(bounds, clock - 1);
    const to = countUpTo(bounds, clock + len);
    bounds.splice(from, to - from, ...(from % 2 ? [] : [clock]), ...(to % 2 ? [] : [clock + len]));
  }

  /** The parts of a range that are not in the set. */
  missing({ client, clock, len }: ClockRange): ClockRange[] {
    const bounds = this.#bounds.get(client) ?? [];
    const end = clock + len;
    const parts: ClockRange[] = [];
    for (let start = clock, at = countUpTo(bounds, clock); start < end; at++) {
      const next = Math.min(bounds[at] ?? end, end);
      if (at % 2 === 0) parts.push({ client, clock: start, len: next - start });
      start = next;
    }
    return parts;
  }
}

function countUpTo(sorted: readonly number[], limit: number): number {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((sorted[middle] ?? 0) <= limit) low = middle + 1;
    else high = middle;
  }
  return low;
}
