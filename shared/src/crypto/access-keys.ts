/**
 * The keys that authorize access to a space on a relay (docs/protocol.md sections 3, 9 and 10). A
 * reader holds the read seed, an editor also the write seed, and an owner all three. They are raw
 * seeds instead of key handles, because invites and epoch records pass them on.
 */
import { Malformed } from "../bytes/malformed.ts";
import type { Reader } from "../bytes/reader.ts";

export type Role = "reader" | "editor" | "owner";

export const seedBytes = 32;

/** The byte that encodes each role. A higher role has all permissions of a lower one. */
export const numberOfRole: Readonly<Record<Role, number>> = { reader: 1, editor: 2, owner: 3 };

const roleByNumber = new Map<number, Role>([
  [1, "reader"],
  [2, "editor"],
  [3, "owner"],
]);

/** Throws `Malformed` for a role that this version does not know. */
export function readRole(reader: Reader): Role {
  const number = reader.u8();
  const role = roleByNumber.get(number);
  if (role === undefined) throw new Malformed(`role ${number}`);
  return role;
}

interface Seeds {
  /** Ed25519 seeds of 32 bytes each. */
  readonly read: Uint8Array;
  readonly write: Uint8Array;
  readonly admin: Uint8Array;
}

/** The seeds that a member of each role holds. */
export type AccessSeeds =
  | ({ readonly role: "reader" } & Pick<Seeds, "read">)
  | ({ readonly role: "editor" } & Pick<Seeds, "read" | "write">)
  | ({ readonly role: "owner" } & Seeds);

export type OwnerSeeds = Extract<AccessSeeds, { role: "owner" }>;

/** Narrows `from` to the seeds of `role`. Throws if `role` is higher than that of `from`. */
export function seedsForRole(from: AccessSeeds, role: Role): AccessSeeds {
  const { read } = from;
  if (role === "reader") return { role, read };
  if (from.role !== "reader" && role === "editor") return { role, read, write: from.write };
  if (from.role === "owner") return from;
  throw new Error(`the ${from.role} role does not hold the ${role} keys`);
}
