/**
 * The keys of a space as this device keeps them (space-records.ts), and how they change. Content keys count
 * from when somebody has them; which access keys open the space at a relay is for the relay to say. So those
 * that have come since are shown there only when it asks for newer ones.
 */
import { equalBytes, toHex } from "@skein/shared/bytes/bytes.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import type { AccessSeeds } from "@skein/shared/crypto/access-keys.ts";
import type { VerifyingSuite } from "@skein/shared/log/suite.ts";
import {
  certificateHash,
  type KnownCertificate,
  parseAccessCertificate,
} from "@skein/shared/protocol/access.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import { addressBytesMax, addressesMax } from "@skein/shared/space/invite-bundle.ts";
import type { RelayOrigin } from "../../transport/address.ts";
import type { SpaceRecord } from "./space-records.ts";

/** @public */
export { foundingOf } from "./founding.ts";

export interface AccessKeys {
  /** Oldest first. */
  readonly certificates: readonly Uint8Array[];
  /** Of the last one. */
  readonly seeds: AccessSeeds;
}

/** What a relay is shown. */
export const shownKeys = ({ certificates, seeds, ahead }: SpaceRecord): AccessKeys =>
  ahead === undefined
    ? { certificates, seeds }
    : { certificates: certificates.slice(0, -ahead.certificates), seeds: ahead.seeds };

/** The newest of them, as `protocol/access.ts` wants to know it. */
export function knownCertificate(
  suite: VerifyingSuite,
  bytes: Uint8Array | undefined,
): KnownCertificate {
  const parsed = bytes && parseAccessCertificate(bytes);
  if (bytes === undefined || parsed === undefined || isMalformed(parsed)) {
    throw new Error("a space without a certificate");
  }
  return { n: parsed.n, bytes, hash: certificateHash(suite, parsed) };
}

export const hashOf = (suite: VerifyingSuite, bytes: Uint8Array | undefined): string =>
  toHex(knownCertificate(suite, bytes).hash);

/**
 * What somebody who comes in is given. Of a space whose keys have changed very often it is the first of them
 * and the newest.
 */
export const keysToHand = ({
  certificates,
  contentKeys,
}: Pick<SpaceRecord, "certificates" | "contentKeys">) => ({
  certificates: firstAndNewest(certificates, limits.certificatesMax),
  contentKeys: firstAndNewest(contentKeys, contentKeysMax),
});

/** Best first. Whoever has invited this device may have named more, or longer ones, than can be told on. */
export const addressesToHand = (relays: readonly RelayOrigin[]): readonly RelayOrigin[] =>
  relays.filter(({ length }) => length <= addressBytesMax).slice(0, addressesMax);

/** Whether this device came in after so many changes that it was given only some of the content keys. */
export const lacksOldKeys = (suite: VerifyingSuite, { certificates }: SpaceRecord): boolean =>
  certificates.length > 1 && knownCertificate(suite, certificates[1]).n > 1;

/** With the certificates and the longest addresses so many fit into an invite. */
const contentKeysMax = 90;

export const firstAndNewest = <T>(all: readonly T[], countMax: number): readonly T[] =>
  all.length <= countMax ? all : [...all.slice(0, 1), ...all.slice(1 - countMax)];

export interface ComingKeys extends AccessKeys {
  readonly contentKeys: readonly Uint8Array[];
}

/** @param isOurs relays have to hear of them from this device. */
export const withKeysAhead = (
  record: SpaceRecord,
  coming: ComingKeys,
  isOurs: boolean,
): SpaceRecord => ({
  ...withContentKeys(record, coming.contentKeys),
  certificates: [...record.certificates, ...coming.certificates],
  seeds: coming.seeds,
  // Of several changes it is the keys before the first that open the space there.
  ahead: {
    certificates: (record.ahead?.certificates ?? 0) + coming.certificates.length,
    seeds: record.ahead?.seeds ?? record.seeds,
  },
  undelivered: isOurs ? (record.undelivered ?? 0) + coming.certificates.length : undefined,
});

/** A relay has been told of the first `count` certificates, the last of which these seeds belong to. */
export function withDelivered(record: SpaceRecord, count: number, seeds: AccessSeeds): SpaceRecord {
  const later = record.certificates.length - count;
  // Something else has taken their place meanwhile.
  if (record.undelivered === undefined || later < 0) return record;
  return later === 0
    ? { ...record, ahead: undefined, undelivered: undefined }
    : { ...record, ahead: { certificates: later, seeds }, undelivered: later };
}

/** What a relay has instead of all that followed the certificate at `at`. */
export const withKeysOfRelay = (
  record: SpaceRecord,
  at: number,
  coming: ComingKeys,
): SpaceRecord => ({
  ...withContentKeys(record, coming.contentKeys),
  certificates: [...record.certificates.slice(0, at + 1), ...coming.certificates],
  seeds: coming.seeds,
  ...{ ahead: undefined, undelivered: undefined, removed: undefined },
});

/**
 * The last of these is written under. `K_0` names registers and stays in front, so where it is written under and there
 * are others it stands twice: whoever is handed the list knows by it what to write under. All others stand once.
 */
export function withContentKeys(record: SpaceRecord, coming: readonly Uint8Array[]): SpaceRecord {
  const all = [...record.contentKeys, ...coming];
  const [first, last] = [all[0], all.at(-1)];
  if (first === undefined || last === undefined) return record;
  const latest = new Map(all.map((key, at) => [toHex(key), at]));
  const others = all.filter((key, at) => !equalBytes(key, first) && latest.get(toHex(key)) === at);
  const again = others.length > 0 && equalBytes(last, first) ? [first] : [];
  return { ...record, contentKeys: [first, ...others, ...again] };
}

/** They open what others have written, and may be anybody's: nothing is written under them for it. */
export const withKeysToRead = (record: SpaceRecord, keys: readonly Uint8Array[]): SpaceRecord =>
  withContentKeys(record, [...keys, ...record.contentKeys.slice(-1)]);
