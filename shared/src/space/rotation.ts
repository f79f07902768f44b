/**
 * Rotates a space's keys (docs/protocol.md section 9). An owner generates new keys and encrypts
 * them for each remaining device. Recipients check them against the access certificate, which names
 * the access keys and whose salt is a hash of the content key. So no member can be given different
 * keys from the others.
 */
import { concatBytes, equalBytes, toHex } from "../bytes/bytes.ts";
import { isMalformed, Malformed } from "../bytes/malformed.ts";
import { decode } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import {
  type AccessSeeds,
  numberOfRole,
  type OwnerSeeds,
  type Role,
  seedBytes,
  seedsForRole,
} from "../crypto/access-keys.ts";
import { type EpochGrant, decryptGrant, encryptGrant } from "../crypto/epoch-grant.ts";
import { contentKeyBytes } from "../crypto/keyring.ts";
import { decryptWithKey, encryptToKey } from "../crypto/encrypt-to-key.ts";
import type { AgreementPair, Suite } from "../crypto/suite.ts";
import type { Random } from "../env.ts";
import {
  bytesOfId,
  type DeviceId,
  idBytes,
  memberId,
  type MemberId,
  type SpaceTag,
} from "../id/id.ts";
import type { VerifyingSuite } from "../log/suite.ts";
import {
  accessSaltBytes,
  type AccessStatement,
  parseAccessCertificate,
} from "../protocol/access-certificate.ts";
import {
  accessLabels,
  accessStatement,
  certificateHash,
  encodeAccessCertificate,
} from "../protocol/access.ts";
import { limits } from "../protocol/limits.ts";
import {
  encodeRotation,
  type Rotation,
  rotationLabel,
  rotationStatement,
} from "../protocol/rotation.ts";
import { type Grant, readGrant, roleOfGrant, writeGrant } from "./epoch-operation.ts";

const contentKeyLabel = "skein/content-key";
const boxLabel = "skein/rotation-box/1";
const format = 1;
const nonceBytes = 12;
/** A grant is the keys encrypted for one device. A relay accepts this many, whatever the roles. */
const grantsPerRecordMax = 1_000;

export interface NewKeys {
  /** One or two certificates. The last one names the keys. */
  readonly certificates: readonly Uint8Array[];
  readonly seeds: OwnerSeeds;
  readonly contentKey: Uint8Array;
}

/** Derives a certificate's salt from its content key. Certificate 0 has a random salt instead. */
export const saltOf = (suite: VerifyingSuite, contentKey: Uint8Array): Uint8Array =>
  suite.hash(contentKeyLabel, contentKey).slice(0, accessSaltBytes);

/**
 * @param twice set when a departing member has the admin key. They could sign a rival to the first
 * new certificate, but not to the second.
 */
export async function newKeys(
  suite: Suite,
  random: Random,
  before: { readonly certificate: Uint8Array; readonly admin: Uint8Array },
  twice: boolean,
): Promise<NewKeys> {
  const contentKey = random.bytes(contentKeyBytes);
  const certificates: Uint8Array[] = [];
  let [previous, admin] = [readCertificate(before.certificate), before.admin];
  let seeds: OwnerSeeds;
  do {
    seeds = {
      role: "owner",
      read: random.bytes(seedBytes),
      write: random.bytes(seedBytes),
      admin: random.bytes(seedBytes),
    };
    const [signer, read, write, next] = await Promise.all(
      [admin, seeds.read, seeds.write, seeds.admin].map((seed) => suite.signingPairFromSeed(seed)),
    );
    if (!signer || !read || !write || !next) throw new Error("A seed produced no key pair.");
    const statement: AccessStatement = {
      suite: suite.id,
      n: previous.n + 1,
      previous: certificateHash(suite, previous),
      salt: saltOf(suite, contentKey),
      readKey: read.publicKey,
      writeKey: write.publicKey,
      adminKey: next.publicKey,
    };
    const message = accessStatement(statement);
    const signature = await suite.sign(signer.secret, accessLabels.certificate, message);
    certificates.push(encodeAccessCertificate({ ...statement, signature }));
    [previous, admin] = [statement, seeds.admin];
  } while (twice && certificates.length < 2);
  return { certificates, seeds, contentKey };
}

