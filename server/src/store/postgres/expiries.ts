/** Stores in PostgreSQL when the entries of disappearing messages are to be erased. */
import {
  bytesOfId,
  type ReplicaId,
  replicaId,
  type SpaceTag,
  spaceTag,
} from "@skein/shared/id/id.ts";
import { type Database, statement } from "./database.ts";
import { bigints, byteas } from "./values.ts";
import type { DroppedBody, ExpiringBody } from "../store.ts";

const put = statement(`
  INSERT INTO expiries (space, replica, seq, hash, body_hash, due_ms)
  SELECT $1::uuid, $2::uuid, seq, hash, body_hash, $6::bigint
  FROM unnest($3::bigint[], $4::bytea[], $5::bytea[]) AS bodies (seq, hash, body_hash)
  ON CONFLICT DO NOTHING`);

const selectDue = statement<
  readonly [space: Uint8Array, log: Uint8Array, seq: number, hash: Uint8Array, bodyHash: Uint8Array]
>(`
  SELECT space, replica, seq, hash, body_hash FROM expiries
  WHERE due_ms <= $1::bigint ORDER BY due_ms LIMIT $2::bigint`);

const remove = statement(`
  DELETE FROM expiries WHERE space = $1::uuid AND replica = $2::uuid AND seq = $3::bigint`);

export async function putExpiries(
  database: Database,
  space: SpaceTag,
  log: ReplicaId,
  bodies: readonly DroppedBody[],
  dueMs: number,
): Promise<void> {
  await database.query(
    put,
    bytesOfId(space),
    bytesOfId(log),
    bigints(bodies.map(({ seq }) => seq)),
    byteas(bodies.map(({ hash }) => hash)),
    byteas(bodies.map(({ bodyHash }) => bodyHash)),
    dueMs,
  );
}

export async function dueExpiries(
  database: Database,
  nowMs: number,
  countMax: number,
): Promise<ExpiringBody[]> {
  const rows = await database.query(selectDue, nowMs, countMax);
  return rows.map(([space, log, seq, hash, bodyHash]) => ({
    space: spaceTag(space),
    log: replicaId(log),
    body: { seq, hash, bodyHash },
  }));
}

export async function deleteExpiry(
  database: Database,
  { space, log, body }: ExpiringBody,
): Promise<void> {
  await database.query(remove, bytesOfId(space), bytesOfId(log), body.seq);
}
