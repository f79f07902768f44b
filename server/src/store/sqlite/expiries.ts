/** Stores in SQLite when the entries of disappearing messages are to be erased, and erases them. */
import { dropBodies } from "./cuts.ts";
import { blob, integer, type Rows } from "./rows.ts";
import { makeSpace } from "./spaces.ts";
import type { DroppedBody } from "../store.ts";

export function putExpiries(
  rows: Rows,
  space: Uint8Array,
  replica: Uint8Array,
  bodies: readonly DroppedBody[],
  dueMs: number,
): void {
  const id = makeSpace(rows, space);
  for (const { seq, hash, bodyHash } of bodies) {
    rows.run(
      `INSERT OR IGNORE INTO expiries (space, replica, seq, hash, body_hash, due_ms)
       VALUES (?, ?, ?, ?, ?, ?)`,
      id,
      replica,
      seq,
      hash,
      bodyHash,
      dueMs,
    );
  }
}

export function eraseExpired(rows: Rows, nowMs: number, countMax: number): number {
  const due = rows.all(
    `DELETE FROM expiries
     WHERE rowid IN (SELECT rowid FROM expiries WHERE due_ms <= ? ORDER BY due_ms LIMIT ?)
     RETURNING (SELECT tag FROM spaces WHERE id = space) AS tag, replica, seq, hash, body_hash`,
    nowMs,
    countMax,
  );
  for (const row of due) {
    const [seq, hash, bodyHash] = [integer(row, "seq"), blob(row, "hash"), blob(row, "body_hash")];
    dropBodies(rows, blob(row, "tag"), blob(row, "replica"), [{ seq, hash, bodyHash }]);
  }
  return due.length;
}
