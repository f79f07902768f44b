/**
 * Reads a space's founding admin key and salt. It is separate from key-record.ts, which the first
 * page load does not need.
 */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { parseAccessCertificate } from "@skein/shared/protocol/access-certificate.ts";
import type { Founding } from "@skein/shared/space/founder.ts";
import type { SpaceRecord } from "./space-records.ts";

export function foundingOf({ certificates: [first] }: SpaceRecord): Founding {
  const certificate = first && parseAccessCertificate(first);
  if (certificate === undefined || isMalformed(certificate)) {
    // Untranslated: an error for developers.
    throw new Error("The space's first access certificate is missing or malformed.");
  }
  return { adminKey: certificate.adminKey, salt: certificate.salt };
}
