/**
 * The interface for all cryptography that needs a secret: AES-256-GCM, HKDF, Ed25519 and X25519.
 * Browsers implement it with WebCrypto, and with @noble for any missing curve. The simulator uses
 * an insecure fake (suite 0). Keys are opaque handles, so that a browser can keep them
 * non-extractable.
 */
import type { BulkChecking, PlacedBatch, SuiteId, VerifyingSuite } from "../log/suite.ts";

declare const handle: unique symbol;
export interface SigningKey {
  readonly [handle]: "signing";
}
export interface AgreementKey {
  readonly [handle]: "agreement";
}
export interface EncryptionKey {
  readonly [handle]: "encryption";
}

export interface SigningPair {
  /** 32 bytes, RFC 8032. */
  readonly publicKey: Uint8Array<ArrayBuffer>;
  readonly secret: SigningKey;
}
export interface AgreementPair {
  /** 32 bytes, RFC 7748. */
  readonly publicKey: Uint8Array<ArrayBuffer>;
  readonly secret: AgreementKey;
}

export interface Suite extends VerifyingSuite {
  readonly id: SuiteId;

  /** Generates a pair whose secret is non-extractable where the platform allows. */
  newSigningPair(): Promise<SigningPair>;
  newAgreementPair(): Promise<AgreementPair>;
  /** Derives a pair from a 32-byte seed. Used for access keys and invite keys, which are shared. */
  signingPairFromSeed(seed: Uint8Array): Promise<SigningPair>;
  /** Builds a pair from a 32-byte secret. Used for a member's key, which all their devices hold. */
  agreementPairFromSeed(seed: Uint8Array): Promise<AgreementPair>;

  /** `S(key, label, x)`, 64 bytes. */
  sign(key: SigningKey, label: string, message: Uint8Array): Promise<Uint8Array<ArrayBuffer>>;

  /** `KDF(secret, label, x)` as a key for `encrypt` and `open`. */
  deriveKey(secret: Uint8Array, label: string, context: Uint8Array): Promise<EncryptionKey>;
  /** `KDF(secret, label, x)` as 32 bytes, for names and nested secrets. */
  deriveBytes(
    secret: Uint8Array,
    label: string,
    context: Uint8Array,
  ): Promise<Uint8Array<ArrayBuffer>>;
  /** X25519; undefined for a small-order key or an all-zero result. */
  agree(key: AgreementKey, publicKey: Uint8Array): Promise<Uint8Array<ArrayBuffer> | undefined>;

  /** Encrypts, and appends a 16-byte tag. `nonce` is 12 bytes and must never repeat under a key. */
  encrypt(
    key: EncryptionKey,
    nonce: Uint8Array,
    plain: Uint8Array,
    aad: Uint8Array,
  ): Promise<Uint8Array<ArrayBuffer>>;
  /**
   * Decrypts, or returns undefined if authentication fails. `nonce` and `aad` are read
   * synchronously, so the caller may reuse their buffers immediately.
   */
  decrypt(
    key: EncryptionKey,
    nonce: Uint8Array,
    encrypted: Uint8Array,
    aad: Uint8Array,
  ): Promise<Uint8Array<ArrayBuffer> | undefined>;
  readonly bulk?: Bulk;
}

/** Consecutive entries whose hash chain has been verified. */
export interface HashedEntries extends Omit<PlacedBatch, "batch"> {
  readonly batch: Omit<PlacedBatch["batch"], "signature">;
  /** The hash of each entry, in order. */
  readonly hashes: readonly Uint8Array[];
}

/** A decrypted body. Undefined if the body or key is missing, or authentication failed. */
export type DecryptedBody = Uint8Array | undefined;

export interface Bulk extends BulkChecking {
  /** Decrypts each body with the key at its index. Returns undefined when `check` would. */
  decrypt(
    entries: HashedEntries,
    keys: readonly (EncryptionKey | undefined)[],
  ): Promise<readonly DecryptedBody[]> | undefined;
}
