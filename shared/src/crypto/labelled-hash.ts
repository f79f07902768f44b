/**
 * `H(label, x)` of suite 1 in JavaScript. WebCrypto only hashes asynchronously, and for small
 * headers its promises cost more than hashing here.
 */
import { sha256 } from "./sha256.ts";

const prefixByLabel = new Map<string, Uint8Array>();
const scratch = new Uint8Array(1_024);

/** SHA-256(label ‖ 0x00 ‖ parts). `label` is one of the protocol's, in ASCII. */
export function labelledSha256(
  label: string,
  ...parts: readonly Uint8Array[]
): Uint8Array<ArrayBuffer> {
  const prefix = prefixOf(label);
  let length = prefix.length;
  for (const part of parts) length += part.length;
  // Nearly all inputs are small, and are concatenated in the scratch buffer without allocating.
  const input = length <= scratch.length ? scratch : new Uint8Array(length);
  input.set(prefix);
  let at = prefix.length;
  for (const part of parts) {
    input.set(part, at);
    at += part.length;
  }
  return sha256(input, length);
}

function prefixOf(label: string): Uint8Array {
  let prefix = prefixByLabel.get(label);
  if (prefix === undefined) {
    prefix = new Uint8Array(label.length + 1);
    for (let index = 0; index < label.length; index++) prefix[index] = label.charCodeAt(index);
    prefixByLabel.set(label, prefix);
  }
  return prefix;
}
