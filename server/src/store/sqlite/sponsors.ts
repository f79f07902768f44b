/** Records in SQLite each space's sponsor: the space whose member created it without a token. */
import { integer, type Rows } from "./rows.ts";
import type { Sponsoring } from "../store.ts";

export function sponsorSpace(
  rows: Rows,
  space: Uint8Array,
  sponsor: Uint8Array,
  countMax: number,
  activeSinceMs = 0,
): Sponsoring {
  const isSponsored = (tag: Uint8Array): boolean =>
    rows.get(`SELECT 1 FROM sponsored_spaces WHERE space = ?`, tag) !== undefined;
  if (isSponsored(sponsor)) return "not a sponsor";
  if (isSponsored(space)) return "admitted";
  const row = rows.get(
    `SELECT count(*) AS count FROM sponsored_spaces WHERE sponsor = ? AND NOT EXISTS (
       SELECT 1 FROM spaces JOIN space_activity ON space_activity.space = spaces.id
       WHERE tag = sponsored_spaces.space AND active_ms < ?)`,
    sponsor,
    activeSinceMs,
  );
  if (row === undefined || integer(row, "count") >= countMax) return "full";
  rows.run(`INSERT INTO sponsored_spaces (space, sponsor) VALUES (?, ?)`, space, sponsor);
  return "admitted";
}

export function clearSponsor(rows: Rows, space: Uint8Array): void {
  rows.run(`DELETE FROM sponsored_spaces WHERE space = ?`, space);
}
