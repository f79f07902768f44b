/** Stores key rotations in SQLite, indexed by the certificate that each one follows. */
import { blob, type Rows } from "./rows.ts";
import { makeSpace } from "./spaces.ts";
import { rotationBytesPerSpaceMax, type StoredRotation } from "../store.ts";

export function putRotation(
  rows: Rows,
  tag: Uint8Array,
  { previous, next, bytes }: StoredRotation,
): void {
  const space = makeSpace(rows, tag);
  rows.run(
    `DELETE FROM rotations WHERE space = ? AND previous = ? AND (next <> ? OR bytes = ?)`,
    space,
    previous,
    next,
    bytes,
  );
  rows.run(
    `INSERT INTO rotations (space, previous, next, bytes) VALUES (?, ?, ?, ?)`,
    space,
    previous,
    next,
    bytes,
  );
  rows.run(
    `DELETE FROM rotations WHERE id IN (
       SELECT id FROM (
         SELECT id, sum(length(bytes)) OVER (ORDER BY id DESC) AS total
         FROM rotations WHERE space = ? AND length(bytes) > 0
       ) WHERE total > ?)`,
    space,
    rotationBytesPerSpaceMax,
  );
}

export function putMarkers(rows: Rows, tag: Uint8Array, keys: readonly Uint8Array[]): void {
  const space = makeSpace(rows, tag);
  for (const key of keys) {
    if (rows.get(`SELECT 1 FROM rotations WHERE space = ? AND previous = ?`, space, key)) continue;
    rows.run(
      `INSERT INTO rotations (space, previous, next, bytes) VALUES (?, ?, x'', x'')`,
      space,
      key,
    );
  }
}

export const rotationsAfter = (rows: Rows, tag: Uint8Array, previous: Uint8Array): Uint8Array[] =>
  rows
    .all(
      `SELECT bytes FROM rotations
       WHERE space = (SELECT id FROM spaces WHERE tag = ?) AND previous = ? ORDER BY id`,
      tag,
      previous,
    )
    .map((row) => blob(row, "bytes"));
