/** Helpers for byte strings: comparison, concatenation and hexadecimal conversion. */
import { Malformed } from "./malformed.ts";

export function equalBytes(a: Uint8Array, b: Uint8Array): boolean {
  if (a.length !== b.length) return false;
  for (let index = 0; index < a.length; index++) if (a[index] !== b[index]) return false;
  return true;
}

/** Lexicographic order. A prefix sorts before the longer string. */
export function compareBytes(a: Uint8Array, b: Uint8Array): number {
  const common = Math.min(a.length, b.length);
  for (let index = 0; index < common; index++) {
    const difference = (a[index] ?? 0) - (b[index] ?? 0);
    if (difference !== 0) return difference;
  }
  return a.length - b.length;
}

export function concatBytes(...parts: readonly Uint8Array[]): Uint8Array<ArrayBuffer> {
  let length = 0;
  for (const part of parts) length += part.length;
  const joined = new Uint8Array(length);
  let at = 0;
  for (const part of parts) {
    joined.set(part, at);
    at += part.length;
  }
  return joined;
}

const codeOfDigit = Array.from("0123456789abcdef", (digit) => digit.charCodeAt(0));
/** A number of bytes whose digits fit in one call's arguments on every engine. */
const hexBatchBytes = 4_096;

/**
 * Builds the string in one call. Engines store a string built by concatenation as a rope, which has
 * to be flattened for a lookup.
 */
export function toHex(bytes: Uint8Array): string {
  if (bytes.length > hexBatchBytes) {
    return toHex(bytes.subarray(0, hexBatchBytes)) + toHex(bytes.subarray(hexBatchBytes));
  }
  const codes: number[] = [];
  for (const byte of bytes) codes.push(codeOfDigit[byte >> 4] ?? 0, codeOfDigit[byte & 15] ?? 0);
  return String.fromCharCode(...codes);
}

/** The value of a hexadecimal digit by its character code; 0xff for every other code below 128. */
const valueOfDigit = new Uint8Array(128).fill(0xff);
for (let value = 0; value < 16; value++) valueOfDigit[value.toString(16).charCodeAt(0)] = value;

/** Decodes lowercase hexadecimal. Throws `Malformed` for anything else. */
export function fromHex(text: string): Uint8Array<ArrayBuffer> {
  if (text.length % 2 !== 0) throw new Malformed("the text is not hexadecimal");
  const bytes = new Uint8Array(text.length / 2);
  // A table is ten times faster than parsing slices, and every entry header has three ids.
  for (let index = 0; index < bytes.length; index++) {
    const high = valueOfDigit[text.charCodeAt(2 * index)] ?? 0xff;
    const low = valueOfDigit[text.charCodeAt(2 * index + 1)] ?? 0xff;
    if ((high | low) > 0xf) throw new Malformed("the text is not hexadecimal");
    bytes[index] = (high << 4) | low;
  }
  return bytes;
}
