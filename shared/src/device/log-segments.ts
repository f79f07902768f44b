/**
 * The storage format of a log. Entries are grouped in segments of up to a hundred, because
 * IndexedDB writes only ten thousand rows a second, and grouping is ten times faster. The newest
 * segment (the tail) is rewritten on each append until it is full.
 *
 * A segment is (list(item) ‖ signature 64)*, with one group per appended batch. Each group's first
 * item includes its epoch. Appending is thus concatenation, and every read ends at a signed head. A
 * checksum chained over the groups detects corruption on every read and before each append. The
 * entries' hash chain would not cover the signatures.
 */
import { concatBytes, equalBytes } from "../bytes/bytes.ts";
import { isMalformed, Malformed } from "../bytes/malformed.ts";
import { decode, type Reader } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import type { ReplicaId, SpaceTag } from "../id/id.ts";
import { chainHashes } from "../log/chain.ts";
import { type Entry, type Batch, signatureBytes } from "../log/entry.ts";
import type { VerifyingSuite } from "../log/suite.ts";
import { entriesLength, entriesOfItems, readItems, writeEntries } from "../protocol/items.ts";

/** A row of `segments`. Its key holds the seq of its first entry. */
export interface Segment {
  /** Seq of the last entry. */
  readonly last: number;
  /** Hash of the entry before the first; zeros before seq 1. */
  readonly previous: Uint8Array;
  readonly bytes: Uint8Array;
  /** Where each group ends in `bytes`, ascending. */
  readonly ends: readonly number[];
  /** Over each group in turn: H(label, check before it ‖ group); `previous` before the first. */
  readonly check: Uint8Array;
}

const checkLabel = "skein/segment/1";

export const segmentLimits = {
  entriesMax: 100,
  /**
   * Every commit rewrites the tail, so a stored one with this many batches is left as it is. They fit
   * into one database page of 4 KiB if each is a short message.
   */
  redecryptedBatchesMax: 20,
  /** A single batch may be larger. Chromium moves values of 64 KiB or more to a separate file. */
  bytesMax: 60 * 1024,
} as const;

/** A batch of entries under one signature, as it was appended. */
export interface StoredBatch {
  readonly first: number;
  readonly entries: readonly Entry[];
  readonly signature: Uint8Array;
}

/** Encodes a batch as one group of a segment. */
export function packBatch({ first, entries, signature }: Omit<Batch, "replica">): Uint8Array {
  const writer = new Writer(entriesLength(entries, undefined) + signatureBytes);
  writeEntries(writer, first, entries, undefined);
  return writer.fixed(signature, signatureBytes).finish();
}

/** Whether a tail with entries `first`..`last` has reached the entry limit. */
export const isFull = (first: number, last: number): boolean =>
  last - first + 1 >= segmentLimits.entriesMax;

/** Whether the tail that starts at `first` has room for a group of this size. */
export const hasRoom = (first: number, tail: Segment, bytes: number): boolean =>
  !isFull(first, tail.last) && tail.bytes.length + bytes <= segmentLimits.bytesMax;

/** The segment that begins with `group`, after an entry with the hash `previous`. */
export const newSegment = (
  suite: Hashing,
  previous: Uint8Array,
  group: Uint8Array,
  last: number,
): Segment => ({
  last,
  previous,
  bytes: group,
  ends: [group.length],
  check: suite.hash(checkLabel, previous, group),
});

export const joined = (
  suite: Hashing,
  tail: Segment,
  group: Uint8Array,
  last: number,
): Segment => ({
  last,
  previous: tail.previous,
  bytes: concatBytes(tail.bytes, group),
  ends: [...tail.ends, tail.bytes.length + group.length],
  check: suite.hash(checkLabel, tail.check, group),
});

/** The segment of `batches`, consecutive and at least one, after an entry with the hash `previous`. */
export function segmentAfter(
  suite: Hashing,
  previous: Uint8Array,
  batches: readonly StoredBatch[],
): Segment {
  let segment: Segment | undefined;
  for (const batch of batches) {
    const group = packBatch(batch);
    const last = batch.first + batch.entries.length - 1;
    segment = segment
      ? joined(suite, segment, group, last)
      : newSegment(suite, previous, group, last);
  }
  if (segment === undefined) throw new Error("the segment has no batches");
  return segment;
}

/** Verifies the checksum. It takes 4 µs per kilobyte. */
export function isWhole(suite: Hashing, segment: Segment): boolean {
  let check = segment.previous;
  let begin = 0;
  for (const end of segment.ends) {
    check = suite.hash(checkLabel, check, segment.bytes.subarray(begin, end));
    begin = end;
  }
  return begin === segment.bytes.length && equalBytes(check, segment.check);
}

/** Spares `isWhole` for a tail that this tab has written, which takes a hash for each of its batches. */
export const isSameSegment = (one: Segment, other: Segment): boolean =>
  equalBytes(one.check, other.check) && equalBytes(one.bytes, other.bytes);

/** Decodes a segment's batches, with views of its bytes. Returns `Malformed` if it is corrupted. */
export function unpackSegment(
  suite: Hashing,
  first: number,
  segment: Segment,
): StoredBatch[] | Malformed {
  if (!isWhole(suite, segment)) return new Malformed("the check value differs");
  return decode(segment.bytes, (reader) => {
    const read: StoredBatch[] = [];
    let seq = first;
    while (reader.remaining > 0) {
      const batch = readBatch(reader, seq);
      read.push(batch);
      seq += batch.entries.length;
    }
    if (seq !== segment.last + 1) throw new Malformed(`it ends with seq ${seq - 1}`);
    return read;
  });
}

export const unpackBatch = (first: number, group: Uint8Array): StoredBatch | Malformed =>
  decode(group, (reader) => readBatch(reader, first));

function readBatch(reader: Reader, first: number): StoredBatch {
  const entries = entriesOfItems(readItems(reader, first), undefined);
  if (isMalformed(entries)) throw entries;
  return { first, entries, signature: reader.raw(signatureBytes) };
}

/** Computes the hash of every entry in a segment. @param replica the log's signer. */
export function segmentHashes(
  suite: VerifyingSuite,
  space: SpaceTag,
  replica: ReplicaId,
  { begin, segment, batches }: { begin: number; segment: Segment; batches: readonly StoredBatch[] },
): Uint8Array[] {
  const entries = batches.flatMap((batch) => batch.entries);
  const batch = { replica, first: begin, entries, signature: noSignature };
  return chainHashes(suite, space, batch, segment.previous);
}

type Hashing = Pick<VerifyingSuite, "hash">;

/** A placeholder, since the hash chain does not cover signatures. */
const noSignature = new Uint8Array(0);
