/** Cipher suite 1 (section 1). Keys are raw 32-byte values. */
import * as crypto from "node:crypto";
import { check, concat, fromHex, ProtocolError, u8, zeros } from "./bytes.ts";

export const VERSION_AND_SUITE = u8(1, 1);

/** Node imports keys as DER (RFC 8410), in which the curves differ only by object identifier. */
const OID = { signing: "2b6570", agreement: "2b656e" };
type KeyUse = keyof typeof OID;

function importPrivate(use: KeyUse, raw: Buffer): crypto.KeyObject {
  const key = concat(fromHex(`302e02010030050603${OID[use]}04220420`), raw);
  return crypto.createPrivateKey({ key, format: "der", type: "pkcs8" });
}

function importPublic(use: KeyUse, raw: Buffer): crypto.KeyObject {
  const key = concat(fromHex(`302a30050603${OID[use]}032100`), raw);
  return crypto.createPublicKey({ key, format: "der", type: "spki" });
}

export function publicKey(secret: Buffer, use: KeyUse = "signing"): Buffer {
  const key = crypto.createPublicKey(importPrivate(use, secret));
  return key.export({ format: "der", type: "spki" }).subarray(-32);
}

const labelled = (label: string, parts: Buffer[]): Buffer =>
  concat(Buffer.from(label), u8(0), ...parts);

export function hash(label: string, ...parts: Buffer[]): Buffer {
  return crypto.createHash("sha256").update(labelled(label, parts)).digest();
}

export function hash16(label: string, ...parts: Buffer[]): Buffer {
  return hash(label, ...parts).subarray(0, 16);
}

export function kdf(key: Buffer, label: string, ...parts: Buffer[]): Buffer {
  return Buffer.from(crypto.hkdfSync("sha256", key, "", labelled(label, parts), 32));
}

export function sign(seed: Buffer, label: string, ...parts: Buffer[]): Buffer {
  return crypto.sign(null, labelled(label, parts), importPrivate("signing", seed));
}

/** Checks that the last 64 bytes of `parts` sign the preceding ones. */
export function verify(key: Buffer, label: string, ...parts: Buffer[]): void {
  const signed = labelled(label, parts);
  const [message, signature] = [signed.subarray(0, -64), signed.subarray(-64)];
  const isValid = crypto.verify(null, message, importPublic("signing", key), signature);
  check(isValid, `Invalid signature (${label})`);
}

export function encrypt(key: Buffer, nonce: Buffer, plaintext: Buffer, aad: Buffer): Buffer {
  const cipher = crypto.createCipheriv("aes-256-gcm", key, nonce).setAAD(aad);
  return concat(cipher.update(plaintext), cipher.final(), cipher.getAuthTag());
}

/** `box` is the nonce, the ciphertext and the tag. */
export function decrypt(key: Buffer, box: Buffer, aad: Buffer = zeros(0)): Buffer {
  check(box.length >= 28, "Truncated ciphertext");
  const cipher = crypto.createDecipheriv("aes-256-gcm", key, box.subarray(0, 12));
  cipher.setAAD(aad).setAuthTag(box.subarray(-16));
  try {
    return concat(cipher.update(box.subarray(12, -16)), cipher.final());
  } catch (cause) {
    throw new ProtocolError("Decryption failed", { cause });
  }
}

export function sharedSecret(secret: Buffer, other: Buffer): Buffer {
  const privateKey = importPrivate("agreement", secret);
  return crypto.diffieHellman({ privateKey, publicKey: importPublic("agreement", other) });
}
