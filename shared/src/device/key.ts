/**
 * Key ordering and prefix ranges as IndexedDB defines them (Indexed Database API 3.0, section 2.4),
 * so every `Kv` iterates in the same order.
 */
import type { Key } from "./kv.ts";

/** Numbers before strings before arrays; strings by UTF-16 code units; a prefix before the longer. */
export function compareKeys(a: Key, b: Key): number {
  if (typeof a === "object") return typeof b === "object" ? compareArrays(a, b) : 1;
  return typeof b === "object" ? -1 : compareParts(a, b);
}

function compareArrays(a: readonly (number | string)[], b: readonly (number | string)[]): number {
  const common = Math.min(a.length, b.length);
  for (let index = 0; index < common; index++) {
    const order = compareParts(a[index] ?? 0, b[index] ?? 0);
    if (order !== 0) return order;
  }
  return a.length - b.length;
}

function compareParts(a: number | string, b: number | string): number {
  if (typeof a !== typeof b) return typeof a === "number" ? -1 : 1;
  if (a === b) return 0;
  return a < b ? -1 : 1;
}

/** Throws for what IndexedDB refuses as a key. */
export function assertKey(key: Key): void {
  for (const part of typeof key === "object" ? key : [key]) {
    if (Number.isNaN(part)) throw new TypeError("NaN is not a valid key");
  }
}

/**
 * The range of all array keys that start with `prefix`. The bound is exact, because no string sorts
 * between `last` and `last` followed by U+0000.
 */
export function beginningWith(...prefix: [...(number | string)[], string]): {
  readonly from: Key;
  readonly before: Key;
} {
  const last = prefix[prefix.length - 1] as string;
  return { from: prefix, before: [...prefix.slice(0, -1), `${last}\0`] };
}

/** Returns one element of an array key, cast without a check to the type it was stored with. */
export const partOf = <Part extends number | string>(key: Key, index: number): Part =>
  (typeof key === "object" ? key[index] : key) as Part;
