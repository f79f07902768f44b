/**
 * A number that only grows, such as a role or a read position. Merge is `max`, which is
 * commutative, associative and idempotent. A delta is the new number.
 */
import type { StateType } from "./lattice.ts";
import { countValue, stateCodec } from "./state-codec.ts";

/** Whole numbers from 0 to 2^53 − 1. */
export const maxRegister: StateType<number> = {
  bottom: 0,
  merge: (a, b) => (a >= b ? a : b),
  valueOf: (state) => state,
  ...stateCodec<number>(countValue.write, countValue.read),
};
