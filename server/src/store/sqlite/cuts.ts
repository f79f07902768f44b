/** Removes parts of logs in SQLite: pruned entries, forked branches and erased bodies. */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import { ownFirst } from "@skein/shared/log/branch.ts";
import { zeroHash } from "@skein/shared/log/chain.ts";
import { afterSeq, judgeBase, withoutBodies } from "../held-log.ts";
import type { BranchRow, HeadRow, BatchRow } from "../packing.ts";
import { type Log, headOf, findLog, insertLog, hashAt, batchFrom } from "./log-rows.ts";
import { appendBatch } from "./logs.ts";
import { blob, integer, type Rows } from "./rows.ts";
import { count, makeSpace, overQuota } from "./spaces.ts";
import { type BodyChange, entryCost, type SpaceBounds } from "../store.ts";

export interface BaseRow {
  readonly replica: Uint8Array;
  readonly publicKey: Uint8Array;
  readonly seq: number;
  readonly hash: Uint8Array;
  readonly branch: BranchRow | undefined;
}

export interface SplitRow {
  readonly replica: Uint8Array;
  readonly branch: BranchRow;
  readonly into: Uint8Array;
  readonly proof: BatchRow | undefined;
}

export type SplitOffRow =
  | {
      readonly kind: "split";
      readonly rest: HeadRow | undefined;
      readonly branch: HeadRow;
      readonly proven: HeadRow | undefined;
    }
  | { readonly kind: "moved" };

export type BegunRow =
  | { readonly kind: "begun"; readonly head: HeadRow; readonly news: boolean }
  | { readonly kind: "fork"; readonly head: HeadRow };

export function beginLogs(rows: Rows, space: Uint8Array, bases: readonly BaseRow[]): BegunRow[] {
  return bases.map((base) => beginLog(rows, space, base));
}

function beginLog(rows: Rows, space: Uint8Array, base: BaseRow): BegunRow {
  const { replica, publicKey, seq } = base;
  const log = findLog(rows, space, replica);
  const judged = judgeBase(log, base, (held, at) => hashAt(rows, held, at));
  const { branch } = log ?? base;
  const nothing = { replica, publicKey, from: 1, to: 0, hash: zeroHash, base: zeroHash, branch };
  const head = log ? headOf(log) : nothing;
  if (judged === "fork") return { kind: "fork", head };
  if (judged === "held") return { kind: "begun", head, news: false };
  const begun = { ...head, ...judged };
  if (log === undefined) {
    insertLog(rows, { ...begun, space: makeSpace(rows, space) });
  } else {
    dropUpTo(rows, log, seq);
    rows.run(
      `UPDATE logs SET first = ?, last = ?, hash = ?, base = ? WHERE id = ?`,
      begun.from,
      begun.to,
      begun.hash,
      begun.base,
      log.id,
    );
  }
  return { kind: "begun", head: begun, news: true };
}

/** Splits a forked log by moving whole batches to the branch, at an unchanged quota cost. */
export function splitLog(
  rows: Rows,
  bounds: SpaceBounds,
  space: Uint8Array,
  { replica, branch, into, proof }: SplitRow,
): SplitOffRow {
  const log = findLog(rows, space, replica);
  if (log === undefined) return { kind: "moved" };
  const { seq, hash } = branch;
  if (seq < log.from || seq > log.to || !equalBytes(hash, hashAt(rows, log, seq))) {
    return { kind: "moved" };
  }
  const held = findLog(rows, space, into);
  if (held !== undefined && !overlapMatches(rows, log, held)) return { kind: "moved" };
  const end = integer(batchFrom(rows, log, seq), "first") - 1;
  const base = hashAt(rows, log, end);
  let split = { ...log, replica: into, from: end + 1, base, branch };
  if (held !== undefined && held.to >= log.to) {
    dropFrom(rows, log, end + 1);
    split = { ...held, branch };
  } else {
    if (held !== undefined) {
      dropFrom(rows, held, held.from);
      rows.run(`DELETE FROM logs WHERE id = ?`, held.id);
    }
    split.id = insertLog(rows, split);
    rows.run(`UPDATE runs SET log = ? WHERE log = ? AND last > ?`, split.id, log.id, end);
  }
  const isGone = end < ownFirst(log.branch);
  if (isGone) {
    dropFrom(rows, log, log.from);
    rows.run(`DELETE FROM logs WHERE id = ?`, log.id);
  } else rows.run(`UPDATE logs SET last = ?, hash = ? WHERE id = ?`, end, base, log.id);
  const rest = isGone ? undefined : headOf({ ...log, to: end, hash: base });
  const kept = proof && appendBatch(rows, bounds, space, proof);
  const proven = kept !== overQuota && kept?.kind === "held" ? kept.head : undefined;
  return { kind: "split", rest, branch: headOf(split), proven };
}

