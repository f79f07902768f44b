/** Stores key rotations in PostgreSQL, indexed by the certificate that each one follows. */
import { bytesOfId, type SpaceTag } from "@skein/shared/id/id.ts";
import { type Database, type Session, statement } from "./database.ts";
import { byteas } from "./values.ts";
import { type KeyChange, rotationBytesPerSpaceMax } from "../store.ts";

/** A compare-and-swap: of two concurrent rotations, the second waits and then matches no row. */
const swapCertificate = statement<readonly [n: number]>(`
  UPDATE certificates SET n = $3::bigint, bytes = $4::bytea, hash = $5::bytea
  WHERE space = $1::uuid AND hash = $2::bytea RETURNING n`);

const clear = statement(`
  DELETE FROM rotations
  WHERE space = $1::uuid AND previous = $2::bytea AND (next <> $3::bytea OR bytes = $4::bytea)`);

const insert = statement(`
  INSERT INTO rotations (space, previous, next, bytes)
  VALUES ($1::uuid, $2::bytea, $3::bytea, $4::bytea)`);

const trim = statement(`
  DELETE FROM rotations WHERE id IN (
    SELECT id FROM (
      SELECT id, sum(length(bytes)) OVER (ORDER BY id DESC) AS total
      FROM rotations WHERE space = $1::uuid AND length(bytes) > 0
    ) AS newest_first WHERE total > $2::bigint)`);

const insertMarkers = statement(`
  INSERT INTO rotations (space, previous, next, bytes)
  SELECT $1::uuid, key, ''::bytea, ''::bytea FROM unnest($2::bytea[]) AS key
  WHERE NOT EXISTS (SELECT FROM rotations WHERE space = $1::uuid AND previous = key)`);

const select = statement<readonly [bytes: Uint8Array]>(`
  SELECT bytes FROM rotations WHERE space = $1::uuid AND previous = $2::bytea ORDER BY id`);

export async function putRotation(
  session: Session,
  tag: SpaceTag,
  { previous, next, bytes, before, certificate }: KeyChange,
): Promise<boolean> {
  const space = bytesOfId(tag);
  const { n, bytes: newest, hash } = certificate;
  const [kept] = await session.query(swapCertificate, space, before, n, newest, hash);
  if (kept === undefined) return false;
  for (const each of [clear, insert]) session.send(each, space, previous, next, bytes);
  session.send(trim, space, rotationBytesPerSpaceMax);
  return true;
}

export async function putMarkers(
  database: Database,
  space: SpaceTag,
  keys: readonly Uint8Array[],
): Promise<void> {
  await database.query(insertMarkers, bytesOfId(space), byteas(keys));
}

export async function rotationsAfter(
  database: Database,
  space: SpaceTag,
  previous: Uint8Array,
): Promise<Uint8Array[]> {
  const rows = await database.query(select, bytesOfId(space), previous);
  return rows.map(([bytes]) => bytes);
}
