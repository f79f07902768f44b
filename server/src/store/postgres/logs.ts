/**
 * Reads logs from PostgreSQL. Each read is a single statement, so it sees a consistent log while
 * other relays write.
 */
import { concatBytes } from "@skein/shared/bytes/bytes.ts";
import { bytesOfId, type ReplicaId, type SpaceTag } from "@skein/shared/id/id.ts";
import { ifBranch } from "@skein/shared/log/branch.ts";
import {
  bodyBytes,
  type Entry,
  hashBytes,
  type Batch,
  batchEntriesMax,
} from "@skein/shared/log/entry.ts";
import type { LogHead } from "@skein/shared/log/store.ts";
import { branchOf, headOf, unpackEntries, unpackHashes } from "../packing.ts";
import { type Database, statement } from "./database.ts";
import { headRowOf, logColumns, type LogColumns } from "./log-rows.ts";

const selectHeads = statement<LogColumns>(`SELECT ${logColumns} FROM logs WHERE space = $1::uuid`);

export async function heads(database: Database, space: SpaceTag): Promise<LogHead[]> {
  const rows = await database.query(selectHeads, bytesOfId(space));
  return rows.map((row) => headOf(headRowOf(row)));
}

/** The byte limit excludes the first batch, of which only a part may be needed. */
const selectBatches = statement<
  readonly [
    first: number,
    last: number,
    bodyBytes: number,
    items: Uint8Array,
    signature: Uint8Array,
    ...log: LogColumns,
  ]
>(`
  SELECT run.first, run.last, run.body_bytes, run.items, run.signature, ${logColumns}
  FROM logs, LATERAL (
    SELECT first, last, body_bytes, items, signature,
      sum(body_bytes) OVER ahead - first_value(body_bytes) OVER ahead AS bytes
    FROM runs
    WHERE runs.space = logs.space AND runs.replica = logs.replica AND last >= $3::bigint
    WINDOW ahead AS (ORDER BY last ROWS UNBOUNDED PRECEDING)
    ORDER BY last LIMIT ${batchEntriesMax}
  ) AS run
  WHERE logs.space = $1::uuid AND logs.replica = $2::uuid
    AND $3::bigint BETWEEN logs.first AND logs.last AND run.bytes <= $4::bigint
  ORDER BY run.last`);

export async function read(
  database: Database,
  space: SpaceTag,
  replica: ReplicaId,
  first: number,
  bytesMax: number,
): Promise<Batch | undefined> {
  const most = Math.min(bytesMax, Number.MAX_SAFE_INTEGER);
  const ids = [bytesOfId(space), bytesOfId(replica)];
  const rows = await database.query(selectBatches, ...ids, first, most);
  const entries: Entry[] = [];
  let bytes = 0;
  let batch: Batch | undefined;
  for (const [batchFirst, last, batchBytes, items, signature, ...log] of rows) {
    const next = first + entries.length;
    if (batchFirst > next) throw new Error(`the database is damaged: no batch holds seq ${next}`);
    const whole = unpackEntries(batchFirst, items);
    const piece = batchFirst === next ? whole : whole.slice(next - batchFirst);
    bytes += batchFirst === next ? batchBytes : bodyBytes({ entries: piece });
    const isTooMuch = bytes > bytesMax || last - first + 1 > batchEntriesMax;
    if (isTooMuch && batch !== undefined) break;
    for (const entry of piece) entries.push(entry);
    const { branch } = headRowOf(log);
    batch = { replica, first, entries, signature, ...ifBranch(branch && branchOf(branch)) };
  }
  return batch;
}

const selectHashes = statement<
  readonly [from: number, base: Uint8Array, first: number | null, hashes: Uint8Array | null]
>(`
  SELECT logs.first, logs.base, run.first, run.hashes
  FROM logs LEFT JOIN LATERAL (
    SELECT first, last, hashes FROM runs
    WHERE runs.space = logs.space AND runs.replica = logs.replica
      AND last >= greatest($3::bigint, logs.first) AND first <= $4::bigint
    ORDER BY last LIMIT $5::bigint
  ) AS run ON true
  WHERE logs.space = $1::uuid AND logs.replica = $2::uuid
    AND $3::bigint >= greatest(1, logs.first - 1)
  ORDER BY run.last`);

export async function hashes(
  database: Database,
  space: SpaceTag,
  replica: ReplicaId,
  first: number,
  last: number,
): Promise<readonly Uint8Array[]> {
  if (last < first) return [];
  const ids = [bytesOfId(space), bytesOfId(replica)];
  // No batch is empty, so the number of seqs bounds the number of rows.
  const rows = await database.query(selectHashes, ...ids, first, last, last - first + 1);
  const parts: Uint8Array[] = [];
  for (const [from, base, seq, held] of rows) {
    if (parts.length === 0 && first < from) parts.push(base);
    if (seq === null || held === null) continue;
    const start = Math.max(0, first - seq) * hashBytes;
    parts.push(held.subarray(start, (last - seq + 1) * hashBytes));
  }
  return unpackHashes(concatBytes(...parts));
}
