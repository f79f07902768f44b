/**
 * Removes parts of logs in PostgreSQL: pruned entries, forked branches and erased bodies. Only
 * appends to the affected logs are blocked.
 */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import { bytesOfId, type ReplicaId, type SpaceTag } from "@skein/shared/id/id.ts";
import { ownFirst } from "@skein/shared/log/branch.ts";
import { zeroHash } from "@skein/shared/log/chain.ts";
import { hashBytes } from "@skein/shared/log/entry.ts";
import type { Begun, LogBase, Split, SplitOff } from "@skein/shared/log/store.ts";
import { afterSeq, hashAtEnd, hashIn, judgeBase, withoutBodies } from "../held-log.ts";
import { branchRowOf, headOf, type HeadRow, viewBatch } from "../packing.ts";
import { LogAppendBatch } from "./append.ts";
import { type Database, type Session, statement } from "./database.ts";
import { insertLogs, lockLogs } from "./log-rows.ts";
import type { Quotas } from "./usage.ts";
import type { BodyChange } from "../store.ts";

/** The most batches deleted in one transaction, during which appends to the log wait. */
const droppedBatchesMax = 5_000;

interface Place {
  readonly space: Uint8Array;
  readonly log: HeadRow;
}

type BatchColumns = readonly [
  first: number,
  bodyBytes: number,
  items: Uint8Array,
  hashes: Uint8Array,
];

const selectBatch = statement<BatchColumns>(`
  SELECT first, body_bytes, items, hashes FROM runs
  WHERE space = $1::uuid AND replica = $2::uuid AND last >= $3::bigint ORDER BY last LIMIT 1`);

const cutBatch = statement(`
  UPDATE runs SET first = $4::bigint, body_bytes = $5::bigint, items = $6::bytea, hashes = $7::bytea
  WHERE space = $1::uuid AND replica = $2::uuid AND first = $3::bigint`);

const selectStep = statement<readonly [last: number, hashes: Uint8Array]>(`
  SELECT last, hashes FROM runs
  WHERE space = $1::uuid AND replica = $2::uuid AND last < $3::bigint
  ORDER BY last OFFSET ${droppedBatchesMax} LIMIT 1`);

/** Deletes the whole batches within a seq range, and returns the size of their bodies. */
const deleteBatches = statement<readonly [bodyBytes: number]>(`
  WITH gone AS (
    DELETE FROM runs WHERE space = $1::uuid AND replica = $2::uuid
      AND first >= $3::bigint AND last BETWEEN $3::bigint AND $4::bigint
    RETURNING body_bytes
  )
  SELECT coalesce(sum(body_bytes), 0)::bigint FROM gone`);

const moveBatches = statement<readonly [bodyBytes: number]>(`
  WITH moved AS (
    UPDATE runs SET replica = $4::uuid
    WHERE space = $1::uuid AND replica = $2::uuid AND last >= $3::bigint
    RETURNING body_bytes
  )
  SELECT coalesce(sum(body_bytes), 0)::bigint FROM moved`);

const updateLog = statement(`
  UPDATE logs SET first = $3::bigint, last = $4::bigint, hash = $5::bytea, base = $6::bytea,
    body_bytes = body_bytes - $7::bigint
  WHERE space = $1::uuid AND replica = $2::uuid`);

const deleteLog = statement(`DELETE FROM logs WHERE space = $1::uuid AND replica = $2::uuid`);

/** Prunes a log up to `base`. A long log takes several steps, each consistent for readers. */
export async function begin(database: Database, space: SpaceTag, base: LogBase): Promise<Begun> {
  for (;;) {
    const begun = await database.transact((session) => pruneStep(session, space, base));
    if (begun !== undefined) return begun;
  }
}

