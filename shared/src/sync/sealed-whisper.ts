/**
 * Encrypts, signs and decrypts ephemeral messages, or "whispers" (docs/protocol.md section 6). Each
 * key belongs to one replica and one writer session, so the cipher's nonce can be a counter.
 */
import { countedNonce } from "../crypto/counted-nonce.ts";
import type { Keyring } from "../crypto/keyring.ts";
import { type EntrySealer, tagBytes } from "../crypto/seal.ts";
import type { EpochId, ReplicaId } from "../id/id.ts";
import { limits } from "../protocol/limits.ts";
import {
  encodeWhisper,
  type Whisper,
  whisperAad,
  whisperBodyHash,
  type WhisperFields,
  whisperHeader,
  whisperLabels,
} from "../protocol/whisper.ts";

export const whisperPlainBytesMax = limits.whisperBytesMax - tagBytes;

export interface WhisperDraft {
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

export async function sealWhisper(
  sealer: EntrySealer,
  { to, nonce, counter, plain, epoch = sealer.keyring.current }: WhisperDraft,
): Promise<Uint8Array<ArrayBuffer>> {
  if (plain.length > whisperPlainBytesMax)
    throw new RangeError(`An ephemeral message of ${plain.length} bytes is too large.`);
  const { keyring, space, replica: from, secret } = sealer;
  const { suite } = keyring;
  const key = await keyring.whisperKey(epoch, from, nonce);
  if (key === undefined) throw new Error(`The key of epoch ${epoch} is unknown.`);

  const fields: WhisperFields = { suite: suite.id, space, from, to, epoch, nonce, counter };
  const aad = whisperAad(fields, plain.length + tagBytes);
  const body = await suite.seal(key, countedNonce(counter), plain, aad);
  const bodyHash = whisperBodyHash(suite, body);
  const header = whisperHeader(fields, body.length, bodyHash);
  const signature = await suite.sign(secret, whisperLabels.signature, header);
  return encodeWhisper({ ...fields, bodyHash, signature, body });
}

/**
 * Decrypts a verified message. Returns `unknown epoch` if the key is missing; ephemeral messages
 * are not stored for later. Returns `void` if authentication fails.
 */
export async function openWhisper(
  keyring: Keyring,
  whisper: Whisper,
): Promise<Uint8Array<ArrayBuffer> | "unknown epoch" | "void"> {
  const { epoch, from, nonce, counter, body } = whisper;
  if (whisper.space !== keyring.space) return "void";
  const key = await keyring.whisperKey(epoch, from, nonce);
  if (key === undefined) return "unknown epoch";
  const aad = whisperAad(whisper, body.length);
  return (await keyring.suite.open(key, countedNonce(counter), body, aad)) ?? "void";
}
