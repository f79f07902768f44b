/**
 * Binds a space to its founder. Every early owner gets the space's first admin key, which signs its
 * founding operation. With it they could found the space again as a new, most senior member, even
 * after their removal. To prevent that, the salt of the first access certificate (number 0), and so
 * the space's address, commits to the founder (docs/protocol.md section 3).
 */
import { concatBytes, equalBytes } from "../bytes/bytes.ts";
import { bytesOfId, type MemberId } from "../id/id.ts";
import type { VerifyingSuite } from "../log/suite.ts";
import { accessSaltBytes, type AccessStatement } from "../protocol/access-certificate.ts";

const label = "skein/founder/1";
/** The prefix that marks such a salt. A random salt matches once in four billion times. */
const markBytes = 4;

/** The fields of certificate 0 that identify the founder. */
export type Founding = Pick<AccessStatement, "adminKey" | "salt">;

export const saltOfFounder = (
  suite: VerifyingSuite,
  adminKey: Uint8Array,
  founder: MemberId,
): Uint8Array =>
  concatBytes(
    markOf(suite, adminKey),
    suite.hash(label, adminKey, bytesOfId(founder)).subarray(0, accessSaltBytes - markBytes),
  );

/** Whether the salt names a founder. Not so in older spaces, or those derived from a secret. */
export const namesFounder = (suite: VerifyingSuite, { adminKey, salt }: Founding): boolean =>
  equalBytes(salt.subarray(0, markBytes), markOf(suite, adminKey));

export const mayFound = (suite: VerifyingSuite, founding: Founding, member: MemberId): boolean =>
  !namesFounder(suite, founding) ||
  equalBytes(founding.salt, saltOfFounder(suite, founding.adminKey, member));

const markOf = (suite: VerifyingSuite, adminKey: Uint8Array): Uint8Array =>
  suite.hash(label, adminKey).subarray(0, markBytes);
