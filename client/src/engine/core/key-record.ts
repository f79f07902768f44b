/**
 * Pure functions over the keys in a space's stored record. Content keys encrypt entries, and are
 * usable at once. Access keys authenticate to a relay (the sync server): each rotation makes new
 * secret seeds and a certificate for them. The relay decides which are current, so newer ones
 * (`ahead`) are presented only when it asks for them.
 */
import { equalBytes, toHex } from "@skein/shared/bytes/bytes.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import type { AccessSeeds } from "@skein/shared/crypto/access-keys.ts";
import type { VerifyingSuite } from "@skein/shared/log/suite.ts";
import { parseAccessCertificate } from "@skein/shared/protocol/access-certificate.ts";
import { certificateHash, type KnownCertificate } from "@skein/shared/protocol/access.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import { addressesMax } from "@skein/shared/space/invite-bundle.ts";
import { addressBytesMax } from "@skein/shared/space/invite-sizes.ts";
import type { RelayOrigin } from "../../transport/address.ts";
import type { SpaceRecord } from "./space-records.ts";

export interface AccessKeys {
  /** Oldest first. */
  readonly certificates: readonly Uint8Array[];
  /** The seeds of the last certificate. */
  readonly seeds: AccessSeeds;
}

/** The access keys to present to a relay: all but those that are `ahead` of it. */
export const shownKeys = ({ certificates, seeds, ahead }: SpaceRecord): AccessKeys =>
  ahead === undefined
    ? { certificates, seeds }
    : { certificates: certificates.slice(0, -ahead.certificates), seeds: ahead.seeds };

/** Parses an access certificate and hashes it. Throws if it is missing or malformed. */
export function knownCertificate(
  suite: VerifyingSuite,
  bytes: Uint8Array | undefined,
): KnownCertificate {
  const parsed = bytes && parseAccessCertificate(bytes);
  if (bytes === undefined || parsed === undefined || isMalformed(parsed)) {
    throw new Error("the space's access certificate is missing or malformed");
  }
  return { n: parsed.n, bytes, hash: certificateHash(suite, parsed) };
}

export const hashOf = (suite: VerifyingSuite, bytes: Uint8Array | undefined): string =>
  toHex(knownCertificate(suite, bytes).hash);

/** The keys for a new member: after very many rotations, only the first and the newest. */
export const keysToHand = ({
  certificates,
  contentKeys,
}: Pick<SpaceRecord, "certificates" | "contentKeys">) => ({
  certificates: firstAndNewest(certificates, limits.certificatesMax),
  contentKeys: firstAndNewest(contentKeys, contentKeysMax),
});

/** The relay addresses that fit into an invite, best first. The stored list may not fit. */
export const addressesToHand = (relays: readonly RelayOrigin[]): readonly RelayOrigin[] =>
  relays.filter(({ length }) => length <= addressBytesMax).slice(0, addressesMax);

/** Whether this device joined after so many rotations that it got only some content keys. */
export const lacksOldKeys = (suite: VerifyingSuite, { certificates }: SpaceRecord): boolean =>
  certificates.length > 1 && knownCertificate(suite, certificates[1]).n > 1;

/** Whether the chain up to the presented certificate is too long for a hello. */
export const exceedsHello = (suite: VerifyingSuite, record: SpaceRecord): boolean =>
  record.certificates.length > 1 &&
  knownCertificate(suite, shownKeys(record).certificates.at(-1)).n >= limits.certificatesMax;

/** This many keys fit into an invite beside the certificates and the longest addresses. */
const contentKeysMax = 90;

/** A key bundle takes this selection of the content keys, and as many certificates as a hello. */
export const firstAndNewest = <T>(all: readonly T[], countMax: number): readonly T[] =>
  all.length <= countMax ? all : [...all.slice(0, 1), ...all.slice(1 - countMax)];

export interface IncomingKeys extends AccessKeys {
  readonly contentKeys: readonly Uint8Array[];
}