export function dropBodies(
  rows: Rows,
  space: Uint8Array,
  replica: Uint8Array,
  bodies: readonly BodyChange[],
): void {
  const log = findLog(rows, space, replica);
  if (log === undefined) return;
  const held = bodies.filter(({ seq }) => seq >= log.from && seq <= log.to);
  for (let at = 0; at < held.length;) {
    const row = batchFrom(rows, log, held[at]?.seq ?? 0);
    const [id, last] = [integer(row, "id"), integer(row, "last")];
    const batch = {
      first: integer(row, "first"),
      items: blob(row, "items"),
      hashes: blob(row, "hashes"),
    };
    const within = held.slice(at).filter(({ seq }) => seq <= last);
    at += within.length;
    const rest = withoutBodies(batch, within);
    if (rest === undefined) continue;
    const { items, bodyBytes } = rest;
    rows.run(`UPDATE runs SET body_bytes = ?, items = ? WHERE id = ?`, bodyBytes, items, id);
    const bytes = bodyBytes - integer(row, "body_bytes");
    count(rows, log.space, { bytes, entries: 0 });
  }
}

/**
 * Whether the two logs agree where they overlap. Entries are hash-chained, so only the last common
 * one is compared. There is no overlap if the log ends before the branch's base.
 */
function overlapMatches(rows: Rows, log: Log, branch: Log): boolean {
  const common = Math.min(log.to, branch.to);
  if (common < branch.from - 1) return true;
  if (common < log.from - 1) return false;
  return equalBytes(hashAt(rows, log, common), hashAt(rows, branch, common));
}

/** Deletes the batch that begins at `first` and all later ones. */
function dropFrom(rows: Rows, log: Log, first: number): void {
  const row = rows.get(
    `SELECT coalesce(sum(last - first + 1), 0) AS entries,
       coalesce(sum(body_bytes), 0) AS body_bytes
     FROM runs WHERE log = ? AND first >= ?`,
    log.id,
    first,
  );
  if (row === undefined) throw new Error("an aggregate query returned no row");
  const entries = integer(row, "entries");
  const bytes = -entryCost(entries, integer(row, "body_bytes"));
  rows.run(`DELETE FROM runs WHERE log = ? AND first >= ?`, log.id, first);
  count(rows, log.space, { bytes, entries: -entries });
}

/** Deletes the entries up to `seq`. A batch across it is trimmed and keeps its signature. */
function dropUpTo(rows: Rows, log: Log, seq: number): void {
  const row = rows.get(
    `SELECT coalesce(sum(last - first + 1), 0) AS entries,
       coalesce(sum(body_bytes), 0) AS body_bytes
     FROM runs WHERE log = ? AND last <= ?`,
    log.id,
    seq,
  );
  if (row === undefined) throw new Error("an aggregate query returned no row");
  let entries = integer(row, "entries");
  let bytes = integer(row, "body_bytes");
  rows.run(`DELETE FROM runs WHERE log = ? AND last <= ?`, log.id, seq);
  if (seq < log.to) {
    const cut = batchFrom(rows, log, seq + 1);
    const first = integer(cut, "first");
    const skip = seq + 1 - first;
    if (skip > 0) {
      const parts = { first, items: blob(cut, "items"), hashes: blob(cut, "hashes") };
      const rest = afterSeq(parts, seq);
      rows.run(
        `UPDATE runs SET first = ?, body_bytes = ?, items = ?, hashes = ? WHERE id = ?`,
        seq + 1,
        rest.bodyBytes,
        rest.items,
        rest.hashes,
        integer(cut, "id"),
      );
      entries += skip;
      bytes += integer(cut, "body_bytes") - rest.bodyBytes;
    }
  }
  count(rows, log.space, { bytes: -entryCost(entries, bytes), entries: -entries });
}
