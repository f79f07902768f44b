/**
 * The part of cipher suite 1 that a relay needs: hashing and signature verification. Verification
 * runs on the thread pool, off the event loop. A relay holds no secrets and imports no decryption
 * code.
 */
import { createHash, createPublicKey, hash as digest, type KeyObject, verify } from "node:crypto";
import { concatBytes, fromHex } from "@skein/shared/bytes/bytes.ts";
import { RecentMap } from "@skein/shared/bytes/recent-map.ts";
import { passesStrictRules } from "@skein/shared/log/strict-signature.ts";
import { labelled, type VerifyingSuite } from "@skein/shared/log/suite.ts";

/** The size of the public key cache. A key takes 1 kB, and 60 microseconds to import. */
const keysMax = 8_192;

/** Inputs up to this size are copied behind their label and hashed in one call, which is faster. */
const shortBytes = 4_096;

/** Node returns a short digest faster as a string than as a buffer. */
function bytesOf(latin1: string): Uint8Array<ArrayBuffer> {
  const bytes = new Uint8Array(latin1.length);
  for (let index = 0; index < bytes.length; index++) bytes[index] = latin1.charCodeAt(index);
  return bytes;
}

/** The bytes that precede an Ed25519 key in its SubjectPublicKeyInfo (RFC 8410). */
const publicKeyPrefix = fromHex("302a300506032b6570032100");

export function relaySuite(): VerifyingSuite {
  /** Encoded labels. There are few, so this cache needs no limit. */
  const prefixes = new Map<string, Uint8Array>();
  const prefixOf = (label: string): Uint8Array => {
    const known = prefixes.get(label) ?? labelled(label);
    prefixes.set(label, known);
    return known;
  };
  const short = new Uint8Array(shortBytes);
  const keys = new RecentMap<string, KeyObject>(keysMax);

  function imported(publicKey: Uint8Array): KeyObject {
    const { buffer, byteOffset, length } = publicKey;
    const name = Buffer.from(buffer, byteOffset, length).toString("latin1");
    const known = keys.get(name);
    if (known !== undefined) return known;
    const key = createPublicKey({
      key: Buffer.from(concatBytes(publicKeyPrefix, publicKey)),
      format: "der",
      type: "spki",
    });
    keys.set(name, key);
    return key;
  }

  return {
    id: 1,

    hash(label, ...parts) {
      const prefix = prefixOf(label);
      let { length } = prefix;
      for (const part of parts) length += part.length;
      if (length > shortBytes) {
        const hashing = createHash("sha256").update(prefix);
        for (const part of parts) hashing.update(part);
        return new Uint8Array(hashing.digest());
      }
      short.set(prefix);
      let at = prefix.length;
      for (const part of parts) {
        short.set(part, at);
        at += part.length;
      }
      return bytesOf(digest("sha256", short.subarray(0, length), "binary"));
    },

    verify(publicKey, label, message, signature) {
      if (!passesStrictRules(publicKey, signature)) return Promise.resolve(false);
      // A key that is not on the curve imports without error, but fails every verification.
      const key = imported(publicKey);
      return new Promise((resolve, reject) => {
        verify(null, labelled(label, message), key, signature, (error, holds) => {
          if (error === null) resolve(holds);
          else reject(error);
        });
      });
    },
  };
}