/** One pruning step. Returns undefined if more steps are needed. */
async function pruneStep(
  session: Session,
  tag: SpaceTag,
  base: LogBase,
): Promise<Begun | undefined> {
  const [space, replica] = [bytesOfId(tag), bytesOfId(base.replica)];
  const [log] = await lockLogs(session, [space], [replica]);
  const { publicKey, seq } = base;
  const held =
    log && log.from <= seq && seq < log.to ? await hashAt(session, { space, log }, seq) : zeroHash;
  const judged = judgeBase(log, base, (ends, at) => hashAtEnd(ends, at) ?? held);
  const branch = base.branch && branchRowOf(base.branch);
  const head = log ?? {
    replica,
    publicKey,
    from: 1,
    to: 0,
    hash: zeroHash,
    base: zeroHash,
    branch,
  };
  if (judged === "fork") return { kind: "fork", head: headOf(head) };
  if (judged === "held") return { kind: "begun", head: headOf(head), news: false };
  const begun = { ...head, ...judged };
  if (log === undefined) {
    insertLogs(session, [{ space, log: begun, bodyBytes: 0 }]);
    return { kind: "begun", head: headOf(begun), news: true };
  }
  const [step] = await session.query(selectStep, space, replica, seq);
  if (step !== undefined) {
    const [last, hashes] = step;
    const nearer = { ...log, from: last + 1, base: hashes.slice(-hashBytes) };
    await pruneTo(session, { space, log }, nearer);
    return undefined;
  }
  await pruneTo(session, { space, log }, begun);
  return { kind: "begun", head: headOf(begun), news: true };
}

/** Deletes entries before `begun.from`. A batch across it is trimmed and keeps its signature. */
async function pruneTo(session: Session, place: Place, begun: HeadRow): Promise<void> {
  const { space, log } = place;
  const ids = [space, log.replica] as const;
  let bytes = await bytesOf(session.query(deleteBatches, ...ids, log.from, begun.from - 1));
  if (begun.from <= log.to) {
    const [first, bodyBytes, items, hashes] = await batchAt(session, place, begun.from);
    if (first < begun.from) {
      const rest = afterSeq({ first, items, hashes }, begun.from - 1);
      session.send(cutBatch, ...ids, first, rest.first, rest.bodyBytes, rest.items, rest.hashes);
      bytes += bodyBytes - rest.bodyBytes;
    }
  }
  session.send(updateLog, ...ids, begun.from, begun.to, begun.hash, begun.base, bytes);
}

export async function dropBodies(
  session: Session,
  tag: SpaceTag,
  replica: ReplicaId,
  bodies: readonly BodyChange[],
): Promise<void> {
  const [space, id] = [bytesOfId(tag), bytesOfId(replica)];
  const [log] = await lockLogs(session, [space], [id]);
  if (log === undefined) return;
  const held = bodies.filter(({ seq }) => seq >= log.from && seq <= log.to);
  let dropped = 0;
  for (let at = 0; at < held.length;) {
    const [first, bodyBytes, items, hashes] = await batchAt(
      session,
      { space, log },
      held[at]?.seq ?? 0,
    );
    const last = first + hashes.length / hashBytes - 1;
    const within = held.slice(at).filter(({ seq }) => seq <= last);
    at += within.length;
    const rest = withoutBodies({ first, items, hashes }, within);
    if (rest === undefined) continue;
    session.send(cutBatch, space, id, first, first, rest.bodyBytes, rest.items, hashes);
    dropped += bodyBytes - rest.bodyBytes;
  }
  session.send(updateLog, space, id, log.from, log.to, log.hash, log.base, dropped);
}

