/**
 * Splits a forked log, in which one key signed two different entries at one position. The losing
 * entries move to a new log, the branch. Later storage segments move unchanged. The one with the
 * fork is cut between two batches, because a batch must keep its signature.
 */
import { equalBytes } from "../bytes/bytes.ts";
import type { ReplicaId, SpaceTag } from "../id/id.ts";
import { ifBranch, ownFirst } from "../log/branch.ts";
import type { Split, SplitOff } from "../log/store.ts";
import type { VerifyingSuite } from "../log/suite.ts";
import { beginningWith, partOf } from "./key.ts";
import type { Writing } from "./kv.ts";
import { segmentAfter, type Segment, type StoredBatch } from "./log-segments.ts";
import {
  damagedFrom,
  hashAt,
  headOf,
  type HeadRow,
  headRow,
  type LogRows,
  readSegmentWith,
} from "./segment-rows.ts";
import { stores } from "./stores.ts";

/**
 * Implements `LogStore.split` in a transaction over `heads`, `segments` and `sessions`. Throws
 * `DamagedEntries` if an entry that it needs is corrupted.
 */
export async function splitLog(
  tx: Writing,
  suite: VerifyingSuite,
  space: SpaceTag,
  { replica, branch, into }: Split,
): Promise<SplitOff> {
  const head = await headRow(tx, space, replica);
  if (head === undefined) return { kind: "moved" };
  if (branch.seq < head.from || branch.seq > head.to) return { kind: "moved" };
  const log: LogRows = { tx, suite, space, replica, head };
  if (!equalBytes(await hashAt(log, branch.seq), branch.hash)) return { kind: "moved" };

  const held = await headRow(tx, space, into);
  if (held !== undefined && !(await isSameWhereBoth(log, { ...log, replica: into, head: held }))) {
    return { kind: "moved" };
  }
  const isHeld = held !== undefined && held.to >= head.to;
  const end = await lastHeadBefore(log, branch.seq);
  const hash = await hashAt(log, end);
  const cut = end < head.from ? undefined : await cutAt(log, end);
  // If a segment starts right after the cut, it already has the entries that this one overlaps.
  const hasOwnSegment = (await readBatches(log, end + 1)).begin === end + 1;
  const moving = await tx.range(stores.segments, {
    from: [space, replica, end + 1],
    before: [space, replica, Number.POSITIVE_INFINITY],
  });
  tx.deleteRange(
    stores.segments,
    [space, replica, end + 1],
    [space, replica, Number.POSITIVE_INFINITY],
  );
  if (!isHeld) {
    const { from, before } = beginningWith(space, into);
    tx.deleteRange(stores.segments, from, before);
    for (const { key, value } of moving) {
      tx.put(stores.segments, [space, into, partOf<number>(key, 2)], value as Segment);
    }
  }
  if (cut !== undefined && cut.behind.length > 0) {
    tx.put(stores.segments, [space, replica, cut.begin], cut.stays);
    if (!hasOwnSegment && !isHeld) {
      tx.put(stores.segments, [space, into, end + 1], segmentAfter(suite, hash, cut.behind));
    }
  }
  await moveSessions(tx, space, replica, into, end);

  const split: HeadRow = isHeld
    ? held
    : {
        publicKey: head.publicKey,
        from: end + 1,
        to: head.to,
        hash: head.hash,
        tail: Math.max(head.tail, end + 1),
        base: hash,
        ...ifBranch(branch),
      };
  tx.put(stores.heads, [space, into], split);
  const isGone = end < ownFirst(head.branch);
  const rest: HeadRow = { ...head, to: end, hash, tail: cut?.begin ?? end + 1 };
  if (isGone) {
    const { from, before } = beginningWith(space, replica);
    tx.deleteRange(stores.segments, from, before);
    tx.delete(stores.heads, [space, replica]);
  } else tx.put(stores.heads, [space, replica], rest);
  return {
    kind: "split",
    rest: isGone ? undefined : headOf(replica, rest),
    branch: headOf(into, split),
  };
}

/**
 * Each hash covers the previous one, so comparing the last common entry compares all. If the log
 * ends below the branch's base, there is nothing to compare.
 */
async function isSameWhereBoth(log: LogRows, branch: LogRows): Promise<boolean> {
  const common = Math.min(log.head.to, branch.head.to);
  if (common < branch.head.from - 1) return true;
  if (common < log.head.from - 1) return false;
  return equalBytes(await hashAt(log, common), await hashAt(branch, common));
}

/** The highest sequence number before `seq` with a stored signature, or else the base. */
async function lastHeadBefore(log: LogRows, seq: number): Promise<number> {
  let end = (await batchWith(log, seq)).first - 1;
  while (end >= log.head.from) {
    const batch = await batchWith(log, end);
    if (batch.first + batch.entries.length - 1 === end) return end;
    // A batch that replaced a corrupted one extends past `end`.
    end = batch.first - 1;
  }
  return log.head.from - 1;
}

async function batchWith(log: LogRows, seq: number): Promise<StoredBatch> {
  const { batches } = await readBatches(log, seq);
  const batch = batches.findLast(({ first }) => first <= seq);
  if (batch === undefined) throw new Error(`no batch holds seq ${seq}`);
  return batch;
}

/** Splits the segment that contains `end` into the part that stays and the batches after it. */
async function cutAt(
  log: LogRows,
  end: number,
): Promise<{ begin: number; stays: Segment; behind: readonly StoredBatch[] }> {
  const { begin, segment, batches } = await readBatches(log, end);
  const staying = batches.filter(({ first }) => first <= end);
  const stays = segmentAfter(log.suite, segment.previous, staying);
  return { begin, stays, behind: batches.filter(({ first }) => first > end) };
}

async function readBatches(log: LogRows, seq: number) {
  const read = await readSegmentWith(log, seq);
  if ("detail" in read) throw await damagedFrom(log, read);
  return read;
}

/** Copies the writer sessions to the branch, and deletes those after `end` from the log. */
async function moveSessions(
  tx: Writing,
  space: SpaceTag,
  replica: ReplicaId,
  into: ReplicaId,
  end: number,
): Promise<void> {
  for (const { key, value } of await tx.range(stores.sessions, beginningWith(space, replica))) {
    const seq = partOf<number>(key, 2);
    tx.put(stores.sessions, [space, into, seq], value);
    if (seq > end) tx.delete(stores.sessions, key);
  }
}
