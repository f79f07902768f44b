/** A space's access certificates and keys (section 3), and their rotation (section 9). */
import { check, concat, hex, Reader, u8, zeros } from "./bytes.ts";
import {
  decrypt,
  hash,
  hash16,
  kdf,
  publicKey,
  sharedSecret,
  verify,
  VERSION_AND_SUITE,
} from "./crypto.ts";
import type { Identity } from "./identity.ts";

export const Role = { none: 0, reader: 1, editor: 2, owner: 3 };

export class RemovedError extends Error {}

interface Certificate {
  readonly encoded: Buffer;
  readonly hash: Buffer;
  readonly n: number;
  readonly previous: Buffer;
  readonly salt: Buffer;
  /** The read, write and admin keys. */
  readonly accessKeys: readonly [Buffer, Buffer, Buffer];
}

export interface Keys {
  readonly tag: Buffer;
  readonly first: Certificate;
  /** Consecutive certificates, ending with the newest. */
  chain: Certificate[];
  /** The last is the one to write with. */
  contentKeys: Buffer[];
  /** The read seed, then the write and admin seeds if the role has them. */
  seeds: Buffer[];
}

export const epochId = (contentKey: Buffer): Buffer =>
  hash("skein/epoch", contentKey).subarray(0, 8);

export function readCertificate(input: Reader): Certificate {
  const encoded = input.take(214);
  const fields = new Reader(encoded);
  check(fields.take(2).equals(VERSION_AND_SUITE), "Unknown certificate version");
  return {
    encoded,
    hash: hash("skein/access-certificate", encoded.subarray(0, 150)),
    n: fields.take(4).readUInt32BE(),
    previous: fields.take(32),
    salt: fields.take(16),
    accessKeys: [fields.take(32), fields.take(32), fields.take(32)],
  };
}

/** Checks the links of a chain, and that the seeds belong to its last certificate. */
export function verifyChain(chain: Certificate[], seeds: Buffer[]): void {
  const newest = chain.reduce((previous, next) => {
    check(next.n === previous.n + 1 && next.previous.equals(previous.hash), "Broken key chain");
    verify(previous.accessKeys[2], "skein/access-certificate", next.encoded);
    return next;
  });
  for (const [index, seed] of seeds.entries()) {
    check(newest.accessKeys[index]?.equals(publicKey(seed)), "Wrong access key");
  }
}

/** Reads a list of grants and decrypts the one for this device, if any. */
function readOwnGrant(input: Reader, tag: Buffer, identity: Identity): Reader | undefined {
  const grant = input
    .list(() => ({ to: input.take(16), ephemeral: input.take(32), ciphertext: input.bytes() }))
    .find(({ to }) => to.equals(identity.deviceId));
  if (!grant) return undefined;
  const shared = sharedSecret(identity.agreementSecret, grant.ephemeral);
  const ownKey = publicKey(identity.agreementSecret, "agreement");
  const key = kdf(shared, "skein/sealed/1", grant.ephemeral, ownKey);
  return new Reader(decrypt(key, concat(zeros(12), grant.ciphertext), tag));
}

/** Adopts a rotation command's keys if it extends the chain and has a grant for this device. */
export function applyRotation(keys: Keys, identity: Identity, command: Buffer): void {
  const input = new Reader(command);
  check(input.take(18).equals(concat(u8(4, 1), keys.tag)), "Not a rotation of this space");
  const added = input.list(() => readCertificate(input));
  const last = added.at(-1);
  check(last, "Rotation without a certificate");
  verify(last.accessKeys[2], "skein/rotation/1", command);

  const start = keys.chain.find((known) => added[0]!.previous.equals(known.hash));
  if (!start || last.n <= keys.chain.at(-1)!.n) return;
  const salt = (key: Buffer): Buffer => hash16("skein/content-key", key);
  const oldKey = keys.contentKeys.find((key) => start.n === 0 || salt(key).equals(start.salt));
  if (!oldKey) return;
  const boxKey = kdf(oldKey, "skein/rotation-box/1", last.hash);
  const box = new Reader(decrypt(boxKey, input.bytes(), keys.tag));
  check(box.u8() === 1, "Unknown rotation format");
  const grant = readOwnGrant(box, keys.tag, identity);
  const gone = box.list(() => hex(box.take(16)));
  const older = readOwnGrant(box, keys.tag, identity);
  box.end();
  if (!grant && gone.includes(hex(identity.memberId))) throw new RemovedError("No longer a member");
  if (!grant) return;

  const [role, contentKey] = [grant.u8(), grant.take(32)];
  const seeds = Array.from({ length: role }, () => grant.take(32));
  const chain = [...keys.chain.filter(({ n }) => n <= start.n), ...added];
  verifyChain(chain, seeds);
  check(salt(contentKey).equals(last.salt), "Wrong content key");
  while (older?.rest.length) keys.contentKeys.push(older.take(32));
  keys.contentKeys.push(contentKey);
  keys.chain = chain;
  keys.seeds = seeds;
}
