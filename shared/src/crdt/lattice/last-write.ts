/** Last-writer-wins states without their encodings, which the first load does not need. */
import { compareStamps, type Stamp } from "../crdt.ts";

/** A value and the operation that wrote it. */
export type Written<Value> = Stamp & { readonly value: Value };

/** Undefined: never written. */
export type LwwState<Value> = Written<Value> | undefined;

/** Which of two writes stands. */
export const later = <Value>(a: Written<Value>, b: Written<Value>): Written<Value> =>
  compareStamps(a, b) >= 0 ? a : b;

export function mergeLww<Value>(a: LwwState<Value>, b: LwwState<Value>): LwwState<Value> {
  if (a === undefined) return b;
  return b === undefined ? a : later(a, b);
}

/** By key; a value of undefined is unset. Plain (structured clone). */
export type LwwMapState<Value> = ReadonlyMap<string, Written<Value | undefined>>;

/** The keys that are set. */
export function setKeys<Value>(state: LwwMapState<Value>): Map<string, Value> {
  const set = new Map<string, Value>();
  for (const [key, { value }] of state) if (value !== undefined) set.set(key, value);
  return set;
}