/** Adds keys that the relay does not have yet. If `isOurs`, this device must deliver them. */
export const withKeysAhead = (
  record: SpaceRecord,
  incoming: IncomingKeys,
  isOurs: boolean,
): SpaceRecord => ({
  ...withContentKeys(record, incoming.contentKeys),
  certificates: [...record.certificates, ...incoming.certificates],
  seeds: incoming.seeds,
  // After several undelivered rotations, the relay still accepts the keys from before the first.
  ahead: {
    certificates: (record.ahead?.certificates ?? 0) + incoming.certificates.length,
    seeds: record.ahead?.seeds ?? record.seeds,
  },
  undelivered: isOurs ? (record.undelivered ?? 0) + incoming.certificates.length : undefined,
});

/** Records that a relay has the first `count` certificates. `seeds` belong to the last one. */
export function withDelivered(record: SpaceRecord, count: number, seeds: AccessSeeds): SpaceRecord {
  const later = record.certificates.length - count;
  // Other keys have replaced them in the meantime.
  if (record.undelivered === undefined || later < 0) return record;
  return later === 0
    ? { ...record, ahead: undefined, undelivered: undefined }
    : { ...record, ahead: { certificates: later, seeds }, undelivered: later };
}

/**
 * Whether so many certificates were added since the relay last accepted this device (`entered`) that
 * it might recognize none in a hello with the keys that are `ahead`.
 */
export const isTooFarAhead = ({ ahead, certificates, entered = 1 }: SpaceRecord): boolean =>
  ahead !== undefined && certificates.length - entered >= limits.certificatesMax;

/** Presents the first `count` certificates from now on. `seeds` belong to the last one. */
export function withShown(record: SpaceRecord, count: number, seeds: AccessSeeds): SpaceRecord {
  const later = record.certificates.length - count;
  if (later < 0 || later >= (record.ahead?.certificates ?? 0)) return record;
  const undelivered = Math.min(later, record.undelivered ?? 0) || undefined;
  return {
    ...record,
    ahead: later === 0 ? undefined : { certificates: later, seeds },
    undelivered,
  };
}

/** A relay that lost its data accepts old keys, and would get back what was erased after a removal. */
export const roleAtRelay = (record: SpaceRecord): SpaceRecord["seeds"]["role"] =>
  record.removed === undefined ? shownKeys(record).seeds.role : "reader";

/** Replaces all certificates after index `at` with the relay's. */
export const withKeysOfRelay = (
  record: SpaceRecord,
  at: number,
  incoming: IncomingKeys,
): SpaceRecord => ({
  ...withContentKeys(record, incoming.contentKeys),
  certificates: [...record.certificates.slice(0, at + 1), ...incoming.certificates],
  seeds: incoming.seeds,
  ahead: undefined,
  undelivered: undefined,
  removed: undefined,
});

/**
 * Appends content keys without duplicates. The last is the one to encrypt with. The space's
 * original key stays first, because the names of registers (devices' published values) derive from
 * it. If it is also the key to encrypt with, it is repeated at the end of a longer list.
 */
export function withContentKeys(record: SpaceRecord, incoming: readonly Uint8Array[]): SpaceRecord {
  const all = [...record.contentKeys, ...incoming];
  const [first, last] = [all[0], all.at(-1)];
  if (first === undefined || last === undefined) return record;
  const latest = new Map(all.map((key, at) => [toHex(key), at]));
  const others = all.filter((key, at) => !equalBytes(key, first) && latest.get(toHex(key)) === at);
  const again = others.length > 0 && equalBytes(last, first) ? [first] : [];
  return { ...record, contentKeys: [first, ...others, ...again] };
}

/** Adds keys for decryption only. They may come from anyone, so the last key stays last. */
export const withKeysToRead = (record: SpaceRecord, keys: readonly Uint8Array[]): SpaceRecord =>
  withContentKeys(record, [...keys, ...record.contentKeys.slice(-1)]);
