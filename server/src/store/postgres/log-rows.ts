/**
 * Reads, locks and inserts the rows of the `logs` table in PostgreSQL. A log that is not a branch
 * is its own signer.
 */
import type { HeadRow } from "../packing.ts";
import { type Session, statement } from "./database.ts";
import { bigints, byteas, uuids } from "./values.ts";

/** In the order of `logColumns`. */
export type LogColumns = readonly [
  replica: Uint8Array,
  publicKey: Uint8Array,
  first: number,
  last: number,
  hash: Uint8Array,
  base: Uint8Array,
  signer: Uint8Array,
  /** 0 if the log is not a branch. */
  branchSeq: number,
  branchHash: Uint8Array,
];

export const logColumns = `logs.replica, logs.public_key, logs.first, logs.last, logs.hash,
  logs.base, logs.signer, logs.branch_seq, logs.branch_hash`;

export function headRowOf(columns: LogColumns): HeadRow {
  const [replica, publicKey, from, to, hash, base, signer, branchSeq, branchHash] = columns;
  const branch = branchSeq === 0 ? undefined : { signer, seq: branchSeq, hash: branchHash };
  return { replica, publicKey, from, to, hash, base, branch };
}

const lock = statement<readonly [index: number, ...LogColumns]>(`
  SELECT wanted.n - 1, ${logColumns}
  FROM unnest($1::uuid[], $2::uuid[]) WITH ORDINALITY AS wanted (space, replica, n)
  JOIN logs ON logs.space = wanted.space AND logs.replica = wanted.replica
  ORDER BY wanted.n FOR NO KEY UPDATE OF logs`);

/**
 * Locks and returns logs. They must be sorted by space and replica, to avoid deadlocks. A missing
 * log cannot be locked: if two relays create it, `Database.transact` retries the second.
 */
export async function lockLogs(
  session: Session,
  spaces: readonly Uint8Array[],
  replicas: readonly Uint8Array[],
): Promise<readonly (HeadRow | undefined)[]> {
  const logs = spaces.map((): HeadRow | undefined => undefined);
  for (const [index, ...log] of await session.query(lock, uuids(spaces), uuids(replicas))) {
    logs[index] = headRowOf(log);
  }
  return logs;
}

export interface NewLog {
  readonly space: Uint8Array;
  readonly log: HeadRow;
  /** The total size of the log's entry bodies. */
  readonly bodyBytes: number;
}

const insert = statement(`
  INSERT INTO logs (space, replica, public_key, first, last, hash, base, body_bytes,
    signer, branch_seq, branch_hash)
  SELECT * FROM unnest($1::uuid[], $2::uuid[], $3::bytea[], $4::bigint[], $5::bigint[],
    $6::bytea[], $7::bytea[], $8::bigint[], $9::uuid[], $10::bigint[], $11::bytea[])`);

export function insertLogs(session: Session, logs: readonly NewLog[]): void {
  const heads = logs.map(({ log }) => log);
  session.send(
    insert,
    uuids(logs.map(({ space }) => space)),
    uuids(heads.map(({ replica }) => replica)),
    byteas(heads.map(({ publicKey }) => publicKey)),
    bigints(heads.map(({ from }) => from)),
    bigints(heads.map(({ to }) => to)),
    byteas(heads.map(({ hash }) => hash)),
    byteas(heads.map(({ base }) => base)),
    bigints(logs.map(({ bodyBytes }) => bodyBytes)),
    uuids(heads.map(({ branch, replica }) => branch?.signer ?? replica)),
    bigints(heads.map(({ branch }) => branch?.seq ?? 0)),
    byteas(heads.map(({ branch }) => branch?.hash ?? nothing)),
  );
}

const nothing = new Uint8Array();
