/**
 * The SQL stores' rules for pruning a log and appending a batch of consecutive entries.
 * Entries are hash-chained, so comparing the last entry in common compares all of them.
 */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import { beginsAfter } from "@skein/shared/log/branch.ts";
import { zeroHash } from "@skein/shared/log/chain.ts";
import { bodyBytes, type EntryBody, hashBytes } from "@skein/shared/log/entry.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import { type PackedEntries, packEntries, type BatchRow, unpackEntries } from "./packing.ts";
import type { BodyChange } from "./store.ts";

/** Entries `from`..`to`, and the hashes at both ends. */
export interface HeldLog {
  readonly from: number;
  readonly to: number;
  readonly hash: Uint8Array;
  /** Hash of the entry before `from`; zeros before seq 1. */
  readonly base: Uint8Array;
}

/** Returns the hash of a log's entry, for `seq` from `from` − 1 to `to`. */
type HashAt<Log> = (log: Log, seq: number) => Uint8Array;

export type JudgedBatch<Log> =
  | { readonly kind: "gap"; readonly to: number }
  | { readonly kind: "fork" | "held"; readonly log: Log }
  /** The batch's new entries, and the log after appending them. */
  | { readonly kind: "news"; readonly fresh: BatchRow; readonly log: HeldLog };

/** @param log undefined if the log is not stored yet. */
export function judgeBatch<Log extends HeldLog>(
  log: Log | undefined,
  batch: BatchRow,
  hashAt: HashAt<Log>,
): JudgedBatch<Log> {
  const to = log?.to ?? beginsAfter(batch);
  if (batch.first > to + 1) return { kind: "gap", to };
  if (log === undefined) {
    if (to === 0 && !equalBytes(batch.previous, zeroHash)) {
      throw new Error(`a batch from seq ${batch.first} has a previous hash, but starts its log`);
    }
  } else if (!continues(log, batch, hashAt)) return { kind: "fork", log };
  else if (batch.last <= to) return { kind: "held", log };
  const fresh = to + 1 === batch.first ? batch : afterSeq(batch, to);
  const { from, base } = log ?? { from: to + 1, base: batch.previous };
  const hash = batch.hashes.subarray(-hashBytes);
  return { kind: "news", fresh, log: { from, to: batch.last, hash, base } };
}

function continues<Log extends HeldLog>(log: Log, batch: BatchRow, hashAt: HashAt<Log>): boolean {
  if (batch.first === log.to + 1) return equalBytes(batch.previous, log.hash);
  const common = Math.min(log.to, batch.last);
  // Pruned entries cannot be compared, and are not written again.
  if (common < log.from - 1) return true;
  return equalBytes(hashIn(batch.hashes, common - batch.first), hashAt(log, common));
}

const emptyLog: HeldLog = { from: 1, to: 0, hash: zeroHash, base: zeroHash };

/** The log pruned up to `seq`, "held" if it already is, or "fork" if the hash differs. */
export function judgeBase<Log extends HeldLog>(
  log: Log | undefined,
  { seq, hash }: { readonly seq: number; readonly hash: Uint8Array },
  hashAt: HashAt<Log>,
): "fork" | "held" | HeldLog {
  const { from, to, hash: head } = log ?? emptyLog;
  if (seq < from - 1) return "held";
  const isWithin = seq <= to;
  if (isWithin && !equalBytes(hash, log ? hashAt(log, seq) : zeroHash)) return "fork";
  if (seq === from - 1) return "held";
  return {
    from: seq + 1,
    to: Math.max(to, seq),
    hash: isWithin ? head : hash,
    base: hash,
  };
}

/** Returns the hash at either end of the log. Other hashes must be read from its batches. */
export function hashAtEnd(log: HeldLog, seq: number): Uint8Array | undefined {
  if (seq === log.to) return log.hash;
  return seq === log.from - 1 ? log.base : undefined;
}

/** The batch's entries with the given bodies erased or restored, or undefined if none changes. */
export function withoutBodies(
  { first, items, hashes }: Pick<BatchRow, "first" | "items" | "hashes">,
  bodies: readonly BodyChange[],
): PackedEntries | undefined {
  const entries = unpackEntries(first, items);
  let isChanged = false;
  for (const change of bodies) {
    const { seq, hash } = change;
    const entry = entries[seq - first];
    if (entry === undefined || !equalBytes(hashIn(hashes, seq - first), hash)) continue;
    const body = bodyAfter(entry.body, change);
    if (body === undefined) continue;
    entries[seq - first] = { ...entry, body };
    // A batch is sent in one frame.
    if (body.kind === "encrypted" && bodyBytes({ entries }) > limits.batchBytesMax)
      return undefined;
    isChanged = true;
  }
  return isChanged ? packEntries(first, entries) : undefined;
}

function bodyAfter(body: EntryBody, change: BodyChange): EntryBody | undefined {
  if ("encrypted" in change)
    return body.kind === "erased" ? { kind: "encrypted", encrypted: change.encrypted } : undefined;
  if (body.kind === "erased") return undefined;
  return { kind: "erased", hash: change.bodyHash, length: body.encrypted.length };
}

/** One hash from a concatenation of hashes. */
export const hashIn = (hashes: Uint8Array, index: number): Uint8Array =>
  hashes.subarray(index * hashBytes, (index + 1) * hashBytes);

/** The part of a batch after `seq`. */
export function afterSeq<Part extends Pick<BatchRow, "first" | "items" | "hashes">>(
  batch: Part,
  seq: number,
): Part & Pick<BatchRow, "first" | "items" | "hashes" | "bodyBytes"> {
  const skip = seq + 1 - batch.first;
  const packed = packEntries(seq + 1, unpackEntries(batch.first, batch.items).slice(skip));
  return { ...batch, ...packed, first: seq + 1, hashes: batch.hashes.slice(skip * hashBytes) };
}
