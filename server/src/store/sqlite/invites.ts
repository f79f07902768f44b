/** Stores encrypted invites and counts their uses in SQLite. */
import { blob, integer, type Rows } from "./rows.ts";
import { makeSpace } from "./spaces.ts";
import {
  type FoundInvite,
  type Invite,
  inviteMemoryMs,
  hasRoomForInvite,
  type PutInvite,
} from "../store.ts";

export function putInvite(rows: Rows, space: Uint8Array, invite: Invite, nowMs: number): PutInvite {
  const { codeHash, expiresMs, uses, preview, keys } = invite;
  const id = makeSpace(rows, space);
  const forgetMs = nowMs - inviteMemoryMs;
  rows.run(`DELETE FROM invites WHERE space = ? AND expires_ms <= ?`, id, forgetMs);
  const held = rows.get(`SELECT space, revoked FROM invites WHERE code_hash = ?`, codeHash);
  if (held !== undefined && integer(held, "space") !== id) return "taken";
  if (held !== undefined && integer(held, "revoked") === 1) return "revoked";
  if (held === undefined) {
    const counted = rows.get(
      `SELECT count(*) FILTER (WHERE revoked = 0 AND (uses = 0 OR used < uses)) AS unspent,
         count(*) AS count FROM invites WHERE space = ?`,
      id,
    );
    if (
      counted === undefined ||
      !hasRoomForInvite(integer(counted, "unspent"), integer(counted, "count"))
    )
      return "full";
  }
  rows.run(
    `INSERT INTO invites (code_hash, space, expires_ms, uses, preview, keys)
     VALUES (?, ?, ?, ?, ?, ?)
     ON CONFLICT (code_hash) DO UPDATE SET expires_ms = excluded.expires_ms,
       uses = excluded.uses, preview = excluded.preview, keys = excluded.keys`,
    codeHash,
    id,
    expiresMs,
    uses,
    preview,
    keys,
  );
  return "kept";
}

export function revokeInvite(rows: Rows, space: Uint8Array, codeHash: Uint8Array): boolean {
  const nothing = new Uint8Array();
  const changes = rows.run(
    `UPDATE invites SET revoked = 1, preview = ?, keys = ?
     WHERE code_hash = ? AND space = (SELECT id FROM spaces WHERE tag = ?)`,
    nothing,
    nothing,
    codeHash,
    space,
  );
  return changes > 0;
}

export function peekInvite(rows: Rows, codeHash: Uint8Array, nowMs: number): FoundInvite {
  return findInvite(rows, codeHash, nowMs, "preview");
}

export function redeemInvite(rows: Rows, codeHash: Uint8Array, nowMs: number): FoundInvite {
  const found = findInvite(rows, codeHash, nowMs, "keys");
  if (found.kind === "open") {
    rows.run(`UPDATE invites SET used = used + 1 WHERE code_hash = ?`, codeHash);
  }
  return found;
}

function findInvite(
  rows: Rows,
  codeHash: Uint8Array,
  nowMs: number,
  part: "preview" | "keys",
): FoundInvite {
  const row = rows.get(`SELECT * FROM invites WHERE code_hash = ?`, codeHash);
  if (row === undefined || integer(row, "revoked") === 1) return { kind: "unknown" };
  const uses = integer(row, "uses");
  const usedUp = uses > 0 && integer(row, "used") >= uses;
  if (integer(row, "expires_ms") <= nowMs || usedUp) return { kind: "spent" };
  return { kind: "open", encrypted: blob(row, part) };
}
