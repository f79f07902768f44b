/** Stores key rotations in SQLite, indexed by the certificate that each one follows. */
import { blob, type Rows } from "./sqlite-rows.ts";
import { makeSpace } from "./sqlite-spaces.ts";
import { rotationBytesPerSpaceMax, type StoredRotation } from "./store.ts";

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
         SELECT id, sum(length(bytes)) OVER (ORDER BY id DESC) AS total FROM rotations WHERE space = ?
       ) WHERE total > ?)`,
    space,
    rotationBytesPerSpaceMax,
  );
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
