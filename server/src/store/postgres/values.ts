/**
 * Encodes and decodes PostgreSQL's binary format, which is half the size of hexadecimal text. Many
 * values of one type are sent as one array, which `unnest` turns into rows.
 */

/** The OIDs of the types that the tables use (pg_type.dat). */
const types = {
  boolean: 16,
  bytea: 17,
  bigint: 20,
  smallint: 21,
  integer: 23,
  text: 25,
  name: 19,
  uuid: 2950,
} as const;

export const uuids = (values: readonly Uint8Array[]): Uint8Array => arrayOf(types.uuid, values);

/** `uuids` for ids of 32 hexadecimal digits, without an array for each. */
export function hexUuids(values: readonly string[]): Uint8Array {
  const { bytes, at } = newArray(types.uuid, values.length, 16 * values.length);
  const length = "00000010";
  const written = bytes.write(["", ...values].join(length), at, "hex");
  if (at + written !== bytes.length) throw new RangeError("an id is not 32 hexadecimal digits");
  return bytes;
}

export const byteas = (values: readonly Uint8Array[]): Uint8Array => arrayOf(types.bytea, values);

export const texts = (values: readonly string[]): Uint8Array =>
  arrayOf(
    types.text,
    values.map((value) => Buffer.from(value)),
  );

export function bigints(values: readonly number[]): Uint8Array {
  const { bytes, view, at: start } = newArray(types.bigint, values.length, 8 * values.length);
  let at = start;
  for (const value of values) {
    view.setInt32(at, 8);
    // Written in two halves, to avoid a BigInt per value.
    view.setInt32(at + 4, Math.floor(value / 2 ** 32));
    view.setUint32(at + 8, value % 2 ** 32);
    at += 12;
  }
  return bytes;
}

function arrayOf(type: number, values: readonly Uint8Array[]): Uint8Array {
  let length = 0;
  for (const value of values) length += value.length;
  const { bytes, view, at: start } = newArray(type, values.length, length);
  let at = start;
  for (const value of values) {
    view.setInt32(at, value.length);
    bytes.set(value, at + 4);
    at += 4 + value.length;
  }
  return bytes;
}

/**
 * Allocates an array and writes its header: one dimension, no nulls, first index 1. Each value is
 * then prefixed with its length.
 */
function newArray(type: number, count: number, length: number) {
  const headBytes = 20;
  const bytes = Buffer.allocUnsafe(headBytes + 4 * count + length);
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const dimensions = 1;
  const hasNulls = 0;
  const firstIndex = 1;
  for (const [index, value] of [dimensions, hasNulls, type, count, firstIndex].entries()) {
    view.setInt32(4 * index, value);
  }
  return { bytes, view, at: headBytes };
}

/**
 * Returns the decoder for a result column. `format` is text for statements that were not prepared.
 */
export function parserOf(type: number, format: string | undefined): (value: Uint8Array) => unknown {
  if (format !== "binary") return textOf;
  switch (type) {
    case types.bytea:
    case types.uuid:
      return (value) => value;
    case types.bigint:
      return bigintOf;
    case types.integer:
      return (value) => viewOf(value).getInt32(0);
    case types.smallint:
      return (value) => viewOf(value).getInt16(0);
    case types.boolean:
      return (value) => value[0] === 1;
    case types.text:
    case types.name:
      return textOf;
    default:
      throw new Error(`PostgreSQL result type ${type} is not supported`);
  }
}

const utf8 = new TextDecoder();
const textOf = (value: Uint8Array): string => utf8.decode(value);

/** Stored values are below 2^53. */
function bigintOf(value: Uint8Array): number {
  const view = viewOf(value);
  return view.getInt32(0) * 2 ** 32 + view.getUint32(4);
}

const viewOf = (value: Uint8Array): DataView =>
  new DataView(value.buffer, value.byteOffset, value.length);
