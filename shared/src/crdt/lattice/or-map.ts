/**
 * An observed-remove map whose values are CRDTs: registers, sets, counters or other maps (Almeida
 * et al., JPDC 2018; the map in Riak). All values share one causal context, so removing a key
 * removes exactly the changes that its author had seen. A concurrent change has its own dot, so it
 * survives and keeps the key. `dot-store.ts` implements the merge.
 *
 * As in the papers, this has two consequences. A key exists only while its value is non-empty, so
 * removing the last element of a nested set removes the key. And a key that is removed and added
 * again starts empty, but changes concurrent with the removal reappear beside the new ones.
 */
import { type Causal, causal, type CausalType, dotMap, replacing } from "./dot-store.ts";
import { assertKey } from "./state-codec.ts";

export type OrMapStore<Nested> = ReadonlyMap<string, Nested>;
export type OrMapState<Nested> = Causal<OrMapStore<Nested>>;

export const orMap = <Nested, Value>(nested: CausalType<Nested, Value>) => {
  const stores = dotMap(nested.stores);
  const read = (store: OrMapStore<Nested>): ReadonlyMap<string, Value> =>
    new Map(Array.from(store, ([key, inner]) => [key, nested.read(inner)]));
  return {
    ...causal(stores, read),

    /**
     * Returns the delta of a change under `key`. `mutator` returns the delta of the nested type.
     * Throws a `RangeError` if the key exceeds `stateLimits`.
     */
    update(
      { store, context }: OrMapState<Nested>,
      key: string,
      mutator: (state: Causal<Nested>) => Causal<Nested>,
    ): OrMapState<Nested> {
      assertKey(key);
      const delta = mutator({ store: store.get(key) ?? nested.stores.empty, context });
      const left = nested.stores.isEmpty(delta.store) ? [] : [[key, delta.store] as const];
      return { store: new Map(left), context: delta.context };
    },

    remove({ store }: OrMapState<Nested>, key: string): OrMapState<Nested> {
      const inner = store.get(key);
      const observed = inner === undefined ? [] : nested.stores.dots(inner);
      return replacing(stores, stores.empty, observed);
    },
  } satisfies CausalType<OrMapStore<Nested>, ReadonlyMap<string, Value>> & Record<string, unknown>;
};
