/** Encrypts the keys of a device's database with a passkey's secret. */
import { hkdf } from "@noble/hashes/hkdf.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { rowKeyBytes, RowCipher } from "@skein/shared/device/encrypted-kv.ts";
import type { Random } from "@skein/shared/env.ts";
import type { UsedPasskey } from "../../platform/webauthn.ts";

export interface KeysUnderPasskey {
  readonly version: 1;
  readonly credential: Uint8Array;
  /** The keys, as an encrypted database row. */
  readonly row: unknown;
}

const label = new TextEncoder().encode("skein/passkey-lock/1");
const place = ["meta", "lock"] as const;

const cipherOf = (random: Random, secret: Uint8Array): RowCipher =>
  new RowCipher([hkdf(sha256, secret, undefined, label, rowKeyBytes)], random);

export function encryptKeys(
  random: Random,
  { credential, secret }: UsedPasskey,
  keys: readonly Uint8Array[],
): KeysUnderPasskey {
  return { version: 1, credential, row: cipherOf(random, secret).encrypt(...place, keys) };
}

/** Returns undefined if the secret is another passkey's. */
export function decryptKeys(
  random: Random,
  { row }: KeysUnderPasskey,
  secret: Uint8Array,
): readonly Uint8Array[] | undefined {
  try {
    return cipherOf(random, secret).decrypt(...place, row) as readonly Uint8Array[];
  } catch {
    return undefined;
  }
}
