/** Stands in for the product's SHA-256. OpenSSL is three times as fast from about 200 bytes on. */
import { hash } from "node:crypto";

/** @public Imported through the hook in preload.ts. */
export function sha256(input: Uint8Array, length = input.length): Uint8Array<ArrayBuffer> {
  // A string is much cheaper for Node to return than a buffer.
  const text = hash("sha256", input.subarray(0, length), "binary");
  const digest = new Uint8Array(text.length);
  for (let at = 0; at < text.length; at++) digest[at] = text.charCodeAt(at);
  return digest;
}
