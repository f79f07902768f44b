/**
 * Converts batches of log entries to and from database rows. Entries use the wire
 * format's `list(item)` encoding with every key epoch explicit, and hashes are concatenated. The
 * SQLite worker stores most of these bytes without decoding them.
 */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { decode } from "@skein/shared/bytes/reader.ts";
import { Writer } from "@skein/shared/bytes/writer.ts";
import { bytesOfId, type ReplicaId, replicaId } from "@skein/shared/id/id.ts";
import { type Branch, ifHeldBranch } from "@skein/shared/log/branch.ts";
import { bodyBytes, type Entry, hashBytes } from "@skein/shared/log/entry.ts";
import type { LogHead, VerifiedBatch } from "@skein/shared/log/store.ts";
import {
  entriesLength,
  entriesOfItems,
  readItems,
  writeEntries,
} from "@skein/shared/protocol/items.ts";

export interface BatchRow {
  readonly replica: Uint8Array;
  readonly publicKey: Uint8Array;
  readonly first: number;
  readonly last: number;
  readonly previous: Uint8Array;
  readonly hashes: Uint8Array;
  readonly items: Uint8Array;
  readonly bodyBytes: number;
  readonly signature: Uint8Array;
  readonly branch: BranchRow | undefined;
}

/** Identifies a branch of a forked log, with its signer as bytes. */
export interface BranchRow {
  readonly signer: Uint8Array;
  readonly seq: number;
  readonly hash: Uint8Array;
}

/** The stored range and head hash of a log. */
export interface HeadRow {
  readonly replica: Uint8Array;
  readonly publicKey: Uint8Array;
  readonly from: number;
  readonly to: number;
  readonly hash: Uint8Array;
  /** Hash of the entry before `from`; zeros before seq 1. */
  readonly base: Uint8Array;
  readonly branch: BranchRow | undefined;
}

export const headOf = (row: HeadRow): LogHead => headIn(replicaId(row.replica), row);

/** `headOf` for callers that already have the replica id. */
export const headIn = (
  replica: ReplicaId,
  { publicKey, from, to, hash, base, branch }: HeadRow,
): LogHead =>
  branch === undefined
    ? { replica, publicKey, from, to, hash }
    : { replica, publicKey, from, to, hash, ...ifHeldBranch(branchOf(branch), base) };

export const branchOf = ({ signer, seq, hash }: BranchRow): Branch => ({
  signer: replicaId(signer),
  seq,
  hash,
});

export const branchRowOf = (branch: Branch): BranchRow => ({
  signer: bytesOfId(branch.signer),
  seq: branch.seq,
  hash: branch.hash.slice(),
});

/** Copies every field, because posting a view to a worker would copy its whole buffer. */
export function packBatch(batch: VerifiedBatch): BatchRow {
  const row = viewBatch(batch);
  return {
    ...row,
    publicKey: row.publicKey.slice(),
    previous: row.previous.slice(),
    hashes: row.hashes.slice(),
    signature: row.signature.slice(),
  };
}

/**
 * Shares most of its bytes with the batch. Use it only if the row is copied soon and not retained.
 */
export const viewBatch = (batch: VerifiedBatch): BatchRow => rowOf(batch, undefined);

/** `viewBatch` with `items` in Node's shared buffer pool: cheaper, but not for posting to a worker. */
export const pooledBatch = (batch: VerifiedBatch): BatchRow => rowOf(batch, fromPool);

const fromPool: Allocate = (length) => Buffer.allocUnsafe(length);

function rowOf(
  { replica, publicKey, first, entries, signature, previous, hashes, branch }: VerifiedBatch,
  allocate: Allocate | undefined,
): BatchRow {
  const [hash] = hashes;
  const { items, bodyBytes: size } = packEntries(first, entries, allocate);
  return {
    replica: bytesOfId(replica),
    publicKey,
    first,
    last: first + entries.length - 1,
    previous,
    hashes: hash !== undefined && hashes.length === 1 ? hash : packHashes(hashes),
    items,
    bodyBytes: size,
    signature,
    branch: branch && branchRowOf(branch),
  };
}

export interface PackedEntries {
  readonly items: Uint8Array<ArrayBuffer>;
  readonly bodyBytes: number;
}

/** Returns exactly `length` bytes, all of which are then overwritten. */
type Allocate = (length: number) => Uint8Array<ArrayBuffer>;

/** `first` is the seq of the first entry. */
export function packEntries(
  first: number,
  entries: readonly Entry[],
  allocate?: Allocate,
): PackedEntries {
  const length = entriesLength(entries, undefined);
  const writer = new Writer(allocate?.(length) ?? length);
  writeEntries(writer, first, entries, undefined);
  return { items: writer.finish(), bodyBytes: bodyBytes({ entries }) };
}

/** Decodes the output of `packEntries`. Throws if the bytes are corrupted. */
export function unpackEntries(first: number, items: Uint8Array): Entry[] {
  const decoded = decode(items, (reader) => readItems(reader, first));
  const entries = isMalformed(decoded) ? decoded : entriesOfItems(decoded, undefined);
  if (isMalformed(entries)) throw new Error(`a stored batch is damaged: ${entries.message}`);
  return entries;
}

function packHashes(hashes: readonly Uint8Array[]): Uint8Array<ArrayBuffer> {
  const packed = new Uint8Array(hashes.length * hashBytes);
  for (const [index, hash] of hashes.entries()) packed.set(hash, index * hashBytes);
  return packed;
}

export function unpackHashes(packed: Uint8Array): Uint8Array[] {
  const hashes: Uint8Array[] = [];
  for (let at = 0; at < packed.length; at += hashBytes) {
    hashes.push(packed.subarray(at, at + hashBytes));
  }
  return hashes;
}
