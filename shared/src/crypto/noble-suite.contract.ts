/**
 * Cipher suite 1 in pure JavaScript (@noble), for tests. It produces the same bytes as the native
 * suites, about ten times slower. Its table-based AES is not constant-time, so it must not ship.
 */
import { gcm } from "@noble/ciphers/aes.js";
import { hkdf } from "@noble/hashes/hkdf.js";
import { sha256 } from "@noble/hashes/sha2.js";
import type { Random } from "../env.ts";
import { labelled } from "../log/suite.ts";
import { labelledSha256 } from "./labelled-hash.ts";
import * as curves from "./noble-curves.ts";
import type {
  AgreementKey,
  AgreementPair,
  EncryptionKey,
  SigningKey,
  SigningPair,
  Suite,
} from "./suite.ts";

const secretBytes = 32;
const tagBytes = 16;

/** In this suite a key handle is the raw secret. No other file may rely on that. */
const bytesOf = (key: SigningKey | AgreementKey | EncryptionKey): Uint8Array =>
  key as unknown as Uint8Array;

export function nobleSuite(random: Random): Suite {
  return {
    id: 1,
    hash: labelledSha256,

    verify: async (publicKey, label, message, signature) =>
      curves.verifyMessage(publicKey, labelled(label, message), signature),

    newSigningPair: async () => signingPair(random.bytes(secretBytes)),
    newAgreementPair: async () => agreementPair(random.bytes(secretBytes)),
    signingPairFromSeed: async (seed) => signingPair(seed.slice()),
    agreementPairFromSeed: async (seed) => agreementPair(seed.slice()),

    sign: async (key, label, message) => curves.signMessage(bytesOf(key), labelled(label, message)),

    deriveKey: async (secret, label, context) =>
      derive(secret, label, context) as unknown as EncryptionKey,
    deriveBytes: async (secret, label, context) => derive(secret, label, context),
    agree: async (key, publicKey) => curves.agree(bytesOf(key), publicKey),

    encrypt: async (key, nonce, plain, aad) => gcm(bytesOf(key), nonce, aad).encrypt(plain),
    decrypt: async (key, nonce, encrypted, aad) => {
      if (encrypted.length < tagBytes) return undefined;
      const cipher = gcm(bytesOf(key), nonce, aad);
      try {
        return cipher.decrypt(encrypted);
      } catch {
        // Creating the cipher validated the arguments, so authentication must have failed.
        return undefined;
      }
    },
  };
}

function signingPair(seed: Uint8Array): SigningPair {
  return { publicKey: curves.signingPublicKey(seed), secret: seed as unknown as SigningKey };
}

function agreementPair(secret: Uint8Array): AgreementPair {
  return {
    publicKey: curves.agreementPublicKey(secret),
    secret: secret as unknown as AgreementKey,
  };
}

const derive = (secret: Uint8Array, label: string, context: Uint8Array): Uint8Array<ArrayBuffer> =>
  hkdf(sha256, secret, undefined, labelled(label, context), secretBytes);
