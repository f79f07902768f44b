/**
 * Reads and deletes blobs that older versions stored inside the SQLite database, until
 * `blobs/moving-bytes.ts` has moved them out. Their names end in their row id.
 */
import { type CopyName, writtenAtMs } from "../../blobs/blob-bytes.ts";
import { blob, type Rows } from "./rows.ts";

/** Whether the name is of such a blob. The migration gave them a write time of 0. */
export const isWithin = (name: CopyName): boolean => writtenAtMs(name) === 0;

const rowNumber = (name: CopyName): number => Number.parseInt(name.slice(-8), 16);

export function readWithin(rows: Rows, name: CopyName): Uint8Array<ArrayBuffer> | undefined {
  const row = rows.get(`SELECT bytes FROM blobs_within WHERE id = ?`, rowNumber(name));
  return row && blob(row, "bytes");
}

export function deleteWithin(rows: Rows, names: readonly CopyName[]): void {
  for (const name of names) rows.run(`DELETE FROM blobs_within WHERE id = ?`, rowNumber(name));
}

/** Lists remaining blobs, under the names that the migration gave them in `blobs`. */
export const someWithin = (rows: Rows, countMax: number): CopyName[] =>
  rows
    .all(
      `SELECT printf('%s-%020x', lower(hex(blob)), id) AS copy FROM blobs_within
       ORDER BY id LIMIT ?`,
      countMax,
    )
    .map((row) => row["copy"] as CopyName);
