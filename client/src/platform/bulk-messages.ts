/**
 * Messages between the page and the worker that verifies and decrypts log entries. A whole batch
 * takes one request and one reply, each with its bytes in one transferred buffer. Cloning a
 * thousand small objects would cost the page as much as the worker saves.
 */
import { Reader } from "@skein/shared/bytes/reader.ts";
import { varintLength, Writer } from "@skein/shared/bytes/writer.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import type { HashedEntries, DecryptedBody, EncryptionKey } from "@skein/shared/crypto/suite.ts";
import type { ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import { signerOf } from "@skein/shared/log/branch.ts";
import { type Entry, hashBytes } from "@skein/shared/log/entry.ts";
import type { CheckedBatch, PlacedBatch } from "@skein/shared/log/suite.ts";
import {
  entriesLength,
  entriesOfItems,
  readItems,
  writeEntries,
} from "@skein/shared/protocol/items.ts";
import { getOrInsert } from "@skein/shared/bytes/maps.ts";

interface Place {
  readonly id: number;
  readonly space: SpaceTag;
  /** The log's signer, which is all that headers and key derivation need. */
  readonly replica: ReplicaId;
  readonly first: number;
}

export type ToBulk =
  /** previous 32 ‖ bytes(publicKey) ‖ bytes(signature) ‖ list(item) */
  | (Place & { readonly kind: "check"; readonly bytes: Uint8Array<ArrayBuffer> })
  /** previous 32 ‖ hash 32 of each entry ‖ list(item) */
  | (Place & {
      readonly kind: "decrypt";
      readonly bytes: Uint8Array<ArrayBuffer>;
      readonly keys: readonly EncryptionKey[];
      /** For each entry, the index of its key in `keys`, or −1 for none. */
      readonly keyOf: Int16Array<ArrayBuffer>;
    });

export type FromBulk =
  | { readonly kind: "ready" }
  | {
      readonly kind: "checked";
      readonly id: number;
      /** 32 bytes for each entry. */
      readonly hashes: Uint8Array<ArrayBuffer>;
      readonly isSigned: boolean;
    }
  | {
      readonly kind: "decrypted";
      readonly id: number;
      /** The decrypted bodies, concatenated. */
      readonly bodies: Uint8Array<ArrayBuffer>;
      /** The length of each body, or −1 if it was not decrypted. */
      readonly lengths: Int32Array<ArrayBuffer>;
    }
  /** The page must do this job itself. */
  | { readonly kind: "failed"; readonly id: number };

export function packCheck(id: number, placed: PlacedBatch, publicKey: Uint8Array): ToBulk {
  const { space, batch, previous } = placed;
  const { first, entries, signature } = batch;
  const replica = signerOf(batch);
  const numbers = varintLength(publicKey.length) + varintLength(signature.length);
  const extraBytes = hashBytes + numbers + publicKey.length + signature.length;
  const writer = writerFor(entries, extraBytes);
  writer.fixed(previous, hashBytes).bytes(publicKey).bytes(signature);
  writeEntries(writer, first, entries, undefined);
  return { kind: "check", id, space, replica, first, bytes: writer.finish() };
}

export function unpackCheck(message: ToBulk & { readonly kind: "check" }): {
  readonly placed: PlacedBatch;
  readonly publicKey: Uint8Array;
} {
  const { space, replica, first, bytes } = message;
  const reader = new Reader(bytes);
  const previous = reader.raw(hashBytes);
  const publicKey = reader.bytes(bytes.length);
  const signature = reader.bytes(bytes.length);
  const batch = { replica, first, entries: entriesFrom(reader, first), signature };
  return { placed: { space, batch, previous }, publicKey };
}

export function packChecked(id: number, { hashes, isSigned }: CheckedBatch): FromBulk {
  const writer = new Writer(hashes.length * hashBytes);
  for (const hash of hashes) writer.raw(hash);
  return { kind: "checked", id, hashes: writer.finish(), isSigned };
}

export function unpackChecked(reply: FromBulk & { readonly kind: "checked" }): CheckedBatch {
  const { hashes: bytes, isSigned } = reply;
  const hashes = hashesIn(bytes);
  const last = hashes.pop();
  // Copy the head's hash. It is long-lived, and a view would retain the whole buffer.
  if (last !== undefined) hashes.push(last.slice());
  return { hashes, isSigned };
}

export function packDecrypt(
  id: number,
  { space, batch, previous, hashes }: HashedEntries,
  keys: readonly (EncryptionKey | undefined)[],
): ToBulk {
  const { replica, first, entries } = batch;
  const writer = writerFor(entries, (hashes.length + 1) * hashBytes);
  writer.fixed(previous, hashBytes);
  for (const hash of hashes) writer.fixed(hash, hashBytes);
  writeEntries(writer, first, entries, undefined);
  const keyIndexes = new Map<EncryptionKey, number>();
  const keyOf = Int16Array.from(keys, (key) => {
    if (key === undefined) return -1;
    return getOrInsert(keyIndexes, key, () => keyIndexes.size);
  });
  const bytes = writer.finish();
  return { kind: "decrypt", id, space, replica, first, bytes, keys: [...keyIndexes.keys()], keyOf };
}

export function unpackDecrypt(message: ToBulk & { readonly kind: "decrypt" }): {
  readonly entries: HashedEntries;
  readonly keys: readonly (EncryptionKey | undefined)[];
} {
  const { space, replica, first, bytes, keys, keyOf } = message;
  const reader = new Reader(bytes);
  const previous = reader.raw(hashBytes);
  const hashes = hashesIn(reader.raw(keyOf.length * hashBytes));
  const batch = { replica, first, entries: entriesFrom(reader, first) };
  return {
    entries: { space, batch, previous, hashes },
    keys: Array.from(keyOf, (place) => keys[place]),
  };
}

export function packDecrypted(id: number, decrypted: readonly DecryptedBody[]): FromBulk {
  const lengths = Int32Array.from(decrypted, (body) => body?.length ?? -1);
  const writer = new Writer(lengths.reduce((sum, length) => sum + Math.max(0, length), 0));
  for (const body of decrypted) if (body !== undefined) writer.raw(body);
  return { kind: "decrypted", id, bodies: writer.finish(), lengths };
}

export function unpackDecrypted(reply: FromBulk & { readonly kind: "decrypted" }): DecryptedBody[] {
  const reader = new Reader(reply.bodies);
  return Array.from(reply.lengths, (length) => (length < 0 ? undefined : reader.raw(length)));
}

function writerFor(entries: readonly Entry[], extraBytes: number): Writer {
  return new Writer(entriesLength(entries, undefined) + extraBytes);
}

function entriesFrom(reader: Reader, first: number): readonly Entry[] {
  const entries = entriesOfItems(readItems(reader, first), undefined);
  if (isMalformed(entries)) throw entries;
  return entries;
}

function hashesIn(bytes: Uint8Array): Uint8Array[] {
  const hashes: Uint8Array[] = [];
  for (let at = 0; at < bytes.length; at += hashBytes)
    hashes.push(bytes.subarray(at, at + hashBytes));
  return hashes;
}
