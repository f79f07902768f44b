/**
 * Whose space it is. Every owner of the first days is given the admin key of certificate 0, by which a *genesis* is
 * signed: with it they could found the space once more, as somebody new who is more senior than everybody, also after
 * they were removed. So the salt of that certificate, and with it the space's address, names the founder
 * (docs/protocol.md section 3).
 */
import { concatBytes, equalBytes } from "../bytes/bytes.ts";
import { bytesOfId, type MemberId } from "../id/id.ts";
import type { VerifyingSuite } from "../log/suite.ts";
import { accessSaltBytes, type AccessStatement } from "../protocol/access-certificate.ts";

const label = "skein/founder/1";
/** Tell such a salt from a random one, but for one in four billion. */
const markBytes = 4;

/** Of certificate 0. */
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

/** Spaces of earlier versions do not, nor those that follow from a secret. */
export const namesFounder = (suite: VerifyingSuite, { adminKey, salt }: Founding): boolean =>
  equalBytes(salt.subarray(0, markBytes), markOf(suite, adminKey));

export const mayFound = (suite: VerifyingSuite, founding: Founding, member: MemberId): boolean =>
  !namesFounder(suite, founding) ||
  equalBytes(founding.salt, saltOfFounder(suite, founding.adminKey, member));

const markOf = (suite: VerifyingSuite, adminKey: Uint8Array): Uint8Array =>
  suite.hash(label, adminKey).subarray(0, markBytes);
