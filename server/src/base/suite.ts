/**
 * Suite 1 as far as a relay needs it: hashes, and signatures checked on OpenSSL's threads, so that
 * the event loop goes on meanwhile. A relay holds no secret and imports nothing that opens an entry.
 */
import { createHash, createPublicKey, hash as digest, type KeyObject, verify } from "node:crypto";
import { concatBytes, fromHex } from "@skein/shared/bytes/bytes.ts";
import { RecentMap } from "@skein/shared/bytes/recent-map.ts";
import { passesStrictRules } from "@skein/shared/log/strict-signature.ts";
import { labelled, type VerifyingSuite } from "@skein/shared/log/suite.ts";

/** Imported keys kept at a time: a kilobyte each, sixty microseconds to make anew. */
const keysMax = 8_192;

/**
 * Most of what is hashed is short: headers, and entries with a key or two. Of what is larger, a copy behind
 * its label would cost more than another call.
 */
const shortBytes = 4_096;

/** Node gives a short digest sooner as a string than as a buffer. */
function bytesOf(latin1: string): Uint8Array<ArrayBuffer> {
  const bytes = new Uint8Array(latin1.length);
  for (let index = 0; index < bytes.length; index++) bytes[index] = latin1.charCodeAt(index);
  return bytes;
}

/** SubjectPublicKeyInfo of an Ed25519 key (RFC 8410) up to its 32 bytes. */
const publicKeyPrefix = fromHex("302a300506032b6570032100");

export function relaySuite(): VerifyingSuite {
  /** Of labels, which are few. */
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
      // A key that is no point on the curve imports well and verifies nothing.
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
