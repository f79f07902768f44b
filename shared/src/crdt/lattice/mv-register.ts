/**
 * A multi-value register, which keeps concurrent writes (DeCandia et al., "Dynamo: Amazon's highly
 * available key-value store", SOSP 2007; in the form of Almeida et al., JPDC 2018). A write
 * replaces all values that its author saw. Concurrent values remain until a later write replaces
 * them. `dot-store.ts` implements the merge.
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
import type { ValueCodec } from "./state-codec.ts";

export type MvRegisterStore<Value> = readonly Dotted<Value>[];
export type MvRegisterState<Value> = Causal<MvRegisterStore<Value>>;

/** The value lists the latest writes in dot order. Concurrent ones all appear, even if equal. */
export const mvRegister = <Value>(values: ValueCodec<Value>) => {
  const stores = dotFun(values);
  return {
    ...causal(stores, (store): readonly Value[] => store.map(({ value }) => value)),

    write: (
      { store, context }: MvRegisterState<Value>,
      replica: ReplicaId,
      value: Value,
    ): MvRegisterState<Value> =>
      replacing(stores, [{ ...nextDot(context, replica), value }], store),

    clear: ({ store }: MvRegisterState<Value>): MvRegisterState<Value> =>
      replacing(stores, stores.empty, store),
  } satisfies CausalType<MvRegisterStore<Value>, readonly Value[]> & Record<string, unknown>;
};
