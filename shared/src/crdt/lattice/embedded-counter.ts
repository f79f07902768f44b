/**
 * A counter that can be nested in a map (as in Riak; Baquero, Almeida and Lerche, "The problem with
 * embedded CRDT counters and a solution", PaPoC 2016). The state of `pn-counter.ts` only grows, so
 * it could not be removed with its key. Here each replica stores its total at one dot, and each
 * update moves it to a new dot. A removal deletes the totals that its author saw.
 *
 * The paper's anomaly applies: an update concurrent with a removal preserves that replica's whole
 * total, not just the new increment.
 */
import type { ReplicaId } from "../../id/id.ts";
import { nextDot } from "./causal-context.ts";
import {
  type Causal,
  causal,
  type CausalType,
  dotFun,
  type Dotted,
  replacing,
} from "./dot-store.ts";
import { checkedAdd, saturated, sumOf } from "./g-counter.ts";
import type { ValueCodec } from "./state-codec.ts";

/** One replica's total increments (`added`) and decrements (`taken`). */
interface Tally {
  readonly added: number;
  readonly taken: number;
}

export type EmbeddedCounterStore = readonly Dotted<Tally>[];
export type EmbeddedCounterState = Causal<EmbeddedCounterStore>;

const tally: ValueCodec<Tally> = {
  write: (writer, { added, taken }) => writer.varint(added).varint(taken),
  read: (reader) => ({ added: reader.varint(), taken: reader.varint() }),
};

const stores = dotFun(tally);
const totalOf = (store: EmbeddedCounterStore, side: keyof Tally): bigint =>
  sumOf(store.map(({ value }) => value[side]));

export const embeddedCounter = {
  ...causal(stores, (store) => saturated(totalOf(store, "added") - totalOf(store, "taken"))),

  /** `by` is an integer of either sign. Throws a `RangeError` like `gCounter`. */
  add(
    { store, context }: EmbeddedCounterState,
    replica: ReplicaId,
    by: number,
  ): EmbeddedCounterState {
    const own = store.filter((dotted) => dotted.replica === replica);
    const value = {
      added: checkedAdd(saturated(totalOf(own, "added")), Math.max(by, 0)),
      taken: checkedAdd(saturated(totalOf(own, "taken")), Math.max(-by, 0)),
    };
    return replacing(stores, [{ ...nextDot(context, replica), value }], own);
  },
} satisfies CausalType<EmbeddedCounterStore, number> & Record<string, unknown>;
