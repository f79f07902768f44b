/** Records in PostgreSQL a space's sponsor: the space whose member created it without a token. */
import { bytesOfId, type SpaceTag } from "@skein/shared/id/id.ts";
import { type Database, type Session, statement } from "./database.ts";
import type { Sponsoring } from "../store.ts";

/** Serializes the count among relays that add to the same sponsor. */
const lock = statement(`SELECT n FROM certificates WHERE space = $1::uuid FOR UPDATE`);

const select = statement<readonly [isDependant: boolean, isKnown: boolean, count: number]>(`
  SELECT EXISTS (SELECT FROM sponsored_spaces WHERE space = $2::uuid),
    EXISTS (SELECT FROM sponsored_spaces WHERE space = $1::uuid),
    (SELECT count(*) FROM sponsored_spaces LEFT JOIN space_activity USING (space)
     WHERE sponsor = $2::uuid AND (active_ms IS NULL OR active_ms >= $3::bigint))`);

const insert = statement(`
  INSERT INTO sponsored_spaces (space, sponsor) VALUES ($1::uuid, $2::uuid) ON CONFLICT DO NOTHING`);

const remove = statement(`DELETE FROM sponsored_spaces WHERE space = $1::uuid`);

export async function sponsorSpace(
  session: Session,
  space: SpaceTag,
  sponsor: SpaceTag,
  countMax: number,
  activeSinceMs = 0,
): Promise<Sponsoring> {
  const tags = [bytesOfId(space), bytesOfId(sponsor)];
  session.send(lock, bytesOfId(sponsor));
  const [[isDependant, isKnown, count] = [true, false, 0]] = await session.query(
    select,
    ...tags,
    activeSinceMs,
  );
  if (isDependant) return "not a sponsor";
  if (isKnown) return "admitted";
  if (count >= countMax) return "full";
  session.send(insert, ...tags);
  return "admitted";
}

export async function clearSponsor(database: Database, space: SpaceTag): Promise<void> {
  await database.query(remove, bytesOfId(space));
}
