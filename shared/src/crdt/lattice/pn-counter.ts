/**
 * A counter that can increase and decrease: the difference of two grow-only counters, `added` and
 * `taken` (Shapiro et al., INRIA RR-7506, 2011, specification 7). The two merge independently. The
 * value is exact within ±(2^53 − 1) and is clamped beyond that.
 */
import { readVector, writeVector } from "../../clock/version-vector.ts";
import type { ReplicaId } from "../../id/id.ts";
import { gCounter, type GCounterState, saturated, sumOf } from "./g-counter.ts";
import type { StateType } from "./lattice.ts";
import { stateCodec, stateLimits } from "./state-codec.ts";

export interface PnCounterState {
  readonly added: GCounterState;
  readonly taken: GCounterState;
}

export const pnCounter = {
  bottom: { added: gCounter.bottom, taken: gCounter.bottom },
  merge: (a, b) => ({
    added: gCounter.merge(a.added, b.added),
    taken: gCounter.merge(a.taken, b.taken),
  }),
  valueOf: ({ added, taken }) => saturated(sumOf(added.values()) - sumOf(taken.values())),
  ...stateCodec<PnCounterState>(
    (writer, { added, taken }) => {
      writeVector(writer, added);
      writeVector(writer, taken);
    },
    (reader) => ({
      added: readVector(reader, stateLimits.replicasMax),
      taken: readVector(reader, stateLimits.replicasMax),
    }),
  ),

  /** Returns the delta of adding the signed integer `by`. Throws like `gCounter`. */
  add(state: PnCounterState, replica: ReplicaId, by: number): PnCounterState {
    return by >= 0
      ? { added: gCounter.increment(state.added, replica, by), taken: gCounter.bottom }
      : { added: gCounter.bottom, taken: gCounter.increment(state.taken, replica, -by) };
  },
} satisfies StateType<PnCounterState, number> & Record<string, unknown>;
