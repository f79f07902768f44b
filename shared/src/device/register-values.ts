/** Encodes the plaintext of registers, the values that a device publishes outside its log. */
import { isMalformed, Malformed } from "../bytes/malformed.ts";
import { decode, type Reader } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import { readVector, type VersionVector, writeVector } from "../clock/version-vector.ts";
import { type ObjectRef, readObjectRef, writeObjectRef } from "../crypto/encrypted-object.ts";
import { decodePlain, encodePlain, type Plain } from "../log/plain.ts";
import { limits } from "../protocol/limits.ts";
import {
  readReceiptPart,
  type ReceiptPart,
  receiptRowsMax,
  writeReceiptPart,
} from "../gossip/receipt-part.ts";

const format = 1;
/** The most replicas in a vector that fits in a register. */
export const vectorRowsMax = 3_000;

export function encodeVectorRegister(vector: VersionVector): Uint8Array<ArrayBuffer> {
  const writer = new Writer().u8(format);
  writeVector(writer, vector);
  return writer.finish();
}

/** Padding may follow the vector, which encodes its own length. */
export const decodeVectorRegister = (bytes: Uint8Array): VersionVector | Malformed =>
  decode(bytes, (reader) => {
    readFormat(reader);
    const vector = readVector(reader, vectorRowsMax);
    readPadding(reader);
    return vector;
  });

/** Encodes the delivery and read receipts that are addressed to one member. */
export const encodeReceipts = (parts: readonly ReceiptPart[]): Uint8Array<ArrayBuffer> =>
  new Writer().u8(format).list(parts, writeReceiptPart).finish();

export const decodeReceipts = (bytes: Uint8Array): readonly ReceiptPart[] | Malformed =>
  decode(bytes, (reader) => {
    readFormat(reader);
    const parts = reader.list(receiptRowsMax, readReceiptPart);
    readPadding(reader);
    return parts;
  });

export const encodeProfile = (name: string): Uint8Array<ArrayBuffer> =>
  new Writer().u8(format).text(name).finish();

export const decodeProfile = (bytes: Uint8Array): string | Malformed =>
  decode(bytes, (reader) => {
    readFormat(reader);
    const name = reader.text(limits.nameBytesMax);
    readPadding(reader);
    return name;
  });

/** Whether a member shares read receipts. The latest setting among their devices applies. */
export interface Sharing {
  readonly shares: boolean;
  /** The Lamport time of the setting in the member's personal space, or 0 if it was never set. */
  readonly since: number;
}

export const alwaysShared: Sharing = { shares: true, since: 0 };

export const encodeSharing = ({ shares, since }: Sharing): Uint8Array<ArrayBuffer> =>
  new Writer()
    .u8(format)
    .u8(shares ? 1 : 0)
    .varint(since)
    .finish();

export const decodeSharing = (bytes: Uint8Array): Sharing | Malformed =>
  decode(bytes, (reader) => {
    readFormat(reader);
    const shares = reader.u8();
    if (shares > 1) throw new Malformed(`the receipts flag is ${shares}, not 0 or 1`);
    const since = reader.varint();
    readPadding(reader);
    return { shares: shares === 1, since };
  });

/** Picks the later of two devices' settings. On a tie, not sharing wins. */
export const laterSharing = (a: Sharing, b: Sharing): Sharing => {
  if (a.since !== b.since) return a.since > b.since ? a : b;
  return a.shares ? b : a;
};

/** A pointer to the note history that a device shares (shared-note-history.ts). */
export interface SharedHistoryRef {
  /** The index object, or undefined if nothing is shared. */
  readonly index: ObjectRef | undefined;
  /** When it was shared, by that device's clock. Undefined in format 1. */
  readonly atMs?: number;
}

export function encodeSharedHistoryRef({ index, atMs }: SharedHistoryRef): Uint8Array<ArrayBuffer> {
  const writer = new Writer().u8(atMs === undefined ? 1 : 2).u8(index === undefined ? 0 : 1);
  if (index !== undefined) writeObjectRef(writer, index);
  return (atMs === undefined ? writer : writer.varint(atMs)).finish();
}

export const decodeSharedHistoryRef = (bytes: Uint8Array): SharedHistoryRef | Malformed =>
  decode(bytes, (reader) => {
    const read = reader.u8();
    if (read !== 1 && read !== 2)
      throw new Malformed(`history format ${read} is unknown`, "version");
    const isThere = reader.u8();
    if (isThere > 1) throw new Malformed(`a flag is ${isThere}, not 0 or 1`);
    const index = isThere === 1 ? readObjectRef(reader) : undefined;
    const atMs = read === 2 ? { atMs: reader.varint() } : {};
    readPadding(reader);
    return { index, ...atMs };
  });

/**
 * Encodes a read-only member's introduction: the plaintext that would be their log's first entry.
 * Its Lamport time is encoded as for entry 0.
 */
export const encodeIntroduction = (plain: Plain): Uint8Array<ArrayBuffer> =>
  new Writer().u8(format).raw(encodePlain(plain, 0)).finish();

export function decodeIntroduction(bytes: Uint8Array): Plain | Malformed {
  const plain = decode(bytes, (reader) => {
    readFormat(reader);
    return reader.rest();
  });
  return isMalformed(plain) ? plain : decodePlain(plain, 0);
}

/** The value of the `features` register. */
export const encodeItems = (items: readonly Uint8Array[]): Uint8Array<ArrayBuffer> =>
  new Writer()
    .u8(format)
    .list(items, (to, item) => to.bytes(item))
    .finish();

const registerItemsMax = 64;
const itemBytesMax = 512;

export const decodeItems = (bytes: Uint8Array): readonly Uint8Array[] | Malformed =>
  decode(bytes, (reader) => {
    readFormat(reader);
    const items = reader.list(registerItemsMax, (from) => from.bytes(itemBytesMax));
    readPadding(reader);
    return items;
  });

function readFormat(reader: Reader): void {
  const read = reader.u8();
  if (read !== format) throw new Malformed(`register format ${read} is unknown`, "version");
}

function readPadding(reader: Reader): void {
  if (reader.rest().some((byte) => byte !== 0)) throw new Malformed("the padding is not zero");
}
