/**
 * Merges Yjs updates in linear time without a document, by concatenating consecutive runs of
 * structs. `Y.mergeUpdates` decodes them all, and is quadratic beyond a few hundred.
 */
import { varintLength, Writer } from "@skein/shared/bytes/writer.ts";
import { Deletions } from "./deletions.ts";
import { batchFrom } from "./edited-runs.ts";
import { GrowingRun } from "./growing-run.ts";
import { gapStruct, type StructRun, type Update } from "./update.ts";

/** The memory overhead of a run, whose encoding can be as short as three bytes. */
export const batchBytes = 512;

export class MergedUpdates {
  readonly deletions = new Deletions();
  /** Each client's latest run. */
  readonly #runs = new Map<number, GrowingRun>();
  /** Runs that precede the latest with a gap, or overlap it. */
  readonly #others: StructRun[] = [];
  #bytes = 0;

  get isEmpty(): boolean {
    return this.#runs.size === 0 && this.deletions.isEmpty;
  }

  /** The approximate memory use. */
  get bytes(): number {
    const runs = this.#runs.size + this.#others.length;
    return this.#bytes + runs * batchBytes + this.deletions.bytes;
  }

  /** Copies the update's bytes. */
  add({ structs, deletions }: Update): void {
    for (const run of structs) {
      const held = this.#runs.get(run.client);
      const isNext = held?.end === run.start;
      this.#bytes -= isNext ? held.length : 0;
      if (isNext) held.append(run);
      else if (held !== undefined && run.start < held.end) {
        this.#others.push({ ...run, bytes: run.bytes.slice() });
      } else {
        // The next run will probably continue this one.
        if (held !== undefined) this.#others.push(held.view());
        this.#runs.set(run.client, new GrowingRun(run));
      }
      this.#bytes += isNext ? held.length : run.bytes.length;
    }
    for (const each of deletions) this.deletions.add(each);
  }

  /** Views that are valid until the next `add`. */
  runs(): StructRun[] {
    return [...Array.from(this.#runs.values(), (run) => run.view()), ...this.#others];
  }

  /** Everything as one parsed update, in which a client may have several runs. */
  whole(): Update {
    return { structs: this.runs(), deletions: [...this.deletions.ranges()] };
  }

  encode(): Uint8Array<ArrayBuffer> {
    return encodeAsOne(this.runs(), this.deletions);
  }
}

/** Encodes a parsed update. */
export function encodeParts({ structs, deletions }: Update): Uint8Array<ArrayBuffer> {
  const deleted = new Deletions();
  for (const each of deletions) deleted.add(each);
  return encodeAsOne(structs, deleted);
}

/**
 * Encodes runs and deletions as one version 1 update. Each clock may appear only once, so the later
 * of two overlapping runs is trimmed.
 */
export function encodeAsOne(
  runs: readonly StructRun[],
  deletions: Deletions,
): Uint8Array<ArrayBuffer> {
  const byClient = new Map<number, ClientStructs>();
  for (const run of withoutRedundant(runs)) {
    const end = byClient.get(run.client)?.end ?? 0;
    add(byClient, run.start < end ? batchFrom(run, end) : run);
  }
  return encode(byClient, deletions);
}

/** Sorts runs and drops those that others cover, so that each overlaps only its neighbours. */
function withoutRedundant(runs: readonly StructRun[]): StructRun[] {
  const needed: StructRun[] = [];
  const fronts = new Map<number, Front>();
  for (const run of runs.toSorted((a, b) => a.start - b.start)) {
    const front = fronts.get(run.client) ?? { end: -1, next: undefined };
    fronts.set(run.client, front);
    if (run.start > front.end && front.next !== undefined) {
      needed.push(front.next);
      front.end = front.next.end;
      front.next = undefined;
    }
    if (run.start > front.end) {
      needed.push(run);
      front.end = run.end;
    } else if (run.end > front.end && run.end >= (front.next?.end ?? 0)) front.next = run;
  }
  for (const { next } of fronts.values()) if (next !== undefined) needed.push(next);
  return needed;
}

/** How far a client's clocks are covered, and the run that extends that furthest. */
interface Front {
  end: number;
  next: StructRun | undefined;
}

/** The part of a run from `clock` on, plus at most `markEveryBytes` before it. */
export function batchSince(run: StructRun, clock: number): StructRun | undefined {
  if (clock >= run.end) return undefined;
  const mark = run.marks.findLast((each) => each.clock <= clock);
  if (mark === undefined) return run;
  return {
    ...run,
    start: mark.clock,
    count: run.count - mark.before,
    bytes: run.bytes.subarray(mark.at),
    marks: [],
  };
}

/** One client's structs in the update being built. */
interface ClientStructs {
  readonly start: number;
  end: number;
  count: number;
  readonly pieces: Uint8Array[];
}

function add(
  byClient: Map<number, ClientStructs>,
  { client, start, end, count, bytes }: StructRun,
): void {
  const structsOfClient = byClient.get(client);
  if (structsOfClient === undefined)
    return void byClient.set(client, { start, end, count, pieces: [bytes] });
  const gap = start - structsOfClient.end;
  if (gap > 0) {
    structsOfClient.pieces.push(
      new Writer(1 + varintLength(gap)).u8(gapStruct).varint(gap).finish(),
    );
    structsOfClient.count++;
  }
  structsOfClient.pieces.push(bytes);
  structsOfClient.count += count;
  structsOfClient.end = end;
}

function encode(
  byClient: ReadonlyMap<number, ClientStructs>,
  deletions: Deletions,
): Uint8Array<ArrayBuffer> {
  let bytes = deletions.rangeCount * 12 + 32;
  for (const { pieces } of byClient.values()) for (const { length } of pieces) bytes += length + 32;
  const writer = new Writer(bytes).varint(byClient.size);
  for (const [client, { start, count, pieces }] of byClient) {
    writer.varint(count).varint(client).varint(start);
    for (const piece of pieces) writer.raw(piece);
  }
  deletions.write(writer);
  return writer.finish();
}
