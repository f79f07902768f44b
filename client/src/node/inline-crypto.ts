/**
 * Runs the cryptography of single messages on the calling thread. Node's WebCrypto hands every call
 * to its thread pool, which costs more than a short operation itself. The results are identical.
 */
import { createCipheriv, createDecipheriv, KeyObject, sign, verify } from "node:crypto";

const bytesMax = 16_384;
/** Further calls go to the thread pool, so that catching up never blocks the event loop. */
const callsPerTurnMax = 16;
const tagBytes = 16;

/** The parameters that web-suite.ts passes. */
interface Gcm {
  readonly iv: Uint8Array;
  readonly additionalData: Uint8Array;
}

const isGcm = (algorithm: AlgorithmIdentifier): algorithm is Algorithm & Gcm =>
  typeof algorithm === "object" &&
  algorithm.name === "AES-GCM" &&
  "additionalData" in algorithm &&
  !("tagLength" in algorithm);

const bufferOf = (...parts: Uint8Array[]): ArrayBuffer =>
  new Uint8Array(Buffer.concat(parts)).buffer;

export function inlineOperations(subtle: SubtleCrypto): Partial<SubtleCrypto> {
  let calls = 0;
  const isInline = (key: CryptoKey, data: BufferSource): data is Uint8Array<ArrayBuffer> => {
    if (!key.extractable || !(data instanceof Uint8Array) || data.length > bytesMax) return false;
    if (calls === 0) setImmediate(() => (calls = 0));
    return ++calls <= callsPerTurnMax;
  };
  return {
    // Node deprecates making a `KeyObject` from a key that is not extractable.
    deriveKey: (algorithm, from, type, _extractable, usages) =>
      subtle.deriveKey(algorithm, from, type, true, [...usages]),
    async encrypt(algorithm, key, data) {
      if (!isGcm(algorithm) || !isInline(key, data)) return subtle.encrypt(algorithm, key, data);
      const cipher = createCipheriv("aes-256-gcm", KeyObject.from(key), algorithm.iv);
      cipher.setAAD(algorithm.additionalData);
      return bufferOf(cipher.update(data), cipher.final(), cipher.getAuthTag());
    },
    async decrypt(algorithm, key, data) {
      if (!isGcm(algorithm) || !isInline(key, data)) return subtle.decrypt(algorithm, key, data);
      const cipher = createDecipheriv("aes-256-gcm", KeyObject.from(key), algorithm.iv, {
        authTagLength: tagBytes,
      });
      try {
        cipher.setAAD(algorithm.additionalData).setAuthTag(data.subarray(-tagBytes));
        return bufferOf(cipher.update(data.subarray(0, -tagBytes)), cipher.final());
      } catch {
        throw new DOMException("The data cannot be authenticated.", "OperationError");
      }
    },
    sign: async (algorithm, key, data) =>
      algorithm === "Ed25519" && isInline(key, data)
        ? bufferOf(sign(null, data, KeyObject.from(key)))
        : subtle.sign(algorithm, key, data),
    verify: async (algorithm, key, signature, data) =>
      algorithm === "Ed25519" && signature instanceof Uint8Array && isInline(key, data)
        ? verify(null, data, KeyObject.from(key), signature)
        : subtle.verify(algorithm, key, signature, data),
  };
}
