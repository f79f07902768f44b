/**
 * Anonymous public-key encryption to an X25519 key (docs/protocol.md section 9). It is the
 * construction of libsodium's encrypted boxes, with HKDF and AES-GCM. The key is derived from a
 * single-use pair, so the nonce can be zero.
 */
import { concatBytes } from "../bytes/bytes.ts";
import type { AgreementPair, Suite } from "./suite.ts";

const encryptedLabel = "skein/sealed/1";

const zeroNonce = new Uint8Array(12);

export interface EncryptedToKey {
  /** The public key of the single-use pair, 32 bytes. */
  readonly ephemeral: Uint8Array<ArrayBuffer>;
  readonly encrypted: Uint8Array<ArrayBuffer>;
}

/** Returns undefined if the recipient's key is invalid (small order). */
export async function encryptToKey(
  suite: Suite,
  recipient: Uint8Array,
  plain: Uint8Array,
  aad: Uint8Array,
): Promise<EncryptedToKey | undefined> {
  const ephemeral = await suite.newAgreementPair();
  const shared = await suite.agree(ephemeral.secret, recipient);
  if (shared === undefined) return undefined;
  const context = concatBytes(ephemeral.publicKey, recipient);
  const key = await suite.deriveKey(shared, encryptedLabel, context);
  return {
    ephemeral: ephemeral.publicKey,
    encrypted: await suite.encrypt(key, zeroNonce, plain, aad),
  };
}

/** Returns undefined if the data was encrypted to another key, or was modified. */
export async function decryptWithKey(
  suite: Suite,
  recipient: AgreementPair,
  ephemeral: Uint8Array,
  encrypted: Uint8Array,
  aad: Uint8Array,
): Promise<Uint8Array<ArrayBuffer> | undefined> {
  const shared = await suite.agree(recipient.secret, ephemeral);
  if (shared === undefined) return undefined;
  const context = concatBytes(ephemeral, recipient.publicKey);
  const key = await suite.deriveKey(shared, encryptedLabel, context);
  return suite.decrypt(key, zeroNonce, encrypted, aad);
}
