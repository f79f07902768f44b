/**
 * Tracks file chunks (blobs) in SQLite: each one's space, expiry time (lease), size and the name of
 * its stored copy. A row without a copy marks a blob that an owner deleted.
 */
import type { CopyName } from "../../blobs/blob-bytes.ts";
import type { Copy, Naming, SweptBlobs } from "../../blobs/leased-blobs.ts";
import { finalDigest, commandDigestSql } from "../final-command.ts";
import { integer, type Row, type Rows } from "./rows.ts";
import { count, makeSpace, usageOf } from "./spaces.ts";
import { blobCost, mayKeepBlob, type SpaceBounds } from "../store.ts";

/** Renews leases, and returns the ids that are not stored. */
export function keepBlobs(
  rows: Rows,
  space: Uint8Array,
  ids: readonly Uint8Array[],
  untilMs: number,
): Uint8Array[] {
  return ids.filter((id) => !renewed(rows, space, id, untilMs));
}

export function nameBlob(
  rows: Rows,
  bounds: SpaceBounds,
  space: Uint8Array,
  id: Uint8Array,
  { name, size }: Copy,
  untilMs: number,
): Naming {
  if (renewed(rows, space, id, untilMs)) return "kept";
  if (rowOf(rows, space, id) !== undefined) return "dropped";
  const cost = blobCost(size);
  if (!mayKeepBlob(bounds, usageOf(rows, space).blobBytes, cost)) return "full";
  const spaceId = makeSpace(rows, space);
  rows.insert(
    `INSERT INTO blobs (space, blob, until_ms, size, copy) VALUES (?, ?, ?, ?, ?)`,
    spaceId,
    id,
    untilMs,
    size,
    name,
  );
  count(rows, spaceId, { blobBytes: cost });
  return "named";
}

export function copyOfBlob(rows: Rows, space: Uint8Array, id: Uint8Array): CopyName | undefined {
  const row = rowOf(rows, space, id);
  return row && copyIn(row);
}

export const copiesOfSpace = (rows: Rows, space: Uint8Array, countMax: number): CopyName[] =>
  rows
    .all(
      `SELECT copy FROM blobs
       WHERE space = (SELECT id FROM spaces WHERE tag = ?) AND copy IS NOT NULL LIMIT ?`,
      space,
      countMax,
    )
    .flatMap((row) => copyIn(row) ?? []);

export function dropBlobs(
  rows: Rows,
  space: Uint8Array,
  ids: readonly Uint8Array[],
  untilMs: number,
): CopyName[] {
  const copies: CopyName[] = [];
  for (const id of ids) {
    const row = rowOf(rows, space, id);
    const copy = row && copyIn(row);
    if (row === undefined || copy === undefined) continue;
    rows.run(
      `UPDATE blobs SET copy = NULL, size = 0, until_ms = ? WHERE id = ?`,
      untilMs,
      integer(row, "id"),
    );
    count(rows, integer(row, "space"), { blobBytes: -integer(row, "size") });
    copies.push(copy);
  }
  return copies;
}

export function sweepBlobs(rows: Rows, nowMs: number, countMax: number): SweptBlobs {
  const ended = rows.all(
    `SELECT * FROM blobs WHERE until_ms <= ? ORDER BY until_ms LIMIT ?`,
    nowMs,
    countMax,
  );
  return forgetAll(rows, ended);
}

/**
 * The `+` stops SQLite from using the lease index, which idle spaces can fill with expired leases.
 */
export function reclaimBlobs(
  rows: Rows,
  scope: Uint8Array | "released",
  endedByMs: number,
  countMax: number,
): SweptBlobs {
  const select = (condition: string, value: Uint8Array): Row[] =>
    rows.all(
      `SELECT * FROM blobs WHERE ${condition} AND +until_ms <= ? LIMIT ?`,
      value,
      endedByMs,
      countMax,
    );
  const released = `id IN (SELECT id FROM blobs WHERE copy IS NULL UNION ALL
    SELECT blobs.id FROM orders CROSS JOIN blobs USING (space) WHERE done AND ${commandDigestSql} = ?)`;
  const ofSpace = `space = (SELECT id FROM spaces WHERE tag = ?)`;
  return forgetAll(
    rows,
    scope === "released" ? select(released, finalDigest) : select(ofSpace, scope),
  );
}

function forgetAll(rows: Rows, ended: readonly Row[]): SweptBlobs {
  for (const row of ended) forget(rows, row);
  const copies = ended.map(copyIn).filter((copy) => copy !== undefined);
  return { count: ended.length, copies };
}

export function loseCopies(rows: Rows, copies: readonly CopyName[]): number {
  let lost = 0;
  for (const copy of copies) {
    const row = rows.get(`SELECT * FROM blobs WHERE copy = ?`, copy);
    if (row === undefined) continue;
    forget(rows, row);
    lost++;
  }
  return lost;
}

export const namedCopies = (rows: Rows, countMax: number, after: CopyName | undefined) =>
  rows
    .all(`SELECT copy FROM blobs WHERE copy > ? ORDER BY copy LIMIT ?`, after ?? "", countMax)
    .map(copyIn)
    .filter((copy) => copy !== undefined);

const rowOf = (rows: Rows, space: Uint8Array, id: Uint8Array): Row | undefined =>
  rows.get(
    `SELECT * FROM blobs WHERE space = (SELECT id FROM spaces WHERE tag = ?) AND blob = ?`,
    space,
    id,
  );

/** The cast is safe because the column holds only copy names. */
const copyIn = (row: Row): CopyName | undefined =>
  (row["copy"] ?? undefined) as CopyName | undefined;

function forget(rows: Rows, row: Row): void {
  rows.run(`DELETE FROM blobs WHERE id = ?`, integer(row, "id"));
  count(rows, integer(row, "space"), { blobBytes: -blobCost(integer(row, "size")) });
}

/** Returns whether the blob exists. If so, extends its lease to at least `untilMs`. */
const renewed = (rows: Rows, space: Uint8Array, id: Uint8Array, untilMs: number): boolean =>
  rows.run(
    `UPDATE blobs SET until_ms = max(until_ms, ?)
     WHERE space = (SELECT id FROM spaces WHERE tag = ?) AND blob = ? AND copy IS NOT NULL`,
    untilMs,
    space,
    id,
  ) > 0;
