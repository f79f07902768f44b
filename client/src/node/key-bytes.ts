/**
 * An order-preserving binary encoding of database keys (shared/device/key.ts), for databases that
 * compare bytes. Numbers sort before strings and strings before arrays. Strings sort by UTF-16
 * unit, and a prefix sorts first. The encoding is stored in files and must never change.
 *
 *   number  1 ‖ IEEE 754, big-endian; all bits inverted if negative, else only the sign bit
 *   string  2 ‖ code units in 1 to 3 bytes, none of which begins with 0 ‖ 0
 *   array   3 ‖ its numbers and strings ‖ 0
 */
import { assertKey } from "@skein/shared/device/key.ts";
import type { Key } from "@skein/shared/device/kv.ts";

type Part = number | string;

const numberTag = 1;
const stringTag = 2;
const arrayTag = 3;
const end = 0;

/** The first code units that take two bytes and three bytes. */
const twoFrom = 0x7f;
const threeFrom = twoFrom + 0x4000;

/** Far below the number of arguments that overflows the stack. */
const argumentsMax = 4_096;

export function bytesOfKey(key: Key): Uint8Array<ArrayBuffer> {
  assertKey(key);
  const bytes: number[] = [];
  if (typeof key === "object") {
    bytes.push(arrayTag);
    for (const part of key) writePart(bytes, part);
    bytes.push(end);
  } else writePart(bytes, key);
  return Uint8Array.from(bytes);
}

export function keyOfBytes(bytes: Uint8Array): Key {
  let at = 0;
  const next = (): number => {
    const byte = bytes[at++];
    if (byte === undefined) throw new Error("a stored key is truncated");
    return byte;
  };
  const readPart = (tag: number): Part => {
    if (tag === numberTag) {
      const number = readNumber(bytes.subarray(at, at + 8));
      at += 8;
      return number;
    }
    if (tag !== stringTag) throw new Error(`a stored key has a part of unknown type ${tag}`);
    // Appending to a string would allocate for every character.
    const units: number[] = [];
    for (let first = next(); first !== end; first = next()) {
      if (first < 0x80) units.push(first - 1);
      else if (first < 0xc0) units.push((((first & 0x3f) << 8) | next()) + twoFrom);
      else units.push(((next() << 8) | next()) + threeFrom);
    }
    return textOf(units);
  };
  const tag = next();
  if (tag !== arrayTag) return readPart(tag);
  const parts: Part[] = [];
  for (let part = next(); part !== end; part = next()) parts.push(readPart(part));
  return parts;
}

function textOf(units: readonly number[]): string {
  let text = "";
  for (let at = 0; at < units.length; at += argumentsMax)
    text += String.fromCharCode(...units.slice(at, at + argumentsMax));
  return text;
}

function writePart(bytes: number[], part: Part): void {
  if (typeof part === "number") {
    bytes.push(numberTag, ...numberBytes(part));
    return;
  }
  bytes.push(stringTag);
  for (let at = 0; at < part.length; at++) {
    const unit = part.charCodeAt(at);
    if (unit < twoFrom) bytes.push(unit + 1);
    else if (unit < threeFrom) bytes.push(0x80 | ((unit - twoFrom) >> 8), (unit - twoFrom) & 0xff);
    else bytes.push(0xc0, (unit - threeFrom) >> 8, (unit - threeFrom) & 0xff);
  }
  bytes.push(end);
}

function numberBytes(number: number): Uint8Array {
  const bytes = new Uint8Array(8);
  // −0 and 0 are the same key.
  new DataView(bytes.buffer).setFloat64(0, number === 0 ? 0 : number);
  if (number < 0) return bytes.map((byte) => byte ^ 0xff);
  bytes[0] = (bytes[0] ?? 0) ^ 0x80;
  return bytes;
}

function readNumber(written: Uint8Array): number {
  const isNegative = ((written[0] ?? 0) & 0x80) === 0;
  const bytes = isNegative ? written.map((byte) => byte ^ 0xff) : written.slice();
  if (!isNegative) bytes[0] = (bytes[0] ?? 0) ^ 0x80;
  return new DataView(bytes.buffer, bytes.byteOffset).getFloat64(0);
}
