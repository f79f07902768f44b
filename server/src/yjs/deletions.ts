/**
 * A Yjs delete set: for each client, sorted and non-adjacent ranges of deleted clocks. Yjs sends
 * its whole delete set on every sync, so the relay needs this to tell which deletions are new.
 */
import type { Writer } from "@skein/shared/bytes/writer.ts";
import type { DeletedRanges } from "./update.ts";

export class Deletions {
  /** Each list alternates a range's start and end. */
  readonly #byClient = new Map<number, number[]>();
  #rangeCount = 0;

  static union(...sets: readonly Deletions[]): Deletions {
    const union = new Deletions();
    // Start with the largest set, which is simply copied.
    const ordered = sets.toSorted((a, b) => b.rangeCount - a.rangeCount);
    for (const set of ordered) for (const each of set.ranges()) union.add(each);
    return union;
  }

  get isEmpty(): boolean {
    return this.#byClient.size === 0;
  }

  get rangeCount(): number {
    return this.#rangeCount;
  }

  /** The approximate memory use. */
  get bytes(): number {
    return this.#byClient.size * 128 + this.#rangeCount * 16;
  }

  *ranges(): IterableIterator<DeletedRanges> {
    for (const [client, ranges] of this.#byClient) yield { client, ranges };
  }

  add({ client, ranges }: DeletedRanges): void {
    if (ranges.length === 0) return;
    const held = this.#byClient.get(client) ?? [];
    const before = held.length;
    let union = held;
    if (before === 0) union = ranges.slice();
    else if (ranges.length > fewRanges) union = unionOf(held, ranges);
    else
      for (let at = 0; at < ranges.length; at += 2)
        addRange(held, ranges[at] ?? 0, ranges[at + 1] ?? 0);
    this.#byClient.set(client, union);
    this.#rangeCount += (union.length - before) / 2;
  }

  /** The exclusive end of the range that contains `clock`, or undefined if it is not deleted. */
  endAround(client: number, clock: number): number | undefined {
    const ranges = this.#byClient.get(client);
    if (ranges === undefined) return undefined;
    const at = firstEndingAt(ranges, clock + 1);
    return (ranges[at] ?? Number.POSITIVE_INFINITY) <= clock ? ranges[at + 1] : undefined;
  }

  /** Writes the delete set in the format that ends a version 1 update. */
  write(to: Writer): void {
    to.varint(this.#byClient.size);
    for (const [client, ranges] of this.#byClient) {
      to.varint(client).varint(ranges.length / 2);
      for (let at = 0; at < ranges.length; at += 2) {
        const start = ranges[at] ?? 0;
        to.varint(start).varint((ranges[at + 1] ?? 0) - start);
      }
    }
  }
}

/** Whether the sets together cover all the given ranges. */
export function coveredBy(sets: readonly Deletions[], { client, ranges }: DeletedRanges): boolean {
  for (let at = 0; at < ranges.length; at += 2) {
    let clock = ranges[at] ?? 0;
    while (clock < (ranges[at + 1] ?? 0)) {
      const reached = sets.map((set) => set.endAround(client, clock) ?? 0);
      const further = Math.max(...reached);
      if (further <= clock) return false;
      clock = further;
    }
  }
  return true;
}

/** The index of the first range that ends at or after `clock`. */
function firstEndingAt(ranges: readonly number[], clock: number): number {
  let low = 0;
  let high = ranges.length / 2;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((ranges[middle * 2 + 1] ?? 0) < clock) low = middle + 1;
    else high = middle;
  }
  return low * 2;
}

/** Each insertion shifts the later ranges, so for more than eight a full merge is cheaper. */
const fewRanges = 2 * 8;

function unionOf(some: readonly number[], more: readonly number[]): number[] {
  const union: number[] = [];
  let [at, other] = [0, 0];
  while (at < some.length || other < more.length) {
    const isFirst =
      (some[at] ?? Number.POSITIVE_INFINITY) <= (more[other] ?? Number.POSITIVE_INFINITY);
    const [from, place] = isFirst ? [some, at] : [more, other];
    const [start = 0, end = 0] = [from[place], from[place + 1]];
    if (isFirst) at += 2;
    else other += 2;
    const last = union.length - 1;
    const reached = union[last] ?? -1;
    if (start > reached) union.push(start, end);
    else union[last] = Math.max(reached, end);
  }
  return union;
}

function addRange(ranges: number[], start: number, end: number): void {
  const first = firstEndingAt(ranges, start);
  let behind = first;
  let from = start;
  let to = end;
  // Merge the ranges that overlap or touch the new one.
  while (behind < ranges.length && (ranges[behind] ?? 0) <= end) {
    from = Math.min(from, ranges[behind] ?? 0);
    to = Math.max(to, ranges[behind + 1] ?? 0);
    behind += 2;
  }
  if (behind === first + 2) {
    ranges[first] = from;
    ranges[first + 1] = to;
  } else if (first === ranges.length) ranges.push(from, to);
  else ranges.splice(first, behind - first, from, to);
}