export interface Recipient {
  readonly device: DeviceId;
  /** The X25519 public key. */
  readonly agreement: Uint8Array;
  readonly role: Role;
}

/** Encrypts the keys for each recipient. An invalid key, its owner's own fault, is skipped. */
export async function encryptGrants(
  suite: Suite,
  space: SpaceTag,
  { seeds, contentKey }: Pick<NewKeys, "contentKey"> & { readonly seeds: AccessSeeds },
  recipients: readonly Recipient[],
): Promise<readonly Grant[]> {
  const grants: Grant[] = [];
  for (const { device, agreement, role } of recipients) {
    const grant = { contentKey, seeds: seedsForRole(seeds, role) };
    const encrypted = await encryptGrant(suite, space, agreement, grant);
    if (encrypted !== undefined) grants.push({ recipient: device, ...encrypted });
  }
  return grants;
}

/** The keys with which this device decrypts its grants. */
export interface OwnKeys {
  readonly device: DeviceId;
  readonly agreement: AgreementPair;
  /** The first content key, `K_0`. Certificate 0 does not commit to it. */
  readonly firstKey: Uint8Array;
}

/**
 * Returns a copy of the most privileged valid grant for this device. Returns "none" if it can
 * decrypt no grant, and "wrong" if the keys do not match the certificate.
 */
export async function decryptGrants(
  suite: Suite,
  space: SpaceTag,
  own: OwnKeys,
  certificate: Uint8Array,
  grants: readonly Grant[],
): Promise<EpochGrant | "none" | "wrong"> {
  const named = readCertificate(certificate);
  let outcome: EpochGrant | "none" | "wrong" = "none";
  for (const grant of grants) {
    const role = roleOfGrant(grant);
    const best = typeof outcome === "string" ? 0 : numberOfRole[outcome.seeds.role];
    if (grant.recipient !== own.device || role === undefined || numberOfRole[role] <= best)
      continue;
    const opened = await decryptGrant(suite, space, own.agreement, grant);
    if (opened === undefined) continue;
    const isTheirs =
      named.n === 0
        ? equalBytes(opened.contentKey, own.firstKey)
        : equalBytes(saltOf(suite, opened.contentKey), named.salt);
    if (isTheirs && (await seedsFit(suite, opened.seeds, named))) outcome = opened;
    else if (outcome === "none") outcome = "wrong";
  }
  return outcome;
}

/** Whether the seeds produce the keys in the certificate. */
export async function seedsFit(
  suite: Suite,
  seeds: AccessSeeds,
  { readKey, writeKey, adminKey }: AccessStatement,
): Promise<boolean> {
  const opens = async (seed: Uint8Array, key: Uint8Array) =>
    equalBytes((await suite.signingPairFromSeed(seed)).publicKey, key);
  if (!(await opens(seeds.read, readKey))) return false;
  if (seeds.role === "reader") return true;
  if (!(await opens(seeds.write, writeKey))) return false;
  return seeds.role === "editor" || opens(seeds.admin, adminKey);
}

/** Encrypts earlier content keys for a device that joined later or was left out. */
export async function encryptOlder(
  suite: Suite,
  space: SpaceTag,
  { device, agreement }: Pick<Recipient, "device" | "agreement">,
  contentKeys: readonly Uint8Array[],
): Promise<readonly Grant[]> {
  if (contentKeys.length === 0) return [];
  const encrypted = await encryptToKey(
    suite,
    agreement,
    concatBytes(...contentKeys),
    bytesOfId(space),
  );
  return encrypted === undefined ? [] : [{ recipient: device, ...encrypted }];
}

export async function decryptOlder(
  suite: Suite,
  space: SpaceTag,
  { device, agreement }: Pick<OwnKeys, "device" | "agreement">,
  older: readonly Grant[],
): Promise<readonly Uint8Array[]> {
  const contentKeys: Uint8Array[] = [];
  for (const { recipient, ephemeral, encrypted } of older) {
    if (recipient !== device) continue;
    const plain = await decryptWithKey(suite, agreement, ephemeral, encrypted, bytesOfId(space));
    if (plain === undefined || plain.length % contentKeyBytes !== 0) continue;
    for (let at = 0; at < plain.length; at += contentKeyBytes) {
      contentKeys.push(plain.slice(at, at + contentKeyBytes));
    }
  }
  return contentKeys;
}

