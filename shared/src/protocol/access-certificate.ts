/**
 * The format of access certificates, which list a space's public keys for a relay. Verification is
 * in access.ts, which the app's first load does not need.
 */
import { Malformed } from "../bytes/malformed.ts";
import { decode } from "../bytes/reader.ts";
import { hashBytes, signatureBytes } from "../log/entry.ts";
import { publicKeyBytes } from "../log/replica-key.ts";
import { readSuiteId, type SuiteId } from "../log/suite.ts";

export const accessCertificateVersion = 1;

export const accessCertificateBytes = 214;

export const accessSaltBytes = 16;

/** The signed fields of a certificate. */
export interface AccessStatement {
  readonly suite: SuiteId;
  /** 0, 1, 2, …; below 2^32. */
  readonly n: number;
  /** Hash of certificate n − 1, zeros for n = 0. */
  readonly previous: Uint8Array;
  /** 16 random bytes: two spaces with the same keys would still differ. */
  readonly salt: Uint8Array;
  readonly readKey: Uint8Array;
  readonly writeKey: Uint8Array;
  readonly adminKey: Uint8Array;
}

export interface AccessCertificate extends AccessStatement {
  readonly signature: Uint8Array;
}

/** Checks only the format. The returned arrays are views of `bytes`. */
export function parseAccessCertificate(bytes: Uint8Array): AccessCertificate | Malformed {
  return decode(bytes, (reader) => {
    const version = reader.u8();
    if (version !== accessCertificateVersion) {
      throw new Malformed(`access certificate version ${version}`, "version");
    }
    return {
      suite: readSuiteId(reader),
      n: reader.u32(),
      previous: reader.raw(hashBytes),
      salt: reader.raw(accessSaltBytes),
      readKey: reader.raw(publicKeyBytes),
      writeKey: reader.raw(publicKeyBytes),
      adminKey: reader.raw(publicKeyBytes),
      signature: reader.raw(signatureBytes),
    };
  });
}
