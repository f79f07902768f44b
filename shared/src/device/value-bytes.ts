/**
 * Serialises database rows for backups and encryption at rest (docs/protocol.md section 14). It
 * supports plain structured-clone data only. Non-extractable keys (`CryptoKey`) cannot be
 * serialised, so a row that stays on its device stores them next to the bytes.
 */
import { Malformed } from "../bytes/malformed.ts";
import type { Reader } from "../bytes/reader.ts";
import type { Writer } from "../bytes/writer.ts";
import { isPlain } from "./copy.ts";

const tags = {
  undefined: 0,
  null: 1,
  false: 2,
  true: 3,
  whole: 4,
  number: 5,
  text: 6,
  bytes: 7,
  list: 8,
  object: 9,
  map: 10,
  set: 11,
  /** An index into the list of handles. */
  handle: 12,
  /** A string with a lone surrogate, as UTF-16. */
  halves: 13,
} as const;

const nestingMax = 32;
const bytesMax = 0x7fff_ffff;

/** @param handles collects opaque objects such as keys. Without it, such an object throws. */
export function writeValue(to: Writer, value: unknown, handles?: unknown[]): void {
  switch (typeof value) {
    case "undefined":
      to.u8(tags.undefined);
      return;
    case "boolean":
      to.u8(value ? tags.true : tags.false);
      return;
    case "number":
      writeNumber(to, value);
      return;
    case "string":
      if (value.isWellFormed()) to.u8(tags.text).text(value);
      else {
        to.u8(tags.halves).varint(value.length);
        for (let at = 0; at < value.length; at++) to.u16(value.charCodeAt(at));
      }
      return;
    case "object":
      if (value === null) to.u8(tags.null);
      else if (value instanceof Uint8Array) to.u8(tags.bytes).bytes(value);
      else if (Array.isArray(value)) writeAll(to.u8(tags.list), value, handles);
      else if (value instanceof Map) writeAll(to.u8(tags.map), [...value].flat(), handles);
      else if (value instanceof Set) writeAll(to.u8(tags.set), [...value], handles);
      else if (isPlain(value)) writeAll(to.u8(tags.object), Object.entries(value).flat(), handles);
      else if (handles !== undefined) to.u8(tags.handle).varint(handles.push(value) - 1);
      else throw new TypeError(`a ${value.constructor.name} cannot be stored in a backup`);
      return;
    default:
      throw new TypeError(`a ${typeof value} cannot be stored in a backup`);
  }
}

function writeNumber(to: Writer, value: number): void {
  if (Number.isSafeInteger(value) && value >= 0 && !Object.is(value, -0)) {
    to.u8(tags.whole).varint(value);
    return;
  }
  const bytes = new Uint8Array(8);
  new DataView(bytes.buffer).setFloat64(0, value);
  to.u8(tags.number).raw(bytes);
}

function writeAll(to: Writer, items: readonly unknown[], handles: unknown[] | undefined): void {
  to.varint(items.length);
  for (const item of items) writeValue(to, item, handles);
}

/** Byte arrays in the result are copies. Throws `Malformed`. */
export function readValue(
  from: Reader,
  nesting = nestingMax,
  handles: readonly unknown[] = [],
): unknown {
  if (nesting === 0) throw new Malformed("a value is nested too deeply");
  const tag = from.u8();
  const readAll = (): unknown[] => {
    const count = from.listLength(bytesMax);
    return Array.from({ length: count }, () => readValue(from, nesting - 1, handles));
  };
  switch (tag) {
    case tags.undefined:
      return undefined;
    case tags.null:
      return null;
    case tags.false:
      return false;
    case tags.true:
      return true;
    case tags.whole:
      return from.varint();
    case tags.number: {
      const bytes = from.raw(8).slice();
      return new DataView(bytes.buffer).getFloat64(0);
    }
    case tags.text:
      return from.text(bytesMax);
    case tags.halves: {
      const units = Array.from({ length: from.listLength(bytesMax) }, () => from.u16());
      return units.map((unit) => String.fromCharCode(unit)).join("");
    }
    case tags.handle: {
      const at = from.varint();
      if (at >= handles.length) throw new Malformed("a key handle is missing");
      return handles[at];
    }
    case tags.bytes:
      return from.bytes(bytesMax).slice();
    case tags.list:
      return readAll();
    case tags.set:
      return new Set(readAll());
    case tags.map:
      return new Map(pairs(readAll()));
    case tags.object:
      return Object.fromEntries(pairs(readAll()).map(([key, value]) => [String(key), value]));
    default:
      throw new Malformed(`value tag ${tag} is unknown`);
  }
}

function pairs(items: readonly unknown[]): [unknown, unknown][] {
  if (items.length % 2 !== 0) throw new Malformed("a key has no value");
  return Array.from({ length: items.length / 2 }, (_, at) => [items[2 * at], items[2 * at + 1]]);
}
