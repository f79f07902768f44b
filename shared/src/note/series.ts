/** Splits a value that can be larger than an entry into a "series" of chunks, one per operation. */
import { concatBytes, toHex } from "../bytes/bytes.ts";
import { isMalformed, Malformed } from "../bytes/malformed.ts";
import { decode } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import type { RawOperation, Stamp } from "../crdt/crdt.ts";

/** Each chunk goes in its own entry. */
const chunkBytesMax = 49_152;
const chunksMax = 256;
export const seriesBytes = 8;

/** Returns undefined if the value is too long. */
export function encodeSeries(
  kind: number,
  series: Uint8Array,
  whole: Uint8Array,
): readonly RawOperation[] | undefined {
  const count = Math.ceil(whole.length / chunkBytesMax);
  if (count > chunksMax) return undefined;
  return Array.from({ length: count }, (_, index) => {
    const chunk = whole.subarray(index * chunkBytesMax, (index + 1) * chunkBytesMax);
    const writer = new Writer(chunk.length + 16).fixed(series, seriesBytes);
    return { kind, payload: writer.varint(index).varint(count).raw(chunk).finish() };
  });
}

interface Series<Operation> {
  readonly id: Uint8Array;
  /** The operation with the first chunk that arrived. */
  readonly first: Operation;
}

/** The complete series of that kind, in the order of `operations`. */
export function seriesIn<Operation extends RawOperation & Stamp>(
  kind: number,
  operations: readonly Operation[],
): (Series<Operation> & { readonly whole: Uint8Array })[] {
  const all = new Map<string, Series<Operation> & { pieces: (Uint8Array | undefined)[] }>();
  for (const operation of operations) {
    if (operation.kind !== kind) continue;
    const chunk = decode(operation.payload, (reader) => {
      const id = reader.raw(seriesBytes);
      const [index, count] = [reader.varint(), reader.varint()];
      if (count > chunksMax || index >= count) throw new Malformed("a piece beyond the last one");
      return { id, index, count, bytes: reader.rest() };
    });
    if (isMalformed(chunk)) continue;
    // The key includes the replica, so that nobody can add chunks to another author's series.
    const key = `${operation.id.replica} ${toHex(chunk.id)} ${chunk.count}`;
    const series = all.get(key) ?? {
      id: chunk.id,
      first: operation,
      pieces: Array.from<Uint8Array | undefined>({ length: chunk.count }),
    };
    series.pieces[chunk.index] ??= chunk.bytes;
    all.set(key, series);
  }
  return [...all.values()].flatMap(({ id, first, pieces }) => {
    const held = pieces.filter((chunk) => chunk !== undefined);
    return held.length < pieces.length ? [] : { id, first, whole: concatBytes(...held) };
  });
}
