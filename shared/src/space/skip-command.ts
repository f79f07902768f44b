/**
 * The content of a skip command: a rotation command that spans many certificates, for any device
 * that has missed them (docs/protocol/keys.md). Members who were removed meanwhile can open its box,
 * so it names no recipient and no former member.
 */
import { concatBytes, toHex } from "../bytes/bytes.ts";
import type { EpochGrant } from "../crypto/epoch-grant.ts";
import { contentKeyBytes } from "../crypto/keyring.ts";
import type { EncryptionKey, Suite } from "../crypto/suite.ts";
import type { Random } from "../env.ts";
import { bytesOfId, type SpaceTag } from "../id/id.ts";
import { publicKeyBytes } from "../log/replica-key.ts";
import { type Grant, nobody, roleOfGrant } from "./epoch-operation.ts";
import { type Handed, decryptGrants, type OwnKeys } from "./rotation.ts";

const skippedLabel = "skein/skipped-keys/1";
/** Each key encrypts one message, because it depends on a random salt. */
const zeroNonce = new Uint8Array(12);

export interface Skip {
  /** The content key of the last certificate. */
  readonly contentKey: Uint8Array;
  /** The grants of the last certificate. */
  readonly grants: readonly Grant[];
  /** The content keys of the certificates before it. */
  readonly skipped: readonly Uint8Array[];
}

export async function encryptSkip(
  suite: Suite,
  random: Random,
  space: SpaceTag,
  { contentKey, grants, skipped }: Skip,
): Promise<Handed> {
  const salt = random.bytes(publicKeyBytes);
  const key = await skippedKeyOf(suite, contentKey, salt);
  const encrypted = await suite.encrypt(key, zeroNonce, concatBytes(...skipped), bytesOfId(space));
  return {
    grants: grants
      .filter((grant) => roleOfGrant(grant) !== undefined)
      .map((grant) => ({ ...grant, recipient: nobody }))
      // The order of joining would identify the recipients.
      .sort((a, b) => (toHex(a.ephemeral) < toHex(b.ephemeral) ? -1 : 1)),
    gone: [],
    older: [{ recipient: nobody, ephemeral: salt, encrypted }],
  };
}

/**
 * Tries every grant with each of `owns` in turn. Undefined unless one fits the certificate and the
 * skipped keys decrypt, so that the device then fetches the rotations one by one.
 */
export async function decryptSkip(
  suite: Suite,
  space: SpaceTag,
  owns: readonly OwnKeys[],
  certificate: Uint8Array,
  { grants, older: [older] }: Handed,
): Promise<(EpochGrant & Pick<Skip, "skipped">) | undefined> {
  if (older === undefined) return undefined;
  for (const own of owns) {
    const grant = await decryptGrants(
      suite,
      space,
      { ...own, device: nobody },
      certificate,
      grants,
    );
    if (typeof grant === "string") continue;
    const key = await skippedKeyOf(suite, grant.contentKey, older.ephemeral);
    const plain = await suite.decrypt(key, zeroNonce, older.encrypted, bytesOfId(space));
    if (plain === undefined || plain.length % contentKeyBytes !== 0) return undefined;
    const skipped = Array.from({ length: plain.length / contentKeyBytes }, (_, at) =>
      plain.slice(at * contentKeyBytes, (at + 1) * contentKeyBytes),
    );
    return { ...grant, skipped };
  }
  return undefined;
}

const skippedKeyOf = (
  suite: Suite,
  contentKey: Uint8Array,
  salt: Uint8Array,
): Promise<EncryptionKey> => suite.deriveKey(contentKey, skippedLabel, salt);
