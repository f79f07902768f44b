/** Chooses the rows of a delivery clock or read mark that a device publishes. */
import type { VersionVector } from "../clock/version-vector.ts";
import type { ReplicaId } from "../id/id.ts";
import { vectorRowsMax } from "./register-values.ts";

/**
 * A clock omits former members, who need no receipts. A read mark keeps them for its user's unread
 * counts while they fit, and then omits those who left first.
 * @param former has a greater number for a later departure.
 */
export function publishedRows(
  vector: VersionVector,
  isClock: boolean,
  former: ReadonlyMap<ReplicaId, number>,
): VersionVector {
  const omitsFormer = isClock && former.size > 0;
  const rows = omitsFormer ? new Map([...vector].filter(([log]) => !former.has(log))) : vector;
  if (rows.size <= vectorRowsMax) return rows;
  const rankOf = (log: ReplicaId): number => former.get(log) ?? Number.MAX_SAFE_INTEGER;
  const ranked = [...rows].sort(([a], [b]) => rankOf(b) - rankOf(a) || (a < b ? -1 : 1));
  return new Map(ranked.slice(0, vectorRowsMax));
}