// Records for relays

/** The decrypted content of a rotation record. */
export interface Handed {
  readonly grants: readonly Grant[];
  /** The removed members, listed so that they learn of their removal. */
  readonly gone: readonly MemberId[];
  /** Intermediate content keys, encrypted for devices that did not receive them at the time. */
  readonly older: readonly Grant[];
}

/** Builds as many records as the grants need. @param before the previous content key. */
export async function encryptRotation(
  suite: Suite,
  random: Random,
  space: SpaceTag,
  before: Uint8Array,
  { certificates, admin }: Pick<NewKeys, "certificates"> & { readonly admin: Uint8Array },
  { grants, gone, older }: Handed,
): Promise<readonly Uint8Array[]> {
  const { secret } = await suite.signingPairFromSeed(admin);
  const records: Uint8Array[] = [];
  for (let at = 0; at === 0 || at < grants.length; at += grantsPerRecordMax) {
    const plain = new Writer()
      .u8(format)
      .list(grants.slice(at, at + grantsPerRecordMax), writeGrant)
      .list(gone, (to, member) => to.raw(bytesOfId(member)))
      .list(older, writeGrant)
      .finish();
    const nonce = random.bytes(nonceBytes);
    const key = await suite.deriveKey(before, boxLabel, boxContext(suite, certificates));
    const box = await suite.encrypt(key, nonce, plain, bytesOfId(space));
    const statement = { suite: suite.id, space, certificates, encrypted: concatBytes(nonce, box) };
    const signature = await suite.sign(secret, rotationLabel, rotationStatement(statement));
    records.push(encodeRotation({ ...statement, signature }));
  }
  return records;
}

/** Returns undefined if the record is malformed or was encrypted with another key. */
export async function decryptRotation(
  suite: Suite,
  before: Uint8Array,
  { space, certificates, encrypted }: Rotation,
): Promise<Handed | undefined> {
  const key = await suite.deriveKey(before, boxLabel, boxContext(suite, certificates));
  const [nonce, box] = [encrypted.subarray(0, nonceBytes), encrypted.subarray(nonceBytes)];
  if (nonce.length < nonceBytes) return undefined;
  const plain = await suite.decrypt(key, nonce, box, bytesOfId(space));
  const handed = plain && decode(plain, readHanded);
  return isMalformed(handed) ? undefined : handed;
}

/** Finds the content key that belongs to a certificate. For certificate 0 it is `K_0`. */
export function contentKeyOf(
  suite: VerifyingSuite,
  certificate: Uint8Array,
  contentKeys: readonly Uint8Array[],
): Uint8Array | undefined {
  const { n, salt } = readCertificate(certificate);
  return n === 0
    ? contentKeys[0]
    : contentKeys.findLast((key) => equalBytes(saltOf(suite, key), salt));
}

/** Like `contentKeyOf`, for many certificates. It hashes each key once. */
export function contentKeyFinder(
  suite: VerifyingSuite,
  contentKeys: readonly Uint8Array[],
): (certificate: Uint8Array) => Uint8Array | undefined {
  const bySalt = new Map(contentKeys.map((key) => [toHex(saltOf(suite, key)), key]));
  return (certificate) => {
    const { n, salt } = readCertificate(certificate);
    return n === 0 ? contentKeys[0] : bySalt.get(toHex(salt));
  };
}

const boxContext = (suite: VerifyingSuite, certificates: readonly Uint8Array[]): Uint8Array =>
  certificateHash(suite, readCertificate(certificates.at(-1) ?? new Uint8Array()));

const readHanded = (reader: Parameters<typeof readGrant>[0]): Handed => {
  const read = reader.u8();
  if (read !== format)
    throw new Malformed(`Key rotation format ${read} is unsupported.`, "version");
  return {
    grants: reader.list(limits.rowsMax, readGrant),
    gone: reader.list(limits.rowsMax, (from) => memberId(from.raw(idBytes.member))),
    older: reader.list(limits.rowsMax, readGrant),
  };
};

function readCertificate(bytes: Uint8Array): AccessStatement {
  const certificate = parseAccessCertificate(bytes);
  if (isMalformed(certificate))
    throw new Error(`The access certificate is invalid: ${certificate.message}`);
  return certificate;
}
