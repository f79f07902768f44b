/**
 * Tracks file chunks (blobs) in PostgreSQL: each one's space, expiry time (lease), size and the
 * name of its stored copy. A row without a copy marks a blob that an owner deleted.
 */
import { type BlobId, blobId, bytesOfId, type SpaceTag } from "@skein/shared/id/id.ts";
import type { CopyName } from "../../blobs/blob-bytes.ts";
import type { BlobTable, Copy, Naming } from "../../blobs/leased-blobs.ts";
import { finalDigest, commandDigestSql } from "../final-command.ts";
import { type Database, type Session, statement } from "./database.ts";
import { blobBytesOf } from "./usage.ts";
import { byteas, texts } from "./values.ts";
import { blobCost, mayKeepBlob, type SpaceBounds } from "../store.ts";

const renew = statement<readonly [blob: Uint8Array]>(`
  UPDATE blobs SET until_ms = greatest(until_ms, $3::bigint)
  WHERE space = $1::uuid AND blob = ANY ($2::bytea[]) AND copy IS NOT NULL RETURNING blob`);

const select = statement<readonly [copy: CopyName | null]>(`
  SELECT copy FROM blobs WHERE space = $1::uuid AND blob = $2::bytea`);

const copiesOf = statement<readonly [copy: CopyName]>(`
  SELECT copy FROM blobs WHERE space = $1::uuid AND copy IS NOT NULL LIMIT $2::bigint`);

const insert = statement(`
  INSERT INTO blobs (space, blob, until_ms, size, copy)
  VALUES ($1::uuid, $2::bytea, $3::bigint, $4::bigint, $5::text)`);

/** Selects and locks first, because RETURNING cannot give a row's old value. */
const drop = statement<readonly [copy: CopyName]>(`
  WITH dropped AS (
    SELECT blob, copy FROM blobs
    WHERE space = $1::uuid AND blob = ANY ($2::bytea[]) AND copy IS NOT NULL FOR UPDATE
  )
  UPDATE blobs SET copy = NULL, size = 0, until_ms = $3::bigint
  FROM dropped WHERE space = $1::uuid AND blobs.blob = dropped.blob RETURNING dropped.copy`);

/** SKIP LOCKED lets several relays sweep concurrently. */
const sweepWhere = (condition: string) =>
  statement<readonly [copy: CopyName | null]>(`
  WITH ended AS (
    SELECT space, blob FROM blobs WHERE until_ms <= $1::bigint ${condition}
    LIMIT $2::bigint FOR UPDATE SKIP LOCKED
  )
  DELETE FROM blobs USING ended
  WHERE blobs.space = ended.space AND blobs.blob = ended.blob RETURNING copy`);

const sweep = sweepWhere(`ORDER BY until_ms`);
const sweepSpace = sweepWhere(`AND space = $3::uuid`);
const sweepReleased = sweepWhere(`AND (copy IS NULL
  OR space = ANY (ARRAY (SELECT space FROM orders WHERE done AND ${commandDigestSql} = $3::bytea)))`);

const lose = statement<readonly [copy: CopyName]>(`
  DELETE FROM blobs WHERE copy = ANY ($1::text[]) RETURNING copy`);

const copies = statement<readonly [copy: CopyName]>(`
  SELECT copy FROM blobs WHERE copy > $1::text ORDER BY copy LIMIT $2::bigint`);

export const blobTable = (database: Database, bounds: SpaceBounds): BlobTable => ({
  async keep(space, ids, untilMs) {
    const blobs = byteas(ids.map(bytesOfId));
    const kept = await database.query(renew, bytesOfId(space), blobs, untilMs);
    const held = new Set(kept.map(([blob]) => blobId(blob)));
    return ids.filter((id) => !held.has(id));
  },
  name: (space, id, copy, untilMs) =>
    database.transact((session) => name(session, bounds, space, id, copy, untilMs)),
  async copyOf(space, id) {
    const [row] = await database.query(select, bytesOfId(space), bytesOfId(id));
    return row?.[0] ?? undefined;
  },
  copiesOf: async (space, countMax) =>
    (await database.query(copiesOf, bytesOfId(space), countMax)).map(([copy]) => copy),
  async drop(space, ids, untilMs) {
    const blobs = byteas(ids.map(bytesOfId));
    return (await database.query(drop, bytesOfId(space), blobs, untilMs)).map(([copy]) => copy);
  },
  async sweep(nowMs, countMax) {
    const ended = await database.query(sweep, nowMs, countMax);
    return { count: ended.length, copies: ended.flatMap(([copy]) => copy ?? []) };
  },
  async reclaim(scope, endedByMs, countMax) {
    const ended = await (scope === "released"
      ? database.query(sweepReleased, endedByMs, countMax, finalDigest)
      : database.query(sweepSpace, endedByMs, countMax, bytesOfId(scope)));
    return { count: ended.length, copies: ended.flatMap(([copy]) => copy ?? []) };
  },
  lose: async (lost) => (await database.query(lose, texts(lost))).length,
  copies: async (countMax, after = "" as CopyName) =>
    (await database.query(copies, after, countMax)).map(([copy]) => copy),
});

async function name(
  session: Session,
  bounds: SpaceBounds,
  space: SpaceTag,
  id: BlobId,
  copy: Copy,
  untilMs: number,
): Promise<Naming> {
  const ids = [bytesOfId(space), bytesOfId(id)] as const;
  // Select first. If another relay inserts it meanwhile, our insert fails and all is retried.
  const [held] = await session.query(select, ...ids);
  if (held !== undefined) {
    const renewed = await session.query(renew, ids[0], byteas([ids[1]]), untilMs);
    return renewed.length > 0 ? "kept" : "dropped";
  }
  const blobBytes = await blobBytesOf(session, space);
  if (!mayKeepBlob(bounds, blobBytes, blobCost(copy.size))) return "full";
  session.send(insert, ...ids, untilMs, copy.size, copy.name);
  return "named";
}
