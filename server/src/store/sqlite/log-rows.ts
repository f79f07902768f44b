/** Finds and inserts the rows that hold a log in SQLite. */
import { hashAtEnd, hashIn } from "../held-log.ts";
import type { HeadRow } from "../packing.ts";
import { blob, integer, type Row, type Rows } from "./rows.ts";

export interface Log extends HeadRow {
  readonly id: number;
  readonly space: number;
}

export const logOf = (row: Row): Log => ({
  id: integer(row, "id"),
  space: integer(row, "space"),
  base: blob(row, "base"),
  replica: blob(row, "replica"),
  publicKey: blob(row, "public_key"),
  from: integer(row, "first"),
  to: integer(row, "last"),
  hash: blob(row, "hash"),
  branch:
    row["branch_signer"] === null
      ? undefined
      : {
          signer: blob(row, "branch_signer"),
          seq: integer(row, "branch_seq"),
          hash: blob(row, "branch_hash"),
        },
});

export const headOf = ({ id: _id, space: _space, ...head }: Log): HeadRow => head;

export function findLog(rows: Rows, space: Uint8Array, replica: Uint8Array): Log | undefined {
  const row = rows.get(
    `SELECT logs.* FROM logs JOIN spaces ON spaces.id = logs.space
     WHERE spaces.tag = ? AND logs.replica = ?`,
    space,
    replica,
  );
  return row === undefined ? undefined : logOf(row);
}

export function insertLog(rows: Rows, log: Omit<Log, "id">): number {
  const { space, replica, publicKey, from, to, hash, base, branch } = log;
  return rows.insert(
    `INSERT INTO logs (space, replica, public_key, first, last, hash, base,
       branch_signer, branch_seq, branch_hash)
     VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)`,
    space,
    replica,
    publicKey,
    from,
    to,
    hash,
    base,
    branch?.signer ?? null,
    branch?.seq ?? null,
    branch?.hash ?? null,
  );
}

/** The hash of an entry, for `seq` from `from` − 1 to `to`. */
export function hashAt(rows: Rows, log: Log, seq: number): Uint8Array {
  const atEnd = hashAtEnd(log, seq);
  if (atEnd !== undefined) return atEnd;
  const row = batchFrom(rows, log, seq);
  return hashIn(blob(row, "hashes"), seq - integer(row, "first"));
}

/** The stored batch that holds `seq`. */
export function batchFrom(rows: Rows, log: Log, seq: number): Row {
  const row = rows.get(
    `SELECT * FROM runs WHERE log = ? AND last >= ? ORDER BY last LIMIT 1`,
    log.id,
    seq,
  );
  if (row === undefined || integer(row, "first") > seq) {
    throw new Error(`the file is damaged: no run holds seq ${seq}`);
  }
  return row;
}
