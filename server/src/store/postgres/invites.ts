/**
 * Stores encrypted invites in PostgreSQL. Codes are unique across spaces, and belong to the first
 * space that stores them.
 */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import { bytesOfId, type SpaceTag } from "@skein/shared/id/id.ts";
import { type Database, type Session, statement } from "./database.ts";
import {
  type FoundInvite,
  type Invite,
  inviteMemoryMs,
  hasRoomForInvite,
  type PutInvite,
} from "../store.ts";

const forget = statement(`
  DELETE FROM invites WHERE space = $1::uuid AND expires_ms <= $2::bigint`);

const lock = statement<readonly [space: Uint8Array, revoked: boolean]>(`
  SELECT space, revoked FROM invites WHERE code_hash = $1::uuid FOR UPDATE`);

const count = statement<readonly [unspent: number, remembered: number]>(`
  SELECT count(*) FILTER (WHERE NOT revoked AND (uses = 0 OR used < uses)), count(*)
  FROM invites WHERE space = $1::uuid`);

const insert = statement(`
  INSERT INTO invites (code_hash, space, expires_ms, uses, used, revoked, preview, keys)
  VALUES ($1::uuid, $2::uuid, $3::bigint, $4::bigint, 0, false, $5::bytea, $6::bytea)`);

const update = statement(`
  UPDATE invites SET expires_ms = $2::bigint, uses = $3::bigint, preview = $4::bytea,
    keys = $5::bytea
  WHERE code_hash = $1::uuid`);

const revoke = statement<readonly [revoked: boolean]>(`
  UPDATE invites SET revoked = true, preview = '', keys = ''
  WHERE code_hash = $1::uuid AND space = $2::uuid RETURNING revoked`);

type FoundColumns = readonly [isOpen: boolean, preview: Uint8Array];

const isOpen = `expires_ms > $2::bigint AND (uses = 0 OR used < uses)`;

const peek = statement<FoundColumns>(`
  SELECT ${isOpen}, preview FROM invites WHERE code_hash = $1::uuid AND NOT revoked`);

const use = statement<readonly [keys: Uint8Array]>(`
  UPDATE invites SET used = used + 1
  WHERE code_hash = $1::uuid AND NOT revoked AND ${isOpen} RETURNING keys`);

export async function putInvite(
  session: Session,
  tag: SpaceTag,
  { codeHash, expiresMs, uses, preview, keys }: Invite,
  nowMs: number,
): Promise<PutInvite> {
  const space = bytesOfId(tag);
  session.send(forget, space, nowMs - inviteMemoryMs);
  const [held] = await session.query(lock, codeHash);
  if (held === undefined) {
    const [[unspent, remembered] = [0, 0]] = await session.query(count, space);
    if (!hasRoomForInvite(unspent, remembered)) return "full";
    session.send(insert, codeHash, space, expiresMs, uses, preview, keys);
    return "kept";
  }
  const [owner, isRevoked] = held;
  if (!equalBytes(owner, space)) return "taken";
  if (isRevoked) return "revoked";
  session.send(update, codeHash, expiresMs, uses, preview, keys);
  return "kept";
}

export async function revokeInvite(
  database: Database,
  space: SpaceTag,
  codeHash: Uint8Array,
): Promise<boolean> {
  return (await database.query(revoke, codeHash, bytesOfId(space))).length > 0;
}

export async function peekInvite(
  database: Database,
  codeHash: Uint8Array,
  nowMs: number,
): Promise<FoundInvite> {
  const [found] = await database.query(peek, codeHash, nowMs);
  if (found === undefined) return { kind: "unknown" };
  const [open, encrypted] = found;
  return open ? { kind: "open", encrypted } : { kind: "spent" };
}

/**
 * One statement checks and counts, so only one of several concurrent requests gets the last use.
 */
export async function useInvite(
  database: Database,
  codeHash: Uint8Array,
  nowMs: number,
): Promise<FoundInvite> {
  const [used] = await database.query(use, codeHash, nowMs);
  if (used !== undefined) return { kind: "open", encrypted: used[0] };
  const found = await peekInvite(database, codeHash, nowMs);
  return found.kind === "unknown" ? found : { kind: "spent" };
}
