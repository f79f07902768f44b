/** Reads and appends log entries in SQLite. */
import { concatBytes } from "@skein/shared/bytes/bytes.ts";
import { hashBytes, batchEntriesMax } from "@skein/shared/log/entry.ts";
import { judgeBatch } from "../held-log.ts";
import {
  type BranchRow,
  type HeadRow,
  packEntries,
  type BatchRow,
  unpackEntries,
} from "../packing.ts";
import { logOf, headOf, findLog, insertLog, hashAt, batchFrom } from "./log-rows.ts";
import { blob, integer, type Rows } from "./rows.ts";
import { count, makeSpace, usageOf, overQuota, type OverQuota } from "./spaces.ts";
import { entryCost, mayGrow, type SpaceBounds } from "../store.ts";

export type AppendedRow =
  | { readonly kind: "held"; readonly head: HeadRow; readonly news: boolean }
  | { readonly kind: "gap"; readonly to: number }
  | { readonly kind: "fork"; readonly head: HeadRow };

/** A batch in the pieces it was stored in. */
export interface ReadRow {
  readonly pieces: readonly { readonly first: number; readonly items: Uint8Array }[];
  readonly signature: Uint8Array;
  readonly branch: BranchRow | undefined;
}

export function readHeads(rows: Rows, space: Uint8Array): HeadRow[] {
  return rows
    .all(
      `SELECT logs.* FROM logs JOIN spaces ON spaces.id = logs.space WHERE spaces.tag = ?`,
      space,
    )
    .map((row) => headOf(logOf(row)));
}

/** Stops at the first batch that exceeds the quota. Earlier batches stay stored. */
export function appendBatches(
  rows: Rows,
  bounds: SpaceBounds,
  space: Uint8Array,
  batches: readonly BatchRow[],
): AppendedRow[] | OverQuota {
  const outcomes: AppendedRow[] = [];
  for (const batch of batches) {
    const outcome = appendBatch(rows, bounds, space, batch);
    if (outcome === overQuota) return overQuota;
    outcomes.push(outcome);
  }
  return outcomes;
}

export function appendBatch(
  rows: Rows,
  bounds: SpaceBounds,
  space: Uint8Array,
  batch: BatchRow,
): AppendedRow | OverQuota {
  const log = findLog(rows, space, batch.replica);
  const judged = judgeBatch(log, batch, (held, seq) => hashAt(rows, held, seq));
  switch (judged.kind) {
    case "gap":
      return judged;
    case "fork":
      return { kind: "fork", head: headOf(judged.log) };
    case "held":
      return { kind: "held", head: headOf(judged.log), news: false };
    case "news":
      break;
  }
  const { fresh } = judged;
  const entries = fresh.last - fresh.first + 1;
  const cost = entryCost(entries, fresh.bodyBytes);
  if (!mayGrow(bounds, usageOf(rows, space), cost, 0)) return overQuota;
  const spaceId = makeSpace(rows, space);
  const { replica, publicKey, branch } = log ?? batch;
  const head = { replica, publicKey, ...judged.log, branch };
  const logId = log?.id ?? insertLog(rows, { ...head, space: spaceId });
  if (log !== undefined) {
    rows.run(`UPDATE logs SET last = ?, hash = ? WHERE id = ?`, head.to, head.hash, logId);
  }
  rows.insert(
    `INSERT INTO runs (log, first, last, body_bytes, items, hashes, signature)
     VALUES (?, ?, ?, ?, ?, ?, ?)`,
    logId,
    fresh.first,
    fresh.last,
    fresh.bodyBytes,
    fresh.items,
    fresh.hashes,
    fresh.signature,
  );
  count(rows, spaceId, { bytes: cost, entries });
  return { kind: "held", head, news: true };
}

export function readBatch(
  rows: Rows,
  space: Uint8Array,
  replica: Uint8Array,
  first: number,
  bytesMax: number,
): ReadRow | undefined {
  const log = findLog(rows, space, replica);
  if (log === undefined || first < log.from || first > log.to) return undefined;
  const pieces: { first: number; items: Uint8Array }[] = [];
  let signature: Uint8Array | undefined;
  let bytes = 0;
  let next = first;
  while (next <= log.to) {
    const row = batchFrom(rows, log, next);
    const stored = { first: integer(row, "first"), items: blob(row, "items") };
    const piece =
      stored.first === next
        ? { items: stored.items, bodyBytes: integer(row, "body_bytes") }
        : packEntries(next, unpackEntries(stored.first, stored.items).slice(next - stored.first));
    const last = integer(row, "last");
    bytes += piece.bodyBytes;
    const tooMuch = bytes > bytesMax || last - first + 1 > batchEntriesMax;
    if (tooMuch && signature !== undefined) break;
    pieces.push({ first: next, items: piece.items });
    signature = blob(row, "signature");
    next = last + 1;
  }
  if (signature === undefined) throw new Error(`the file is damaged: no batch holds seq ${first}`);
  return { pieces, signature, branch: log.branch };
}

/** Returns the concatenated hashes of entries `first` to `last`. */
export function readHashes(
  rows: Rows,
  space: Uint8Array,
  replica: Uint8Array,
  first: number,
  last: number,
): Uint8Array {
  const log = findLog(rows, space, replica);
  if (log === undefined || first < Math.max(1, log.from - 1) || last < first) {
    return new Uint8Array();
  }
  const batches = rows.all(
    // No batch is empty, so LIMIT loses nothing. Without it, SQLite would scan to the end of the log.
    `SELECT first, hashes FROM runs WHERE log = ? AND last >= ? AND first <= ? ORDER BY last
     LIMIT ?`,
    log.id,
    first,
    last,
    last - first + 1,
  );
  const parts = batches.map((row) => {
    const seq = integer(row, "first");
    const start = Math.max(0, first - seq) * hashBytes;
    return blob(row, "hashes").subarray(start, (last - seq + 1) * hashBytes);
  });
  return first < log.from ? concatBytes(log.base, ...parts) : concatBytes(...parts);
}
