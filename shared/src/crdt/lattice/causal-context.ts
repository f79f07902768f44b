/**
 * The set of changes that a state has seen, including removed ones: the causal context of Almeida,
 * Shoker and Baquero (JPDC 2018). A *dot* identifies a change by replica and counter. Contiguous
 * dots are stored as a version vector. Dots after a gap, from deltas that arrived out of order, are
 * stored in the *cloud*. Remembering removals thus costs a number per replica instead of a
 * tombstone per element.
 *
 * Merge is set union, so it is commutative, associative and idempotent. A context is kept compact
 * (adjacent ranges are joined), so equal sets have equal representations.
 */
import { Malformed } from "../../bytes/malformed.ts";
import type { Reader } from "../../bytes/reader.ts";
import type { Writer } from "../../bytes/writer.ts";
import { dominates, mergeVectors, seqOf, type VersionVector } from "../../clock/version-vector.ts";
import { bytesOfId, type ReplicaId } from "../../id/id.ts";
import { AscendingReplicas, ReadTable, WrittenTable } from "./replica-table.ts";
import { stateLimits } from "./state-codec.ts";

/** Identifies a replica's nth change to one object, counting from 1. */
export interface Dot {
  readonly replica: ReplicaId;
  readonly counter: number;
}

/** An inclusive range of one replica's dots. */
type Run = readonly [first: number, last: number];

export interface CausalContext {
  readonly vector: VersionVector;
  /** Ascending ranges, each separated by a gap from the vector and from the others. */
  readonly cloud: ReadonlyMap<ReplicaId, readonly Run[]>;
}

export const noContext: CausalContext = { vector: new Map(), cloud: new Map() };

/** By replica, then by number. */
export function compareDots(a: Dot, b: Dot): number {
  if (a.replica !== b.replica) return a.replica < b.replica ? -1 : 1;
  return a.counter - b.counter;
}

export function hasDot({ vector, cloud }: CausalContext, { replica, counter }: Dot): boolean {
  if (seqOf(vector, replica) >= counter) return true;
  const runs = cloud.get(replica) ?? [];
  // Binary search, because untrusted input can have many gaps and a dot to look up for each.
  let from = 0;
  for (let to = runs.length; from < to;) {
    const middle = (from + to) >>> 1;
    if ((runs[middle]?.[1] ?? 0) < counter) from = middle + 1;
    else to = middle;
  }
  const run = runs[from];
  return run !== undefined && run[0] <= counter;
}

/** The dot for the next change by `replica`. A replica makes its changes sequentially. */
export function nextDot({ vector, cloud }: CausalContext, replica: ReplicaId): Dot {
  // A device that lost its state may receive its own dots after a gap. Never reuse them.
  const last = cloud.get(replica)?.at(-1)?.[1] ?? seqOf(vector, replica);
  if (last === Number.MAX_SAFE_INTEGER) throw new RangeError(`${replica} has no dots left`);
  return { replica, counter: last + 1 };
}

/** The context of exactly these dots. */
export function contextOf(dots: Iterable<Dot>): CausalContext {
  const runsByReplica = new Map<ReplicaId, Run[]>();
  for (const { replica, counter } of dots) {
    const runs = runsByReplica.get(replica);
    if (runs === undefined) runsByReplica.set(replica, [[counter, counter]]);
    else runs.push([counter, counter]);
  }
  return compacted(new Map(), runsByReplica);
}

export function mergeContexts(a: CausalContext, b: CausalContext): CausalContext {
  if (b.cloud.size === 0 && dominates(a.vector, b.vector)) return a;
  const runsByReplica = new Map<ReplicaId, Run[]>();
  for (const [replica, runs] of a.cloud) runsByReplica.set(replica, [...runs]);
  for (const [replica, runs] of b.cloud) {
    runsByReplica.set(replica, [...(runsByReplica.get(replica) ?? []), ...runs]);
  }
  return compacted(mergeVectors(a.vector, b.vector), runsByReplica);
}

