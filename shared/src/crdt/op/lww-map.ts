/**
 * A last-writer-wins map: the operation-based counterpart of `lattice/lww-map.ts`. It tolerates
 * reordered and duplicated operations, and also merges whole states. It mutates in place, so a
 * write does not copy the map.
 */
import type { Delivered, OpBased, StateBased } from "../crdt.ts";
import { type LwwMapState, setKeys, later, type Written } from "../lattice/last-write.ts";

export interface SetOperation<Value> {
  readonly key: string;
  /** Undefined removes the key. */
  readonly value: Value | undefined;
}

export class LwwMap<Value>
  implements
    OpBased<SetOperation<Value>, ReadonlyMap<string, Value>>,
    StateBased<LwwMapState<Value>, ReadonlyMap<string, Value>>
{
  readonly #registersByKey: Map<string, Written<Value | undefined>>;

  constructor(state: LwwMapState<Value> = new Map()) {
    this.#registersByKey = new Map(state);
  }

  get value(): ReadonlyMap<string, Value> {
    return setKeys(this.#registersByKey);
  }

  get state(): LwwMapState<Value> {
    return new Map(this.#registersByKey);
  }

  /** The winning write for `key`. Unlike `value` and `state`, this does not copy the map. */
  get(key: string): Written<Value | undefined> | undefined {
    return this.#registersByKey.get(key);
  }

  apply({ id, lamport, op }: Delivered<SetOperation<Value>>): void {
    this.#write(op.key, { id, lamport, value: op.value });
  }

  merge(state: LwwMapState<Value>): void {
    for (const [key, register] of state) this.#write(key, register);
  }

  #write(key: string, register: Written<Value | undefined>): void {
    const held = this.#registersByKey.get(key);
    this.#registersByKey.set(key, held === undefined ? register : later(held, register));
  }
}
