/**
 * The SQL stores' rules for pruning a log and appending a run (a batch of consecutive entries).
 * Entries are hash-chained, so comparing the last entry in common compares all of them.
 */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import { beginsAfter } from "@skein/shared/log/branch.ts";
import { zeroHash } from "@skein/shared/log/chain.ts";
import { bodyBytes, type EntryBody, hashBytes } from "@skein/shared/log/entry.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import { type PackedEntries, packEntries, type RunRow, unpackEntries } from "./packing.ts";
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

export type JudgedRun<Log> =
  | { readonly kind: "gap"; readonly to: number }
  | { readonly kind: "fork" | "held"; readonly log: Log }
  /** The run's new entries, and the log after appending them. */
  | { readonly kind: "news"; readonly fresh: RunRow; readonly log: HeldLog };

/** @param log undefined if the log is not stored yet. */
export function judgeRun<Log extends HeldLog>(
  log: Log | undefined,
  run: RunRow,
  hashAt: HashAt<Log>,
): JudgedRun<Log> {
  const to = log?.to ?? beginsAfter(run);
  if (run.first > to + 1) return { kind: "gap", to };
  if (log === undefined) {
    if (to === 0 && !equalBytes(run.previous, zeroHash)) {
      throw new Error(`a run from seq ${run.first} has a previous hash, but starts its log`);
    }
  } else if (!continues(log, run, hashAt)) return { kind: "fork", log };
  else if (run.last <= to) return { kind: "held", log };
  const fresh = to + 1 === run.first ? run : afterSeq(run, to);
  const { from, base } = log ?? { from: to + 1, base: run.previous };
  const hash = run.hashes.subarray(-hashBytes);
  return { kind: "news", fresh, log: { from, to: run.last, hash, base } };
}

function continues<Log extends HeldLog>(log: Log, run: RunRow, hashAt: HashAt<Log>): boolean {
  if (run.first === log.to + 1) return equalBytes(run.previous, log.hash);
  const common = Math.min(log.to, run.last);
  // Pruned entries cannot be compared, and are not written again.
  if (common < log.from - 1) return true;
  return equalBytes(hashIn(run.hashes, common - run.first), hashAt(log, common));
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

/** Returns the hash at either end of the log. Other hashes must be read from its runs. */
export function hashAtEnd(log: HeldLog, seq: number): Uint8Array | undefined {
  if (seq === log.to) return log.hash;
  return seq === log.from - 1 ? log.base : undefined;
}

/** The run's entries with the given bodies erased or restored, or undefined if none changes. */
export function withoutBodies(
  { first, items, hashes }: Pick<RunRow, "first" | "items" | "hashes">,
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
    // A run is sent in one frame.
    if (body.kind === "sealed" && bodyBytes({ entries }) > limits.runBytesMax) return undefined;
    isChanged = true;
  }
  return isChanged ? packEntries(first, entries) : undefined;
}

function bodyAfter(body: EntryBody, change: BodyChange): EntryBody | undefined {
  if ("sealed" in change)
    return body.kind === "hollow" ? { kind: "sealed", sealed: change.sealed } : undefined;
  if (body.kind === "hollow") return undefined;
  return { kind: "hollow", hash: change.bodyHash, length: body.sealed.length };
}

/** One hash from a concatenation of hashes. */
export const hashIn = (hashes: Uint8Array, index: number): Uint8Array =>
  hashes.subarray(index * hashBytes, (index + 1) * hashBytes);

/** The part of a run after `seq`. */
export function afterSeq<Part extends Pick<RunRow, "first" | "items" | "hashes">>(
  run: Part,
  seq: number,
): Part & Pick<RunRow, "first" | "items" | "hashes" | "bodyBytes"> {
  const skip = seq + 1 - run.first;
  const packed = packEntries(seq + 1, unpackEntries(run.first, run.items).slice(skip));
  return { ...run, ...packed, first: seq + 1, hashes: run.hashes.slice(skip * hashBytes) };
}
