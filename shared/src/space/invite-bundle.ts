/**
 * Encrypts the two parts of an invite that a relay stores (docs/protocol.md section 10): the
 * preview, shown before joining, and the keys, fetched on joining. Both are encrypted with the
 * link's secret, which the relay never sees. The relay looks them up by the hash of the link's
 * code.
 */
import { concatBytes, toHex } from "../bytes/bytes.ts";
import { isMalformed, Malformed } from "../bytes/malformed.ts";
import { decode, type Reader } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import {
  type AccessSeeds,
  numberOfRole,
  readRole,
  type Role,
  seedBytes,
} from "../crypto/access-keys.ts";
import { contentKeyBytes } from "../crypto/keyring.ts";
import { tagBytes } from "../crypto/entry-cipher.ts";
import type { Suite } from "../crypto/suite.ts";
import type { Random } from "../env.ts";
import { publicKeyBytes } from "../log/replica-key.ts";
import { accessCertificateBytes } from "../protocol/access-certificate.ts";
import { limits } from "../protocol/limits.ts";
import type { InviteToken } from "./invite-link.ts";
import { addressBytesMax } from "./invite-sizes.ts";

export const inviteLabels = {
  preview: "skein/invite-preview/1",
  keys: "skein/invite-keys/1",
} as const;

const format = 1;
/** For links that need approval. */
const askingFormat = 2;
/** For links that bring back a member. */
const returningFormat = 3;
const nonceBytes = 12;
/** The relay's size limit allows for either maximum, but not both at once. */
const certificatesMax = 32;
const contentKeysMax = 128;
export const addressesMax = 8;

export interface InvitePreview {
  readonly spaceName: string;
  readonly inviterName: string;
  readonly role: Role;
  /** Undefined if the invite never expires. */
  readonly expiresMs: number | undefined;
  /** For a link that needs approval, where to send the join request (asking.ts). */
  readonly asking?: AskingAt;
  /** The name of the member whom the link brings back. Such a link needs no approval. */
  readonly returningName?: string | undefined;
}

export interface AskingAt {
  /** The secret of the lobby, the space that holds join requests. */
  readonly secret: Uint8Array;
  /** The X25519 public key for which requests are encrypted. */
  readonly requestKey: Uint8Array;
}

export interface InviteKeys {
  /** The access seeds for the invite's role. */
  readonly seeds: AccessSeeds;
  /** Access certificates, 214 bytes each, from certificate 0 to the newest. */
  readonly certificates: readonly Uint8Array[];
  /** The content keys, with `K_0` first and the current one last, even if that repeats `K_0`. */
  readonly contentKeys: readonly Uint8Array[];
  /** The seed of the invite's key pair, with which a joining member signs. */
  readonly inviteSeed: Uint8Array;
  /** Relay addresses, best first. */
  readonly addresses: readonly string[];
}

/** The number of distinct content keys, which grows with each key that a device receives. */
export const countOfKeys = ({ contentKeys }: Pick<InviteKeys, "contentKeys">): number =>
  new Set(contentKeys.map(toHex)).size;

/** `damaged`: the link's secret is wrong, or the bundle was altered. */
export type BundleRefusal = "damaged" | "newer version";

/** Rejects with `RangeError` if the preview exceeds the relay's limit. */
export async function encryptPreview(
  suite: Suite,
  random: Random,
  token: InviteToken,
  preview: InvitePreview,
): Promise<Uint8Array<ArrayBuffer>> {
  const { asking, returningName } = preview;
  const returning = asking || returningName === undefined ? [] : [returningName];
  const writer = new Writer().u8(
    asking ? askingFormat : returning.length > 0 ? returningFormat : format,
  );
  for (const name of [...returning, preview.spaceName, preview.inviterName]) {
    const bytes = new TextEncoder().encode(name);
    assertCount("bytes of a name", bytes.length, limits.nameBytesMax);
    writer.bytes(bytes);
  }
  writer.u8(numberOfRole[preview.role]).varint(preview.expiresMs ?? 0);
  if (asking !== undefined) {
    writer.fixed(asking.secret, seedBytes).fixed(asking.requestKey, publicKeyBytes);
  }
  return encrypt(suite, random, inviteLabels.preview, token, writer.finish());
}

export const decryptPreview = (
  suite: Suite,
  token: InviteToken,
  encrypted: Uint8Array,
): Promise<InvitePreview | BundleRefusal> =>
  decrypt(suite, inviteLabels.preview, token, encrypted, {
    [format]: readPreview,
    [askingFormat]: (reader) => ({
      ...readPreview(reader),
      asking: { secret: reader.raw(seedBytes), requestKey: reader.raw(publicKeyBytes) },
    }),
    [returningFormat]: (reader) => ({
      returningName: reader.text(limits.nameBytesMax),
      ...readPreview(reader),
    }),
  });

function readPreview(reader: Reader): InvitePreview {
  const spaceName = reader.text(limits.nameBytesMax);
  const inviterName = reader.text(limits.nameBytesMax);
  const role = readRole(reader);
  const expiresMs = reader.varint();
  return { spaceName, inviterName, role, expiresMs: expiresMs === 0 ? undefined : expiresMs };
}

