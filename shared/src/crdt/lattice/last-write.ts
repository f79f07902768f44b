/** Last-writer-wins states, apart from their encodings, which the app's first load omits. */
import { compareStamps, type Stamp } from "../crdt.ts";

/** A value and the operation that wrote it. */
export type Written<Value> = Stamp & { readonly value: Value };

/** Undefined if the register was never written. */
export type LwwState<Value> = Written<Value> | undefined;

/** The winner of two writes. */
export const later = <Value>(a: Written<Value>, b: Written<Value>): Written<Value> =>
  compareStamps(a, b) >= 0 ? a : b;

export function mergeLww<Value>(a: LwwState<Value>, b: LwwState<Value>): LwwState<Value> {
  if (a === undefined) return b;
  return b === undefined ? a : later(a, b);
}

/** The last write of each key. An undefined value means removed. Safe for structured cloning. */
export type LwwMapState<Value> = ReadonlyMap<string, Written<Value | undefined>>;

/** The keys that are set. */
export function setKeys<Value>(state: LwwMapState<Value>): Map<string, Value> {
  const set = new Map<string, Value>();
  for (const [key, { value }] of state) if (value !== undefined) set.set(key, value);
  return set;
}