export async function split(
  session: Session,
  tag: SpaceTag,
  { replica, branch, into, proof }: Split,
  quotas: Quotas,
): Promise<SplitOff> {
  const space = bytesOfId(tag);
  const { log, held } = await lockBoth(session, space, replica, into);
  if (log === undefined || !(await isHeld(session, { space, log }, branch))) return moved;
  if (held !== undefined && !(await overlapMatches(session, space, log, held))) return moved;
  const [first] = await batchAt(session, { space, log }, branch.seq);
  const end = first - 1;
  const base = await hashAt(session, { space, log }, end);
  let split: HeadRow = {
    ...log,
    replica: bytesOfId(into),
    from: first,
    base,
    branch: branchRowOf(branch),
  };
  const ids = [space, log.replica] as const;
  let gone: number;
  if (held !== undefined && held.to >= log.to) {
    gone = await bytesOf(session.query(deleteBatches, ...ids, first, log.to));
    split = { ...held, branch: split.branch };
  } else {
    if (held !== undefined) await drop(session, { space, log: held });
    gone = await bytesOf(session.query(moveBatches, ...ids, first, split.replica));
    insertLogs(session, [{ space, log: split, bodyBytes: gone }]);
  }
  const isGone = end < ownFirst(log.branch);
  if (isGone) await drop(session, { space, log });
  else session.send(updateLog, ...ids, log.from, end, base, log.base, gone);
  const rest = isGone ? undefined : headOf({ ...log, to: end, hash: base });
  const off = { kind: "split", rest, branch: headOf(split) } as const;
  if (proof === undefined) return off;
  const logs = new LogAppendBatch(quotas);
  const append = logs.expect({ space: tag, replica, row: viewBatch(proof) });
  await Promise.all([logs.lock(session), quotas.read(session)]);
  await logs.readHashes(session);
  const kept = append();
  logs.write(session);
  return kept?.kind === "held" ? { ...off, proven: kept.head } : off;
}

const moved: SplitOff = { kind: "moved" };

async function lockBoth(
  session: Session,
  space: Uint8Array,
  replica: ReplicaId,
  into: ReplicaId,
): Promise<{ readonly log: HeadRow | undefined; readonly held: HeadRow | undefined }> {
  const sorted = [replica, into].toSorted();
  const locked = await lockLogs(session, [space, space], sorted.map(bytesOfId));
  return { log: locked[sorted.indexOf(replica)], held: locked[sorted.indexOf(into)] };
}

async function isHeld(
  session: Session,
  place: Place,
  { seq, hash }: { readonly seq: number; readonly hash: Uint8Array },
): Promise<boolean> {
  const { from, to } = place.log;
  return seq >= from && seq <= to && equalBytes(hash, await hashAt(session, place, seq));
}

/**
 * Whether the two logs agree where they overlap. Entries are hash-chained, so only the last common
 * one is compared. There is no overlap if the log ends before the branch's base.
 */
async function overlapMatches(
  session: Session,
  space: Uint8Array,
  log: HeadRow,
  branch: HeadRow,
): Promise<boolean> {
  const common = Math.min(log.to, branch.to);
  if (common < branch.from - 1) return true;
  if (common < log.from - 1) return false;
  const ours = await hashAt(session, { space, log }, common);
  return equalBytes(ours, await hashAt(session, { space, log: branch }, common));
}

async function drop(session: Session, { space, log }: Place): Promise<void> {
  await session.query(deleteBatches, space, log.replica, log.from, log.to);
  session.send(deleteLog, space, log.replica);
}

/** The hash of an entry, for `seq` from `from` − 1 to `to`. */
async function hashAt(session: Session, place: Place, seq: number): Promise<Uint8Array> {
  const atEnd = hashAtEnd(place.log, seq);
  if (atEnd !== undefined) return atEnd;
  const [first, , , hashes] = await batchAt(session, place, seq);
  return hashIn(hashes, seq - first);
}

/** The stored batch that holds `seq`. */
async function batchAt(
  session: Session,
  { space, log }: Place,
  seq: number,
): Promise<BatchColumns> {
  const [batch] = await session.query(selectBatch, space, log.replica, seq);
  if (batch === undefined || batch[0] > seq) {
    throw new Error(`the database is damaged: no batch holds seq ${seq}`);
  }
  return batch;
}

const bytesOf = async (rows: Promise<(readonly [bodyBytes: number])[]>): Promise<number> =>
  (await rows)[0]?.[0] ?? 0;
