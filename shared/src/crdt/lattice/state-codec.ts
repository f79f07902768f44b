/**
 * Encoding rules shared by all CRDT states, in the notation of docs/protocol.md section 1: a
 * leading format version byte, maps and sets sorted by key, and size limits for untrusted input.
 * Each state has one canonical encoding, and the decoder rejects any other.
 */
import { Malformed } from "../../bytes/malformed.ts";
import { decode, type Reader } from "../../bytes/reader.ts";
import { Writer } from "../../bytes/writer.ts";
import type { StateCodec } from "./lattice.ts";

const format = 1;

export const stateLimits = {
  /** Replicas in one state. It equals the limit on logs in a space. */
  replicasMax: 3_000,
  /** Keys, elements or dots in one list. Enough for a state of a few megabytes. */
  itemsMax: 1_000_000,
  /** A key or an element. */
  keyBytesMax: 1_024,
  /** A value of a register or a list. */
  valueBytesMax: 65_536,
} as const;

export function stateCodec<State>(
  write: (writer: Writer, state: State) => void,
  read: (reader: Reader) => State,
): StateCodec<State> {
  return {
    encode: (state) => {
      const writer = new Writer().u8(format);
      write(writer, state);
      return writer.finish();
    },
    decode: (bytes) =>
      decode(bytes, (reader) => {
        const version = reader.u8();
        if (version !== format) throw new Malformed(`state of format ${version}`, "version");
        return read(reader);
      }),
  };
}

/** Encodes the values inside a state. Two values have equal bytes exactly when they are equal. */
export interface ValueCodec<Value> {
  /** Must write at least one byte. */
  readonly write: (writer: Writer, value: Value) => void;
  /** Throws `Malformed` for invalid input. */
  readonly read: (reader: Reader) => Value;
}

export const textValue: ValueCodec<string> = {
  write: (writer, value) => {
    assertText(value, stateLimits.valueBytesMax);
    writer.text(value);
  },
  read: (reader) => reader.text(stateLimits.valueBytesMax),
};

/** From 0 to 2^53 − 1. */
export const countValue: ValueCodec<number> = {
  write: (writer, value) => writer.varint(value),
  read: (reader) => reader.varint(),
};

/** Throws a `RangeError` for a key that the decoder would reject. */
export function assertKey(key: string): void {
  assertText(key, stateLimits.keyBytesMax);
}

function assertText(text: string, bytesMax: number): void {
  if (!text.isWellFormed()) throw new RangeError("the text contains a lone surrogate");
  // A UTF-16 unit takes at most 3 bytes, so only long strings need encoding to be measured.
  const bytes = text.length * 3 <= bytesMax ? 0 : new TextEncoder().encode(text).length;
  if (bytes > bytesMax)
    throw new RangeError(`the text has ${bytes} bytes, but the limit is ${bytesMax}`);
}

/**
 * Compares strings by UTF-8 bytes, which is code point order. `<` compares UTF-16 units instead,
 * and puts an emoji before U+FF01.
 */
export function compareText(a: string, b: string): number {
  const common = Math.min(a.length, b.length);
  for (let at = 0; at < common; at++) {
    const difference = rank(a.charCodeAt(at)) - rank(b.charCodeAt(at));
    if (difference !== 0) return difference;
  }
  return a.length - b.length;
}

/** Surrogates come after all other units. */
function rank(unit: number): number {
  if (unit < 0xd800) return unit;
  return unit < 0xe000 ? unit + 0x2000 : unit - 0x800;
}

/** `list(key text ‖ row)`, keys strictly ascending. */
export function writeByKey<Row>(
  writer: Writer,
  rows: Iterable<readonly [string, Row]>,
  write: (row: Row) => void,
): void {
  const sorted = [...rows].sort(([a], [b]) => compareText(a, b));
  writer.list(sorted, (to, [key, row]) => {
    to.text(key);
    write(row);
  });
}

export function readByKey<Row>(reader: Reader, read: () => Row): Map<string, Row> {
  const rows = new Map<string, Row>();
  let before: string | undefined;
  const count = reader.listLength(stateLimits.itemsMax);
  for (let index = 0; index < count; index++) {
    const key = reader.text(stateLimits.keyBytesMax);
    if (before !== undefined && compareText(before, key) >= 0) {
      throw new Malformed("keys not in ascending order");
    }
    rows.set(key, read());
    before = key;
  }
  return rows;
}
