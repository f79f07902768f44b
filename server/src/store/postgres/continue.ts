/**
 * The fast path for appends, where a batch of entries starts exactly at the end of its log.
 * The statement checks that itself, so the whole transaction is sent at once and a crashed or
 * frozen relay holds no locks. `postgres/append.ts` handles all other batches.
 */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import type { ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import { hashBytes } from "@skein/shared/log/entry.ts";
import type { LogHead } from "@skein/shared/log/store.ts";
import type { BatchRow } from "../packing.ts";
import { type Session, statement } from "./database.ts";
import { bigints, byteas, hexUuids, uuids } from "./values.ts";

export interface GivenBatch {
  readonly space: SpaceTag;
  readonly replica: ReplicaId;
  readonly row: BatchRow;
}

/** Consecutive batches of one log. They are stored together or not at all. */
export interface Chain<Batch> {
  readonly batches: Batch[];
  readonly first: Batch;
  last: Batch;
}

/**
 * $1 to $8 describe the chains, numbered by `n`, and the rest their batches. Each log is updated once, and
 * only the batches of updated logs are inserted. Branches are left out, since their heads need more columns.
 *
 * - `unnest` streams in a select list. In FROM it would first copy each array into a tuple store.
 * - `IS TRUE` makes `IN` a hash lookup. As a join it would be quadratic, because hash joins are off.
 * - The result is one value, because decoding a row for each log is slow.
 */
const append = statement<readonly [updated: Uint8Array]>(`
  WITH updated AS (
    UPDATE logs SET last = chain.last, hash = chain.hash, body_bytes = body_bytes + chain.bytes
    FROM (
      SELECT unnest($1::uuid[]), unnest($2::uuid[]), unnest($3::bigint[]), unnest($4::bigint[]),
        unnest($5::bigint[]), unnest($6::bytea[]), unnest($7::bytea[]), unnest($8::bigint[])
    ) AS chain (space, replica, n, first, last, previous, hash, bytes)
    WHERE logs.space = chain.space AND logs.replica = chain.replica
      AND logs.last = chain.first - 1 AND logs.hash = chain.previous AND logs.branch_seq = 0
    RETURNING n, logs.first
  ), inserted AS (
    INSERT INTO runs (space, replica, first, last, body_bytes, items, hashes, signature)
    SELECT $1[n + 1], $2[n + 1], first, last, bytes, items, hashes, signature
    FROM (
      SELECT unnest($9::bigint[]), unnest($10::bigint[]), unnest($11::bigint[]),
        unnest($12::bigint[]), unnest($13::bytea[]), unnest($14::bytea[]), unnest($15::bytea[])
    ) AS run (n, first, last, bytes, items, hashes, signature)
    WHERE (n IN (SELECT n FROM updated)) IS TRUE
  )
  SELECT coalesce(string_agg(float8send(n) || float8send(first), ''), '') FROM updated`);

/** Groups batches by log, in lock order. Omits new logs, and logs whose batches are not consecutive. */
export function chainsToContinue<Batch extends GivenBatch>(
  batches: readonly Batch[],
): Chain<Batch>[] {
  const chains: Chain<Batch>[] = [];
  for (const batch of batches.toSorted(byLog)) {
    const chain = chains.at(-1);
    if (chain?.first.replica === batch.replica && chain.first.space === batch.space) {
      chain.batches.push(batch);
      chain.last = batch;
    } else chains.push({ batches: [batch], first: batch, last: batch });
  }
  return chains.filter(
    (chain) => chain.first.row.first > 1 && chain.batches.every(followsPrevious),
  );
}

/** Sends one statement before it first waits. Returns the head after each batch that was stored. */
export async function continueChains<Batch extends GivenBatch>(
  session: Session,
  chains: readonly Chain<Batch>[],
): Promise<{ readonly batch: Batch; readonly head: LogHead }[]> {
  if (chains.length === 0) return [];
  const [[updated] = []] = await session.query(append, ...parametersOf(chains));
  if (updated === undefined) throw new Error("an append returned no row");
  const view = new DataView(updated.buffer, updated.byteOffset, updated.length);
  const stored: { batch: Batch; head: LogHead }[] = [];
  for (let at = 0; at < updated.length; at += 16) {
    const chain = chains[view.getFloat64(at)];
    if (chain === undefined) throw new Error("an append returned an unknown log");
    const from = view.getFloat64(at + 8);
    const publicKey = chain.first.row.publicKey.slice();
    for (const batch of chain.batches) {
      const hash = batch.row.hashes.slice(-hashBytes);
      stored.push({
        batch,
        head: { replica: batch.replica, publicKey, from, to: batch.row.last, hash },
      });
    }
  }
  return stored;
}

function parametersOf(chains: readonly Chain<GivenBatch>[]): Uint8Array[] {
  const rows: BatchRow[] = [];
  const chainOfRow: number[] = [];
  for (const [index, { batches }] of chains.entries()) {
    for (const { row } of batches) {
      rows.push(row);
      chainOfRow.push(index);
    }
  }
  return [
    hexUuids(chains.map(({ first }) => first.space)),
    uuids(chains.map(({ first }) => first.row.replica)),
    bigints(chains.map((_, index) => index)),
    bigints(chains.map(({ first }) => first.row.first)),
    bigints(chains.map(({ last }) => last.row.last)),
    byteas(chains.map(({ first }) => first.row.previous)),
    byteas(chains.map(({ last }) => lastHash(last.row))),
    bigints(chains.map(({ batches }) => batches.reduce((sum, { row }) => sum + row.bodyBytes, 0))),
    bigints(chainOfRow),
    bigints(rows.map(({ first }) => first)),
    bigints(rows.map(({ last }) => last)),
    bigints(rows.map(({ bodyBytes }) => bodyBytes)),
    byteas(rows.map(({ items }) => items)),
    byteas(rows.map(({ hashes }) => hashes)),
    byteas(rows.map(({ signature }) => signature)),
  ];
}

function byLog(a: GivenBatch, b: GivenBatch): number {
  if (a.space !== b.space) return a.space < b.space ? -1 : 1;
  if (a.replica !== b.replica) return a.replica < b.replica ? -1 : 1;
  return 0;
}

function followsPrevious(
  { row }: GivenBatch,
  index: number,
  batches: readonly GivenBatch[],
): boolean {
  const before = index === 0 ? undefined : batches[index - 1]?.row;
  if (before === undefined) return true;
  return row.first === before.last + 1 && equalBytes(row.previous, lastHash(before));
}

/** Avoids `subarray` on a single hash, for which V8 would allocate a buffer outside its heap. */
const lastHash = ({ hashes }: BatchRow): Uint8Array =>
  hashes.length === hashBytes ? hashes : hashes.subarray(-hashBytes);