/** Rejects with `RangeError` if the keys exceed the relay's limit. */
export const encryptKeys = async (
  suite: Suite,
  random: Random,
  token: InviteToken,
  keys: InviteKeys,
): Promise<Uint8Array<ArrayBuffer>> =>
  encrypt(suite, random, inviteLabels.keys, token, encodeKeys(keys));

export const decryptKeys = (
  suite: Suite,
  token: InviteToken,
  encrypted: Uint8Array,
): Promise<InviteKeys | BundleRefusal> =>
  decrypt(suite, inviteLabels.keys, token, encrypted, { [format]: readKeys });

/**
 * Encodes all keys of a space as plaintext, which must stay secret. Throws a `RangeError` if they
 * do not fit in an invite.
 */
export function encodeKeys(keys: InviteKeys): Uint8Array<ArrayBuffer> {
  const { seeds, certificates, contentKeys, addresses } = keys;
  assertCount("certificates", certificates.length, certificatesMax);
  assertCount("content keys", contentKeys.length, contentKeysMax);
  assertCount("addresses", addresses.length, addressesMax);
  const none = new Uint8Array(seedBytes);
  return new Writer()
    .u8(format)
    .u8(numberOfRole[seeds.role])
    .list(certificates, (to, bytes) => to.fixed(bytes, accessCertificateBytes))
    .list(contentKeys, (to, key) => to.fixed(key, contentKeyBytes))
    .fixed(seeds.read, seedBytes)
    .fixed(seeds.role === "reader" ? none : seeds.write, seedBytes)
    .fixed(seeds.role === "owner" ? seeds.admin : none, seedBytes)
    .fixed(keys.inviteSeed, seedBytes)
    .list(addresses, (to, address) => to.text(address))
    .finish();
}

/** The returned arrays are views of `plain`. */
export const decodeKeys = (plain: Uint8Array): InviteKeys | BundleRefusal =>
  decodePlain(plain, { [format]: readKeys });

function readKeys(reader: Reader): InviteKeys {
  const role = readRole(reader);
  const certificates = reader.list(certificatesMax, (from) => from.raw(accessCertificateBytes));
  const contentKeys = reader.list(contentKeysMax, (from) => from.raw(contentKeyBytes));
  const seeds = readSeeds(reader, role);
  const inviteSeed = reader.raw(seedBytes);
  const addresses = reader.list(addressesMax, (from) => from.text(addressBytesMax));
  if (certificates.length === 0 || contentKeys.length === 0) {
    throw new Malformed("The invite has no keys.");
  }
  return { seeds, certificates, contentKeys, inviteSeed, addresses };
}

function readSeeds(reader: Reader, role: Role): AccessSeeds {
  const read = reader.raw(seedBytes);
  const write = reader.raw(seedBytes);
  const admin = reader.raw(seedBytes);
  const isNone = (seed: Uint8Array) => seed.every((byte) => byte === 0);
  if (isNone(write) !== (role === "reader") || isNone(admin) !== (role !== "owner")) {
    throw new Malformed("The invite's seeds do not match its role.");
  }
  if (role === "reader") return { role, read };
  return role === "editor" ? { role, read, write } : { role, read, write, admin };
}

async function encrypt(
  suite: Suite,
  random: Random,
  label: string,
  { code, secret }: InviteToken,
  plain: Uint8Array,
): Promise<Uint8Array<ArrayBuffer>> {
  const length = nonceBytes + plain.length + tagBytes;
  if (length > limits.inviteBytesMax)
    throw new RangeError(`An invite of ${length} bytes is too large.`);
  const key = await suite.deriveKey(secret, label, code);
  const nonce = random.bytes(nonceBytes);
  return concatBytes(nonce, await suite.encrypt(key, nonce, plain, new Uint8Array(0)));
}

async function decrypt<T extends object>(
  suite: Suite,
  label: string,
  { code, secret }: InviteToken,
  encrypted: Uint8Array,
  readers: ReadersByFormat<T>,
): Promise<T | BundleRefusal> {
  if (encrypted.length < nonceBytes + tagBytes) return "damaged";
  const key = await suite.deriveKey(secret, label, code);
  const [nonce, body] = [encrypted.subarray(0, nonceBytes), encrypted.subarray(nonceBytes)];
  const plain = await suite.decrypt(key, nonce, body, new Uint8Array(0));
  return plain === undefined ? "damaged" : decodePlain(plain, readers);
}

type ReadersByFormat<T> = Readonly<Record<number, (reader: Reader) => T>>;

function decodePlain<T extends object>(
  plain: Uint8Array,
  readers: ReadersByFormat<T>,
): T | BundleRefusal {
  const [first] = plain;
  if (first === undefined) return "damaged";
  const read = readers[first];
  if (read === undefined) return "newer version";
  const value = decode(plain.subarray(1), read);
  return isMalformed(value) ? "damaged" : value;
}

function assertCount(what: string, count: number, most: number): void {
  if (count > most) throw new RangeError(`The invite has ${count} ${what}, but only ${most} fit.`);
}
