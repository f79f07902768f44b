/**
 * The interfaces of state-based CRDTs. A `Lattice` is a join semilattice over immutable states: a
 * least state and a merge function. A `StateType` adds an encoding and a readable value.
 * `Replicated` adapts one to the `StateBased` contract.
 *
 * Every type in this folder is a *delta state* type (Almeida, Shoker and Baquero, "Delta state
 * replicated data types", JPDC 2018). A mutator is a pure function that returns a small state, the
 * delta, and `merge(state, delta)` is the new state. Like any state, deltas may be merged, lost,
 * duplicated and reordered.
 */
import type { Malformed } from "../../bytes/malformed.ts";
import type { StateBased } from "../crdt.ts";

export interface Lattice<State> {
  /** Merging it changes nothing. */
  readonly bottom: State;
  /** Commutative, associative and idempotent. May return either argument, and mutates neither. */
  readonly merge: (a: State, b: State) => State;
}

/** The canonical encoding of a state, which starts with a format version byte. */
export interface StateCodec<State> {
  /** Equal states give equal bytes. */
  readonly encode: (state: State) => Uint8Array<ArrayBuffer>;
  /** Accepts only bytes that `encode` would produce. */
  readonly decode: (bytes: Uint8Array) => State | Malformed;
}

export interface StateType<State, Value = State> extends Lattice<State>, StateCodec<State> {
  /** The value that the application sees. */
  readonly valueOf: (state: State) => Value;
}

/** Merges many states pairwise, so that a large state is not copied once per small delta. */
export function joinOf<State>({ bottom, merge }: Lattice<State>, states: readonly State[]): State {
  let row = states;
  while (row.length > 1) {
    const halved: State[] = [];
    for (let at = 0; at < row.length; at += 2) {
      halved.push(merge(row[at] ?? bottom, row[at + 1] ?? bottom));
    }
    row = halved;
  }
  return row[0] ?? bottom;
}

/** One replica of a state-based type. */
export class Replicated<State, Value> implements StateBased<State, Value> {
  readonly #type: StateType<State, Value>;
  #state: State;

  constructor(type: StateType<State, Value>, state: State = type.bottom) {
    this.#type = type;
    this.#state = state;
  }

  get value(): Value {
    return this.#type.valueOf(this.#state);
  }

  get state(): State {
    return this.#state;
  }

  merge(state: State): void {
    this.#state = this.#type.merge(this.#state, state);
  }

  /** Applies a change and returns its delta, to be sent to other replicas. */
  change(mutator: (state: State) => State): State {
    const delta = mutator(this.#state);
    this.merge(delta);
    return delta;
  }
}
