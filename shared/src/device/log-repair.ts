/**
 * Repairs a log's corrupted or missing storage segments from a run (a signed batch of entries) that
 * a peer supplies. The hash chain verifies it. Later entries are never discarded, because this
 * device may have the only copy.
 *
 * A run can be cut only at its signature, and rarely ends where the damaged segment did. It is
 * stored as received, overlapping the next segment (segment-rows.ts handles that).
 *
 * An entry that is erased here but intact in the run gets its body back, because its author
 * cancelled it too late (erasure.ts).
 */
import { equalBytes } from "../bytes/bytes.ts";
import type { SpaceTag } from "../id/id.ts";
import { labels } from "../log/chain.ts";
import type { Repaired } from "../log/damage.ts";
import { lastSeq } from "../log/entry.ts";
import type { VerifiedRun } from "../log/store.ts";
import type { VerifyingSuite } from "../log/suite.ts";
import type { Writing } from "./kv.ts";
import { newSegment, packRun, segmentAfter, type StoredRun } from "./log-segments.ts";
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
  run: VerifiedRun,
): Promise<Repaired> {
  const { replica } = run;
  const head = await headRow(tx, space, replica);
  const last = lastSeq(run);
  if (head === undefined || run.first < head.from || last > head.to) return "unfit";
  const log: LogRows = { tx, suite, space, replica, head };
  const holes: number[] = [];
  let isFilled = false;
  for (let seq = run.first; seq <= last;) {
    const read = await readSegmentWith(log, seq);
    if ("detail" in read) {
      const end = await holeEnd(log, seq);
      if (!(await fits(log, run, seq, Math.min(end, last)))) return "unfit";
      holes.push(seq);
      seq = end + 1;
    } else {
      const runs = read.runs.map((held) => filledFrom(suite, run, held));
      if (runs.some((each, at) => each !== read.runs[at])) {
        isFilled = true;
        const segment = segmentAfter(suite, read.segment.previous, runs);
        tx.put(stores.segments, [space, replica, read.begin], segment);
      }
      seq = read.segment.last + 1;
    }
  }
  for (const first of holes) {
    const entries = run.entries.slice(first - run.first);
    const group = packRun({ first, entries, signature: run.signature });
    const segment = newSegment(suite, hashBefore(run, first), group, last);
    tx.put(stores.segments, [space, replica, first], segment);
  }
  return holes.length > 0 || isFilled ? "repaired" : "whole";
}

/** Restores the erased bodies in `held` from `run`. Returns `held` itself if there are none. */
function filledFrom(suite: VerifyingSuite, run: VerifiedRun, held: StoredRun): StoredRun {
  const entries = held.entries.map((entry, at) => {
    const body = run.entries[held.first + at - run.first]?.body;
    if (entry.body.kind !== "hollow" || body?.kind !== "sealed") return entry;
    const isSame = equalBytes(suite.hash(labels.body, body.sealed), entry.body.hash);
    return isSame ? { ...entry, body } : entry;
  });
  return entries.some((entry, at) => entry !== held.entries[at]) ? { ...held, entries } : held;
}

/** Whether entries `from`..`to` of `run` match the hashes of the intact entries around the hole. */
async function fits(log: LogRows, run: VerifiedRun, from: number, to: number): Promise<boolean> {
  const [before, after] = [await hashKnownBefore(log, from), await hashRepeated(log, to)];
  return (
    (before === undefined || equalBytes(before, hashBefore(run, from))) &&
    (after === undefined || equalBytes(after, hashBefore(run, to + 1)))
  );
}

/** Undefined if the previous entry is corrupted too. Its own repair then checks this link. */
async function hashKnownBefore(log: LogRows, seq: number): Promise<Uint8Array | undefined> {
  if (seq === log.head.from) return baseOf(log.head);
  const before = await readSegmentWith(log, seq - 1);
  return "detail" in before ? undefined : hashAt(log, seq - 1);
}

/** The hash of the entry before `seq`, according to the run. */
function hashBefore(run: VerifiedRun, seq: number): Uint8Array {
  const hash = seq === run.first ? run.previous : run.hashes[seq - run.first - 1];
  if (hash === undefined) throw new Error(`the run lacks the hash before seq ${seq}`);
  return hash;
}
