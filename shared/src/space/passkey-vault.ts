/**
 * A passkey's *vault*: a space derived from the passkey's secret, with the member seed in one
 * register (docs/protocol/devices.md). A member's devices can upload that register again, but only
 * the passkey decrypts it, and only the seed signs a newer version.
 */
import { isMalformed } from "../bytes/malformed.ts";
import { decode } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import { seedBytes } from "../crypto/access-keys.ts";
import { contentKeyBytes, Keyring } from "../crypto/keyring.ts";
import { memberSeedBytes } from "../crypto/member-seed.ts";
import { encryptRegister } from "../crypto/encrypt-register.ts";
import { decryptRegister } from "../crypto/encrypted-register.ts";
import type { Suite } from "../crypto/suite.ts";
import type { Random } from "../env.ts";
import { bytesOfId, type RegisterName, type SpaceTag } from "../id/id.ts";
import { parseRegister } from "../log/register.ts";
import { replicaIdOf } from "../log/replica-key.ts";
import type { StoredRegister } from "../log/store.ts";
import { accessCertificateBytes } from "../protocol/access-certificate.ts";
import { type NewSpace, spaceOfSecret } from "./new-space.ts";

const labels = { space: "skein/passkey-space/1", replica: "skein/passkey-replica/1" } as const;
const format = 1;
const numbers = { live: 1, ended: 2 } as const;
const publicKeyBytes = 32;
const nonceBytes = 12;
const fieldBytesMax = 1_024;

/** What a member's devices know of a passkey. It does not reveal the seed. */
export interface PasskeyRecord {
  readonly credential: Uint8Array;
  /** The host name at which the passkey works. */
  readonly host: string;
  readonly createdAtMs: number;
  /** Its provider had copied it off the device when it was created. */
  readonly isSynced: boolean;
  readonly certificate: Uint8Array;
  readonly writeSeed: Uint8Array;
  readonly publicKey: Uint8Array;
  /** The register with the encrypted seed. */
  readonly register: Uint8Array;
}

export const vaultOf = (suite: Suite, secret: Uint8Array): Promise<NewSpace> =>
  spaceOfSecret(suite, secret, labels.space);

export async function encryptSeed(
  suite: Suite,
  random: Random,
  { tag, contentKey }: NewSpace,
  seed: Uint8Array,
): Promise<StoredRegister> {
  const keyring = new Keyring(suite, tag, contentKey);
  const name = await keyring.registerName("seed");
  const plain = new Writer().u8(format).fixed(seed, memberSeedBytes).finish();
  return signVersion(keyring, random, seed, { name, number: numbers.live, plain });
}

/** The version that replaces the seed. Its key is random, so that it needs no passkey. */
export function encryptEnding(
  suite: Suite,
  random: Random,
  tag: SpaceTag,
  name: RegisterName,
  seed: Uint8Array,
): Promise<StoredRegister> {
  const keyring = new Keyring(suite, tag, random.bytes(contentKeyBytes));
  return signVersion(keyring, random, seed, {
    name,
    number: numbers.ended,
    plain: Uint8Array.of(0),
  });
}

async function signVersion(
  keyring: Keyring,
  random: Random,
  seed: Uint8Array,
  version: { readonly name: RegisterName; readonly number: number; readonly plain: Uint8Array },
): Promise<StoredRegister> {
  const { suite, space } = keyring;
  const pair = await suite.signingPairFromSeed(
    await suite.deriveBytes(seed, labels.replica, bytesOfId(space)),
  );
  const encryptor = { keyring, space, replica: replicaIdOf(suite, pair.publicKey), ...pair };
  return encryptRegister(encryptor, { ...version, nonce: random.bytes(nonceBytes) });
}

/** Undefined unless the register holds a seed under this vault's key. */
export async function decryptSeed(
  suite: Suite,
  { tag, contentKey }: NewSpace,
  register: Uint8Array,
): Promise<Uint8Array<ArrayBuffer> | undefined> {
  const plain = await decryptRegister(new Keyring(suite, tag, contentKey), register);
  if (typeof plain === "string" || plain[0] !== format) return undefined;
  return plain.length > memberSeedBytes ? plain.slice(1, 1 + memberSeedBytes) : undefined;
}

export function isEnding(register: Uint8Array): boolean {
  const parts = parseRegister(register);
  return !isMalformed(parts) && parts.number === numbers.ended;
}

export const encodePasskeyRecord = (record: PasskeyRecord): Uint8Array =>
  new Writer()
    .u8(format)
    .bytes(record.credential)
    .text(record.host)
    .varint(record.createdAtMs)
    .u8(Number(record.isSynced))
    .fixed(record.certificate, accessCertificateBytes)
    .fixed(record.writeSeed, seedBytes)
    .fixed(record.publicKey, publicKeyBytes)
    .bytes(record.register)
    .finish();

/** Undefined if the record is malformed, or has a newer format. */
export function decodePasskeyRecord(bytes: Uint8Array): PasskeyRecord | undefined {
  if (bytes[0] !== format) return undefined;
  const record = decode(bytes.subarray(1), (reader) => ({
    credential: reader.bytes(fieldBytesMax),
    host: reader.text(fieldBytesMax),
    createdAtMs: reader.varint(),
    isSynced: reader.flag(),
    certificate: reader.raw(accessCertificateBytes),
    writeSeed: reader.raw(seedBytes),
    publicKey: reader.raw(publicKeyBytes),
    register: reader.bytes(fieldBytesMax),
  }));
  return isMalformed(record) ? undefined : record;
}
