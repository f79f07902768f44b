/**
 * Repairs a log's corrupted or missing storage segments from a batch of entries that
 * a peer supplies. The hash chain verifies it. Later entries are never discarded, because this
 * device may have the only copy.
 *
 * A batch can be cut only at its signature, and rarely ends where the damaged segment did. It is
 * stored as received, overlapping the next segment (segment-rows.ts handles that).
 *
 * An entry that is erased here but intact in the batch gets its body back, because its author
 * cancelled it too late (erasure.ts).
 */
import { equalBytes } from "../bytes/bytes.ts";
import type { SpaceTag } from "../id/id.ts";
import { labels } from "../log/chain.ts";
import type { Repaired } from "../log/damage.ts";
import { lastSeq } from "../log/entry.ts";
import type { VerifiedBatch } from "../log/store.ts";
import type { VerifyingSuite } from "../log/suite.ts";
import type { Writing } from "./kv.ts";
import { newSegment, packBatch, segmentAfter, type StoredBatch } from "./log-segments.ts";
import {
  baseOf,
  hashAt,
  hashRepeated,
  headRow,
  holeEnd,
  type LogRows,
  readSegmentWith,
} from "./segment-rows.ts";
import { stores } from "./stores.ts";

/** Implements `RepairableStore.repair` in a transaction over `heads` and `segments`. */
export async function repairLog(
  tx: Writing,
  suite: VerifyingSuite,
  space: SpaceTag,
  batch: VerifiedBatch,
): Promise<Repaired> {
  const { replica } = batch;
  const head = await headRow(tx, space, replica);
  const last = lastSeq(batch);
  if (head === undefined || batch.first < head.from || last > head.to) return "unfit";
  const log: LogRows = { tx, suite, space, replica, head };
  const holes: number[] = [];
  let isFilled = false;
  for (let seq = batch.first; seq <= last;) {
    const read = await readSegmentWith(log, seq);
    if ("detail" in read) {
      const end = await holeEnd(log, seq);
      if (!(await fits(log, batch, seq, Math.min(end, last)))) return "unfit";
      holes.push(seq);
      seq = end + 1;
    } else {
      const batches = read.batches.map((held) => filledFrom(suite, batch, held));
      if (batches.some((each, at) => each !== read.batches[at])) {
        isFilled = true;
        const segment = segmentAfter(suite, read.segment.previous, batches);
        tx.put(stores.segments, [space, replica, read.begin], segment);
      }
      seq = read.segment.last + 1;
    }
  }
  for (const first of holes) {
    const entries = batch.entries.slice(first - batch.first);
    const group = packBatch({ first, entries, signature: batch.signature });
    const segment = newSegment(suite, hashBefore(batch, first), group, last);
    tx.put(stores.segments, [space, replica, first], segment);
  }
  return holes.length > 0 || isFilled ? "repaired" : "whole";
}

/** Restores the erased bodies in `held` from `batch`. Returns `held` itself if there are none. */
function filledFrom(suite: VerifyingSuite, batch: VerifiedBatch, held: StoredBatch): StoredBatch {
  const entries = held.entries.map((entry, at) => {
    const body = batch.entries[held.first + at - batch.first]?.body;
    if (entry.body.kind !== "erased" || body?.kind !== "encrypted") return entry;
    const isSame = equalBytes(suite.hash(labels.body, body.encrypted), entry.body.hash);
    return isSame ? { ...entry, body } : entry;
  });
  return entries.some((entry, at) => entry !== held.entries[at]) ? { ...held, entries } : held;
}

/** Whether entries `from`..`to` of `batch` match the hashes of the intact entries around the hole. */
async function fits(
  log: LogRows,
  batch: VerifiedBatch,
  from: number,
  to: number,
): Promise<boolean> {
  const [before, after] = [await hashKnownBefore(log, from), await hashRepeated(log, to)];
  return (
    (before === undefined || equalBytes(before, hashBefore(batch, from))) &&
    (after === undefined || equalBytes(after, hashBefore(batch, to + 1)))
  );
}

/** Undefined if the previous entry is corrupted too. Its own repair then checks this link. */
async function hashKnownBefore(log: LogRows, seq: number): Promise<Uint8Array | undefined> {
  if (seq === log.head.from) return baseOf(log.head);
  const before = await readSegmentWith(log, seq - 1);
  return "detail" in before ? undefined : hashAt(log, seq - 1);
}

/** The hash of the entry before `seq`, according to the batch. */
function hashBefore(batch: VerifiedBatch, seq: number): Uint8Array {
  const hash = seq === batch.first ? batch.previous : batch.hashes[seq - batch.first - 1];
  if (hash === undefined) throw new Error(`the batch lacks the hash before seq ${seq}`);
  return hash;
}
