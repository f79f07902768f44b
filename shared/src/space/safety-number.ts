/**
 * Computes safety numbers, which users compare or scan to rule out a man in the middle. They are
 * Signal's numeric fingerprints (libsignal, `fingerprint.rs`) with our hash function. A pair of
 * members has 60 digits, and a space's member list has 30. See docs/protocol.md section 9.1.
 */
import { Writer } from "../bytes/writer.ts";
import { numberOfRole, type Role } from "../crypto/access-keys.ts";
import type { IdentityKeys } from "../crypto/identity.ts";
import { bytesOfId, type MemberId, type SpaceTag } from "../id/id.ts";
import type { VerifyingSuite } from "../log/suite.ts";

/** The number of hash iterations, which makes a search for keys with the same digits expensive. */
const rounds = 5_200;
const groups = 6;

/** The result does not depend on the order of `a` and `b`. */
export const safetyNumber = (suite: VerifyingSuite, a: IdentityKeys, b: IdentityKeys): string =>
  [a, b]
    .map(({ signing, agreement }) => digitsOf(suite, signing, agreement))
    .sort()
    .join("");

/** The result is equal on devices that know the same members, keys and roles. */
export function memberListNumber(
  suite: VerifyingSuite,
  space: SpaceTag,
  members: readonly { readonly id: MemberId; readonly role: Role }[],
): string {
  const writer = new Writer().raw(bytesOfId(space));
  for (const { id, role } of members.toSorted((a, b) => (a.id < b.id ? -1 : 1))) {
    writer.raw(bytesOfId(id)).u8(numberOfRole[role]);
  }
  return digitsOf(suite, suite.hash("skein/member-list/1", writer.finish()));
}

function digitsOf(suite: VerifyingSuite, ...what: readonly Uint8Array[]): string {
  let hash = new Uint8Array(0);
  for (let round = 0; round < rounds; round++) {
    hash = suite.hash("skein/safety-number/1", hash, ...what);
  }
  let digits = "";
  for (let group = 0; group < groups; group++) {
    const bytes = hash.subarray(5 * group, 5 * group + 5);
    const number = bytes.reduce((sum, byte) => sum * 256 + byte, 0);
    digits += String(number % 100_000).padStart(5, "0");
  }
  return digits;
}
