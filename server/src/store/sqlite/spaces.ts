/** The `spaces` table in SQLite, which other tables refer to and which holds the usage counters. */
import { blockedMessage } from "../registry.ts";
import { integer, type Rows } from "./rows.ts";
import type { Usage } from "../store.ts";

/** Returns the id of the space's row, creating it if needed. Throws if the space is blocked. */
export function makeSpace(rows: Rows, tag: Uint8Array): number {
  const row = rows.get(
    `SELECT id, blocked_ms FROM spaces LEFT JOIN blocked_spaces ON space = id WHERE tag = ?`,
    tag,
  );
  if (row !== undefined && row["blocked_ms"] !== null) throw new Error(blockedMessage);
  return row === undefined
    ? rows.insert(`INSERT INTO spaces (tag) VALUES (?)`, tag)
    : integer(row, "id");
}

export function usageOf(rows: Rows, tag: Uint8Array): Usage {
  const row = rows.get(`SELECT * FROM spaces WHERE tag = ?`, tag);
  if (row === undefined) return { bytes: 0, entries: 0, registerBytes: 0, blobBytes: 0 };
  return {
    bytes: integer(row, "bytes"),
    entries: integer(row, "entries"),
    registerBytes: integer(row, "register_bytes"),
    blobBytes: integer(row, "blob_bytes"),
  };
}

/** Adds to a space's usage counters. Negative values free storage. */
export function count(
  rows: Rows,
  spaceId: number,
  { bytes = 0, entries = 0, registerBytes = 0, blobBytes = 0 }: Partial<Usage>,
): void {
  rows.run(
    `UPDATE spaces SET bytes = bytes + ?, entries = entries + ?,
       register_bytes = register_bytes + ?, blob_bytes = blob_bytes + ? WHERE id = ?`,
    bytes,
    entries,
    registerBytes,
    blobBytes,
    spaceId,
  );
}

/** The result of a write that was skipped because it would exceed the quota. */
export const overQuota = "over quota";
export type OverQuota = typeof overQuota;
