/**
 * Adapts the state-based CRDTs of docs/design/crdts.md to the lab (the sync simulator), with random
 * edits and display formats. Devices exchange whole states.
 */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { keyOfId, type OpId } from "@skein/shared/crdt/crdt.ts";
import { embeddedCounter } from "@skein/shared/crdt/lattice/embedded-counter.ts";
import { gCounter } from "@skein/shared/crdt/lattice/g-counter.ts";
import { gSet } from "@skein/shared/crdt/lattice/g-set.ts";
import { Replicated, type StateType } from "@skein/shared/crdt/lattice/lattice.ts";
import { lwwMap } from "@skein/shared/crdt/lattice/lww-map.ts";
import { lwwRegister } from "@skein/shared/crdt/lattice/lww-register.ts";
import { maxRegister } from "@skein/shared/crdt/lattice/max-register.ts";
import { mvRegister } from "@skein/shared/crdt/lattice/mv-register.ts";
import { orMap } from "@skein/shared/crdt/lattice/or-map.ts";
import { orSet } from "@skein/shared/crdt/lattice/or-set.ts";
import { pnCounter } from "@skein/shared/crdt/lattice/pn-counter.ts";
import { textValue } from "@skein/shared/crdt/lattice/state-codec.ts";
import { listCodec } from "@skein/shared/crdt/op/list-codec.ts";
import { List, type ListOperation, type ListState } from "@skein/shared/crdt/op/list.ts";
import type { EditInput } from "./edit-input.ts";
import type { StateKind } from "./scenario.ts";
import { inRows, inWords, type Shown } from "./shown-value.ts";

export interface StateValue {
  readonly shown: Shown;
  /** The canonical encoding of the whole state. */
  readonly bytes: Uint8Array<ArrayBuffer>;
  /** Applies an edit. Returns the size of its delta in bytes. */
  change(by: OpId, input: EditInput): number;
  /** Merges a remote state. Returns false if it is malformed. */
  merge(bytes: Uint8Array): boolean;
}

const latest = lwwRegister(textValue);
const atOnce = mvRegister(textValue);
const settings = lwwMap(textValue);
const tallies = orMap(embeddedCounter);

/** The list also works as a state-based type (op/list.ts). */
export const listType: StateType<ListState<string>, readonly string[]> = {
  bottom: { elements: [], deletedEarly: [] },
  merge: (one, two) => listOf(one, two).state,
  valueOf: (state) => listOf(state).value,
  ...listCodec(textValue),
};

function listOf(...states: readonly ListState<string>[]): List<string> {
  const all = new List<string>();
  for (const state of states) all.merge(state);
  return all;
}

export const newState: Readonly<Record<StateKind, () => StateValue>> = {
  maximum: () =>
    new StateAdapter(
      maxRegister,
      (state, _, input) => input.number ?? state + input.between(1, 5),
      (value) => inWords([String(value)]),
    ),
  latest: () =>
    new StateAdapter(
      latest,
      (state, id, input) => latest.write({ id, lamport: (state?.lamport ?? 0) + 1 }, input.words),
      (value) => inWords(value === undefined ? [] : [value]),
    ),
  "at-once": () =>
    new StateAdapter(
      atOnce,
      (state, { replica }, input) => atOnce.write(state, replica, input.words),
      (values) => inRows([...values].sort()),
    ),
  upwards: () =>
    new StateAdapter(
      gCounter,
      (state, { replica }, input) =>
        gCounter.increment(state, replica, Math.abs(input.number ?? 1)),
      (value) => inWords([String(value)]),
    ),
  counter: () =>
    new StateAdapter(
      pnCounter,
      (state, { replica }, input) =>
        pnCounter.add(state, replica, input.number ?? (input.isLikely(0.3) ? -1 : 1)),
      (value) => inWords([String(value)]),
    ),
  growing: () =>
    new StateAdapter(
      gSet,
      (state, _, input) => gSet.add(state, input.words),
      (value) => inRows([...value].sort()),
    ),
  set: () =>
    new StateAdapter(
      orSet,
      (state, { replica }, input) => {
        const old = input.tired(orSet.valueOf(state));
        return old === undefined ? orSet.add(state, replica, input.word) : orSet.remove(state, old);
      },
      (value) => inWords([...value].sort()),
    ),
  map: () =>
    new StateAdapter(
      settings,
      (state, id, input) => {
        const lamport = Math.max(0, ...Array.from(state.values(), (each) => each.lamport)) + 1;
        const old = input.tired(settings.valueOf(state).keys());
        const [key, value] = old === undefined ? input.pair : [old, undefined];
        return settings.set({ id, lamport }, key, value);
      },
      (value) => inRows(Array.from(value, (entry) => entry.join(": ")).sort()),
    ),
  tallies: () =>
    new StateAdapter(
      tallies,
      (state, { replica }, input) => {
        const old = input.tired(tallies.valueOf(state).keys());
        if (old !== undefined) return tallies.remove(state, old);
        return tallies.update(state, input.word, (inner) => embeddedCounter.add(inner, replica, 1));
      },
      (value) => inRows(Array.from(value, (entry) => entry.join(": ")).sort()),
    ),
  list: () =>
    new StateAdapter(
      listType,
      (state, id, input) =>
        editList(state, id, (list) => {
          const { length } = list.value;
          const old = input.tired(list.value.keys());
          return old === undefined
            ? list.insert(input.between(0, length), input.word)
            : list.delete(old);
        }),
      inRows,
    ),
};

/** Returns the delta of an edit to a list. */
export function editList(
  state: ListState<string>,
  id: OpId,
  edit: (list: List<string>) => ListOperation<string>,
): ListState<string> {
  const op = edit(listOf(state));
  if (op.kind === "insert") return { ...listType.bottom, elements: [{ id, ...op }] };
  const target = keyOfId(op.target);
  const element = state.elements.find((each) => keyOfId(each.id) === target);
  const elements = element === undefined ? [] : [{ ...element, value: undefined }];
  return { ...listType.bottom, elements };
}

class StateAdapter<State, Value> implements StateValue {
  readonly #type: StateType<State, Value>;
  readonly #replicated: Replicated<State, Value>;
  readonly #mutate: (state: State, by: OpId, input: EditInput) => State;
  readonly #show: (value: Value) => Shown;

  constructor(
    type: StateType<State, Value>,
    mutate: (state: State, by: OpId, input: EditInput) => State,
    show: (value: Value) => Shown,
  ) {
    this.#type = type;
    this.#replicated = new Replicated(type);
    this.#mutate = mutate;
    this.#show = show;
  }

  get shown(): Shown {
    return this.#show(this.#replicated.value);
  }

  get bytes(): Uint8Array<ArrayBuffer> {
    return this.#type.encode(this.#replicated.state);
  }

  change(by: OpId, input: EditInput): number {
    const delta = this.#replicated.change((state) => this.#mutate(state, by, input));
    return this.#type.encode(delta).length;
  }

  merge(bytes: Uint8Array): boolean {
    const state = this.#type.decode(bytes);
    if (isMalformed(state)) return false;
    this.#replicated.merge(state);
    return true;
  }
}
