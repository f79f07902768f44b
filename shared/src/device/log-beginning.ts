/**
 * Deletes a log's entries up to a position, the base, because a snapshot covers them. The storage
 * segment that contains the base is rewritten with the later entries. Its first batch
 * loses its start but keeps its signature, which signs the batch's last entry.
 */
import { equalBytes } from "../bytes/bytes.ts";
import type { SpaceTag } from "../id/id.ts";
import { ifBranch } from "../log/branch.ts";
import { zeroHash } from "../log/chain.ts";
import { DamagedEntries } from "../log/damage.ts";
import type { Begun, LogBase, LogHead } from "../log/store.ts";
import type { VerifyingSuite } from "../log/suite.ts";
import { beginningWith } from "./key.ts";
import type { Writing } from "./kv.ts";
import { segmentAfter } from "./log-segments.ts";
import {
  hashAt,
  hashRepeated,
  headOf,
  type HeadRow,
  headRow,
  type LogRows,
  readSegmentWith,
} from "./segment-rows.ts";
import { stores } from "./stores.ts";

/**
 * Implements `LogStore.begin` in a transaction over `heads` and `segments`. Throws `DamagedEntries`
 * if the base is in a corrupted range, so that no later entry is lost.
 */
export async function beginLog(
  tx: Writing,
  suite: VerifyingSuite,
  space: SpaceTag,
  base: LogBase,
): Promise<Begun> {
  const { replica, seq } = base;
  const head = await headRow(tx, space, replica);
  if (seq === 0) return beginAtFirst(base, head);
  if (head === undefined || head.to < seq) {
    const { from, before } = beginningWith(space, replica);
    tx.deleteRange(stores.segments, from, before);
    return { kind: "begun", head: putHead(tx, space, base, undefined), news: true };
  }
  if (seq < head.from - 1) return { kind: "begun", head: headOf(replica, head), news: false };
  const log: LogRows = { tx, suite, space, replica, head };
  if (!equalBytes(base.hash, await hashAtBase(log, seq))) {
    return { kind: "fork", head: headOf(replica, head) };
  }
  if (seq === head.from - 1) return { kind: "begun", head: headOf(replica, head), news: false };
  if (seq < head.to) await cutAfter(log, tx, base);
  tx.deleteRange(stores.segments, [space, replica], [space, replica, seq + 1]);
  return { kind: "begun", head: putHead(tx, space, base, head), news: true };
}

function beginAtFirst({ replica, publicKey, hash }: LogBase, held: HeadRow | undefined): Begun {
  const nothing = { publicKey, from: 1, to: 0, hash: zeroHash, tail: 1 };
  const head = headOf(replica, held ?? nothing);
  const isBeginning = equalBytes(hash, zeroHash);
  return isBeginning ? { kind: "begun", head, news: false } : { kind: "fork", head };
}

/** If entry `seq` is corrupted, a segment that starts right after it has a copy of its hash. */
async function hashAtBase(log: LogRows, seq: number): Promise<Uint8Array> {
  try {
    return await hashAt(log, seq);
  } catch (error) {
    const repeated = error instanceof DamagedEntries ? await hashRepeated(log, seq) : undefined;
    if (repeated === undefined) throw error;
    return repeated;
  }
}

/** Moves the entries after the base from the segment that contains it into a new segment. */
async function cutAfter(log: LogRows, tx: Writing, { seq, hash }: LogBase): Promise<void> {
  const { suite, space, replica } = log;
  const read = await readSegmentWith(log, seq + 1);
  // A segment already starts there, or the segment is corrupted and is left to repair.
  if ("detail" in read || read.begin > seq) return;
  const above = read.batches.flatMap((batch) => {
    const entries = batch.entries.slice(Math.max(0, seq + 1 - batch.first));
    return entries.length === 0
      ? []
      : [{ ...batch, first: Math.max(batch.first, seq + 1), entries }];
  });
  const segment = segmentAfter(suite, hash, above);
  tx.put(stores.segments, [space, replica, seq + 1], segment);
}

/** @param held the existing head if the log reaches `seq`, or undefined to replace the log. */
function putHead(
  tx: Writing,
  space: SpaceTag,
  { replica, publicKey, seq, hash, branch }: LogBase,
  held: HeadRow | undefined,
): LogHead {
  const row: HeadRow = {
    publicKey: held?.publicKey ?? publicKey,
    from: seq + 1,
    to: held?.to ?? seq,
    hash: held?.hash ?? hash,
    tail: Math.max(held?.tail ?? 0, seq + 1),
    base: hash,
    ...ifBranch(held === undefined ? branch : held.branch),
  };
  tx.put(stores.heads, [space, replica], row);
  return headOf(replica, row);
}
