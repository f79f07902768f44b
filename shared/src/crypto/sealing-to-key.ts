/**
 * Anonymous public-key encryption to an X25519 key (docs/protocol.md section 9). It is the
 * construction of libsodium's sealed boxes, with HKDF and AES-GCM. The key is derived from a
 * single-use pair, so the nonce can be zero.
 */
import { concatBytes } from "../bytes/bytes.ts";
import type { AgreementPair, Suite } from "./suite.ts";

const sealedLabel = "skein/sealed/1";

const zeroNonce = new Uint8Array(12);

export interface SealedToKey {
  /** The public key of the single-use pair, 32 bytes. */
  readonly ephemeral: Uint8Array<ArrayBuffer>;
  readonly sealed: Uint8Array<ArrayBuffer>;
}

/** Returns undefined if the recipient's key is invalid (small order). */
export async function sealToKey(
  suite: Suite,
  recipient: Uint8Array,
  plain: Uint8Array,
  aad: Uint8Array,
): Promise<SealedToKey | undefined> {
  const ephemeral = await suite.newAgreementPair();
  const shared = await suite.agree(ephemeral.secret, recipient);
  if (shared === undefined) return undefined;
  const context = concatBytes(ephemeral.publicKey, recipient);
  const key = await suite.deriveKey(shared, sealedLabel, context);
  return {
    ephemeral: ephemeral.publicKey,
    sealed: await suite.seal(key, zeroNonce, plain, aad),
  };
}

/** Returns undefined if the data was encrypted to another key, or was modified. */
export async function openWithKey(
  suite: Suite,
  recipient: AgreementPair,
  ephemeral: Uint8Array,
  sealed: Uint8Array,
  aad: Uint8Array,
): Promise<Uint8Array<ArrayBuffer> | undefined> {
  const shared = await suite.agree(recipient.secret, ephemeral);
  if (shared === undefined) return undefined;
  const context = concatBytes(ephemeral, recipient.publicKey);
  const key = await suite.deriveKey(shared, sealedLabel, context);
  return suite.open(key, zeroNonce, sealed, aad);
}