/** Builds the canonical context from a vector and unordered ranges. Sorts the ranges in place. */
function compacted(vector: VersionVector, runsByReplica: Map<ReplicaId, Run[]>): CausalContext {
  const seqs = new Map(vector);
  const cloud = new Map<ReplicaId, readonly Run[]>();
  for (const [replica, runs] of runsByReplica) {
    runs.sort(([a], [b]) => a - b);
    let seq = seqOf(vector, replica);
    const apart: Run[] = [];
    for (const run of runs) {
      const [first, last] = run;
      const before = apart.at(-1);
      if (before === undefined && first <= seq + 1) seq = Math.max(seq, last);
      else if (before !== undefined && first <= before[1] + 1) {
        apart[apart.length - 1] = [before[0], Math.max(before[1], last)];
      } else apart.push(run);
    }
    if (seq > 0) seqs.set(replica, seq);
    if (apart.length > 0) cloud.set(replica, apart);
  }
  return { vector: seqs, cloud };
}

/**
 * `list(replica id 16 ‖ seq varint ‖ list(gap varint ‖ more varint))`, with ascending ids. A range
 * starts `gap + 2` after the previous end and has `more + 1` dots, so only compact contexts can be
 * encoded. The rows also serve as the store's replica table.
 */
export function writeContext(writer: Writer, { vector, cloud }: CausalContext): DotWriter {
  const replicas = [...new Set([...vector.keys(), ...cloud.keys()])].sort();
  writer.list(replicas, (to, replica) => {
    let end = seqOf(vector, replica);
    to.raw(bytesOfId(replica)).varint(end);
    to.list(cloud.get(replica) ?? [], (row, [first, last]) => {
      row.varint(first - end - 2).varint(last - first);
      end = last;
    });
  });
  return new DotWriter(writer, replicas);
}

/** Returns the context and a reader for the dots of the store that follows it. */
export function readContext(reader: Reader): readonly [CausalContext, DotReader] {
  const vector = new Map<ReplicaId, number>();
  const cloud = new Map<ReplicaId, readonly Run[]>();
  const ids = new AscendingReplicas();
  const replicas = reader.list(stateLimits.replicasMax, () => {
    const replica = ids.next(reader);
    let end = reader.varint();
    if (end > 0) vector.set(replica, end);
    const runs = reader.list(stateLimits.itemsMax, (): Run => {
      const first = end + 2 + reader.varint();
      end = first + reader.varint();
      if (end > Number.MAX_SAFE_INTEGER) throw new Malformed("a dot above 2^53 − 1");
      return [first, end];
    });
    if (runs.length > 0) cloud.set(replica, runs);
    else if (end === 0) throw new Malformed("a replica without a dot");
    return replica;
  });
  const context = { vector, cloud };
  return [context, new DotReader(reader, replicas, context)];
}

/** Writes the dots of a store, after its context. */
export class DotWriter {
  readonly writer: Writer;
  readonly #table: WrittenTable;

  constructor(writer: Writer, replicas: readonly ReplicaId[]) {
    this.writer = writer;
    this.#table = new WrittenTable(writer, replicas);
  }

  /** `list(replica index varint ‖ counter varint ‖ the dot's payload)`, ascending. */
  dots<D extends Dot>(dots: readonly D[], write: (dot: D) => void): void {
    this.writer.list(dots, (_, dot) => {
      this.#table.replica(dot.replica).varint(dot.counter);
      write(dot);
    });
  }
}

export class DotReader {
  readonly reader: Reader;
  readonly #table: ReadTable;
  readonly #context: CausalContext;

  constructor(reader: Reader, replicas: readonly ReplicaId[], context: CausalContext) {
    this.reader = reader;
    this.#table = new ReadTable(reader, replicas);
    this.#context = context;
  }

  /** Checks that the dots ascend and are all in the context. `join` relies on that. */
  dots<D extends Dot>(read: (dot: Dot) => D): D[] {
    let before: Dot | undefined;
    return this.reader.list(stateLimits.itemsMax, () => {
      const dot = { replica: this.#table.replica(), counter: this.reader.varint() };
      if (before !== undefined && compareDots(before, dot) >= 0) {
        throw new Malformed("dots not in ascending order");
      }
      if (dot.counter === 0 || !hasDot(this.#context, dot)) {
        throw new Malformed("a dot that its own context has not seen");
      }
      before = dot;
      return read(dot);
    });
  }
}
