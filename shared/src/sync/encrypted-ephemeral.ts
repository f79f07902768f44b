/**
 * Encrypts, signs and decrypts ephemeral messages (docs/protocol.md section 6). Each
 * key belongs to one replica and one writer session, so the cipher's nonce can be a counter.
 */
import { countedNonce } from "../crypto/counted-nonce.ts";
import type { Keyring } from "../crypto/keyring.ts";
import { type EntryEncryptor, tagBytes } from "../crypto/entry-cipher.ts";
import type { EpochId, ReplicaId } from "../id/id.ts";
import { limits } from "../protocol/limits.ts";
import {
  encodeEphemeral,
  type EphemeralMessage,
  ephemeralAad,
  ephemeralBodyHash,
  type EphemeralFields,
  ephemeralHeader,
  ephemeralLabels,
} from "../protocol/ephemeral.ts";

export const ephemeralPlainBytesMax = limits.ephemeralBytesMax - tagBytes;

export interface EphemeralDraft {
  /** Undefined for a broadcast. */
  readonly to: ReplicaId | undefined;
  /** 16 random bytes that identify the writer session (one running tab). */
  readonly nonce: Uint8Array;
  /** 1, 2, 3, … It must never repeat for the same `nonce`. */
  readonly counter: number;
  /** The plaintext: `kind u8 ‖ rest`. */
  readonly plain: Uint8Array;
  /** The key generation to encrypt with. Defaults to the current one. */
  readonly epoch?: EpochId | undefined;
}

export async function encryptEphemeral(
  encryptor: EntryEncryptor,
  { to, nonce, counter, plain, epoch = encryptor.keyring.current }: EphemeralDraft,
): Promise<Uint8Array<ArrayBuffer>> {
  if (plain.length > ephemeralPlainBytesMax)
    throw new RangeError(`An ephemeral message of ${plain.length} bytes is too large.`);
  const { keyring, space, replica: from, secret } = encryptor;
  const { suite } = keyring;
  const key = await keyring.ephemeralKey(epoch, from, nonce);
  if (key === undefined) throw new Error(`The key of epoch ${epoch} is unknown.`);

  const fields: EphemeralFields = { suite: suite.id, space, from, to, epoch, nonce, counter };
  const aad = ephemeralAad(fields, plain.length + tagBytes);
  const body = await suite.encrypt(key, countedNonce(counter), plain, aad);
  const bodyHash = ephemeralBodyHash(suite, body);
  const header = ephemeralHeader(fields, body.length, bodyHash);
  const signature = await suite.sign(secret, ephemeralLabels.signature, header);
  return encodeEphemeral({ ...fields, bodyHash, signature, body });
}

/**
 * Decrypts a verified message. Returns `unknown epoch` if the key is missing; ephemeral messages
 * are not stored for later. Returns `void` if authentication fails.
 */
export async function decryptEphemeral(
  keyring: Keyring,
  ephemeral: EphemeralMessage,
): Promise<Uint8Array<ArrayBuffer> | "unknown epoch" | "void"> {
  const { epoch, from, nonce, counter, body } = ephemeral;
  if (ephemeral.space !== keyring.space) return "void";
  const key = await keyring.ephemeralKey(epoch, from, nonce);
  if (key === undefined) return "unknown epoch";
  const aad = ephemeralAad(ephemeral, body.length);
  return (await keyring.suite.decrypt(key, countedNonce(counter), body, aad)) ?? "void";
}
