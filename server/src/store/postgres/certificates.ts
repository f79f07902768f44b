/** Stores each space's newest access certificate (the keys that may sync it) in PostgreSQL. */
import { bytesOfId, type SpaceTag } from "@skein/shared/id/id.ts";
import { type Database, statement } from "./database.ts";
import type { StoredCertificate } from "../store.ts";

/** PostgreSQL compares bytes as memcmp does, which is what "smaller hash" means. */
const put = statement(`
  INSERT INTO certificates (space, n, bytes, hash)
  VALUES ($1::uuid, $2::bigint, $3::bytea, $4::bytea)
  ON CONFLICT (space) DO UPDATE SET n = excluded.n, bytes = excluded.bytes, hash = excluded.hash
  WHERE ($5::bytea IS NULL OR certificates.hash = $5::bytea)
    AND (certificates.n < excluded.n
      OR (certificates.n = excluded.n AND excluded.hash < certificates.hash))`);

const select = statement<readonly [n: number, bytes: Uint8Array, hash: Uint8Array]>(`
  SELECT n, bytes, hash FROM certificates WHERE space = $1::uuid`);

export async function putCertificate(
  database: Database,
  space: SpaceTag,
  { n, bytes, hash }: StoredCertificate,
  before?: Uint8Array,
): Promise<StoredCertificate> {
  await database.query(put, bytesOfId(space), n, bytes, hash, before ?? null);
  const held = await readCertificate(database, space);
  if (held === undefined) throw new Error("the certificate is missing after it was stored");
  return held;
}

export async function readCertificate(
  database: Database,
  space: SpaceTag,
): Promise<StoredCertificate | undefined> {
  const [row] = await database.query(select, bytesOfId(space));
  if (row === undefined) return undefined;
  const [n, bytes, hash] = row;
  return { n, bytes, hash };
}
