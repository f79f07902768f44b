/**
 * Validates lib0 values in Yjs updates before Yjs decodes them. The lib0 decoder trusts its input,
 * so a bad value would throw midway through an update or overflow the stack.
 *
 * The format: github.com/dmonad/lib0, `writeAny` in src/encoding.js.
 */
import { Malformed } from "./malformed.ts";
import type { Reader } from "./reader.ts";

/** Validates and skips one value, whose arrays and objects may nest `nestingMax` deep. */
export function skipValue(from: Reader, nestingMax: number): void {
  if (nestingMax < 0) throw new Malformed("value nested too deeply");
  const kind = from.u8();
  switch (kind) {
    case 127: // undefined
    case 126: // null
    case 121: // false
    case 120: // true
      return;
    case 125:
      skipSignedVarint(from);
      return;
    case 124: // float of 32 bits
      from.raw(4);
      return;
    case 123: // float of 64 bits
    case 122: // integer of 64 bits
      from.raw(8);
      return;
    case 119:
      utf16Length(from.raw(from.varint()));
      return;
    case 118: {
      const entries = from.varint();
      if (entries > from.remaining) throw new Malformed("more entries than bytes");
      for (let index = 0; index < entries; index++) {
        const key = from.raw(from.varint());
        utf16Length(key);
        if (isProto(key)) throw new Malformed("key __proto__");
        skipValue(from, nestingMax - 1);
      }
      return;
    }
    case 117: {
      const items = from.varint();
      if (items > from.remaining) throw new Malformed("more items than bytes");
      for (let index = 0; index < items; index++) skipValue(from, nestingMax - 1);
      return;
    }
    case 116:
      from.raw(from.varint());
      return;
    default:
      throw new Malformed(`value of kind ${kind}`);
  }
}

/** 6 bits and the sign in the first byte, then 7 bits a byte. */
function skipSignedVarint(from: Reader): void {
  let byte = from.u8();
  let value = byte & 0x3f;
  let scale = 0x40;
  while (byte >= 0x80) {
    byte = from.u8();
    value += (byte & 0x7f) * scale;
    scale *= 0x80;
    if (value > Number.MAX_SAFE_INTEGER || scale > 2 ** 60) {
      throw new Malformed("integer above 2^53 − 1");
    }
  }
}

/** Validates UTF-8 (RFC 3629) and returns its length in UTF-16 units, which Yjs counts. */
export function utf16Length(bytes: Uint8Array): number {
  let units = 0;
  let at = 0;
  while (at < bytes.length) {
    const first = bytes[at++] ?? 0;
    units++;
    if (first < 0x80) continue;
    const more = first < 0xc2 ? 0 : first < 0xe0 ? 1 : first < 0xf0 ? 2 : first < 0xf5 ? 3 : 0;
    if (more === 0 || at + more > bytes.length) throw new Malformed("text is not UTF-8");
    let point = first & (0x3f >>> more);
    for (const end = at + more; at < end; at++) {
      const next = bytes[at] ?? 0;
      if ((next & 0xc0) !== 0x80) throw new Malformed("text is not UTF-8");
      point = point * 0x40 + (next & 0x3f);
    }
    const overlong = (more === 2 && point < 0x800) || (more === 3 && point < 0x1_0000);
    const surrogate = point >= 0xd800 && point <= 0xdfff;
    if (overlong || surrogate || point > 0x10_ffff) throw new Malformed("text is not UTF-8");
    if (more === 3) units++;
  }
  return units;
}

const proto = new TextEncoder().encode("__proto__");

/** Assigning this key, as lib0 does, would change a prototype and lose the entry. */
const isProto = (key: Uint8Array): boolean =>
  key.length === proto.length && proto.every((byte, index) => key[index] === byte);

const utf8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

/** Rejects invalid JSON, and nesting deep enough to overflow the stack. */
export function checkJson(bytes: Uint8Array, nestingMax: number): void {
  let depth = 0;
  let quoted = false;
  for (let at = 0; at < bytes.length; at++) {
    const byte = bytes[at];
    if (quoted) {
      if (byte === 0x5c) at++;
      else if (byte === 0x22) quoted = false;
    } else if (byte === 0x22) quoted = true;
    else if (byte === 0x5b || byte === 0x7b) depth++;
    else if (byte === 0x5d || byte === 0x7d) depth--;
    if (depth > nestingMax) throw new Malformed("value nested too deeply");
  }
  utf16Length(bytes);
  let value: unknown;
  try {
    value = JSON.parse(utf8.decode(bytes));
  } catch {
    throw new Malformed("value is not JSON");
  }
  checkKeys(value);
}

function checkKeys(value: unknown): void {
  if (typeof value !== "object" || value === null) return;
  const isList = Array.isArray(value);
  if (!isList && Object.hasOwn(value, "__proto__")) throw new Malformed("key __proto__");
  // An array may have millions of items, so avoid enumerating its keys.
  const items: readonly unknown[] = isList ? value : Object.values(value);
  for (const item of items) checkKeys(item);
}
