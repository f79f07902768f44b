/**
 * A set in which an add wins over a concurrent removal: the observed-remove set of Shapiro et al.
 * (SSS 2011), without tombstones (Bieniusa et al., "An optimized conflict-free replicated set",
 * INRIA RR-8083, 2012; in the form of Almeida et al., JPDC 2018). Each element maps to the dots
 * that added it, and a removal deletes the dots that its author saw. `dot-store.ts` implements the
 * merge.
 */
import type { ReplicaId } from "../../id/id.ts";
import { type Dot, nextDot } from "./causal-context.ts";
import { type Causal, causal, type CausalType, dotMap, dotSet, replacing } from "./dot-store.ts";
import { assertKey } from "./state-codec.ts";

export type OrSetStore = ReadonlyMap<string, readonly Dot[]>;
export type OrSetState = Causal<OrSetStore>;

const stores = dotMap(dotSet);

export const orSet = {
  ...causal(stores, (store): ReadonlySet<string> => new Set(store.keys())),

  /** Throws a `RangeError` for an element beyond `stateLimits`. */
  add({ store, context }: OrSetState, replica: ReplicaId, element: string): OrSetState {
    assertKey(element);
    // The new dot replaces older ones, so that repeated adds do not grow the state.
    const added = new Map([[element, [nextDot(context, replica)]]]);
    return replacing(stores, added, store.get(element) ?? []);
  },

  remove: ({ store }: OrSetState, element: string): OrSetState =>
    replacing(stores, stores.empty, store.get(element) ?? []),
} satisfies CausalType<OrSetStore, ReadonlySet<string>> & Record<string, unknown>;
