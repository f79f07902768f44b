/**
 * A list CRDT: Fugue (Weidner and Kleppmann, "The art of the fugue: minimizing interleaving in
 * collaborative text editing", arXiv 2305.00583, 2023). Each element is a left or right child of
 * the element that it was inserted next to, and the list is the tree's in-order traversal.
 * Concurrent insertions at one position form separate subtrees, so they do not interleave.
 *
 * Concurrent operations commute: an insertion states its position in the tree, siblings are ordered
 * by id, and a deletion is permanent and leaves a tombstone. The nodes and deleted ids only grow,
 * so the list also works as a state-based CRDT that merges by union.
 *
 * A node whose parent is missing waits for it, which only a dishonest author can cause. Lookup by
 * index is linear, so use notes for long text.
 */
import {
  compareIds,
  type Delivered,
  keyOfId,
  type OpBased,
  type OpId,
  type StateBased,
} from "../crdt.ts";

export type Side = "left" | "right";

export type ListOperation<Value> =
  | {
      readonly kind: "insert";
      /** Undefined means the root, whose children are all on the right. */
      readonly parent: OpId | undefined;
      readonly side: Side;
      readonly value: Value;
    }
  | { readonly kind: "delete"; readonly target: OpId };

export interface ListElement<Value> {
  readonly id: OpId;
  readonly parent: OpId | undefined;
  readonly side: Side;
  /** Undefined if the element is deleted. */
  readonly value: Value | undefined;
}

/** Plain data, safe for structured cloning. Both lists are sorted by id. */
export interface ListState<Value> {
  readonly elements: readonly ListElement<Value>[];
  /** Deleted before they were inserted, which causal delivery rules out. */
  readonly deletedEarly: readonly OpId[];
}

/** A tree node. `before` and `after` link it into the list once its parent is known. */
interface Node<Value> {
  /** Undefined for the root. */
  readonly id: OpId | undefined;
  readonly parent: OpId | undefined;
  readonly side: Side;
  value: Value | undefined;
  /** The children on each side, sorted by id. */
  readonly left: Node<Value>[];
  readonly right: Node<Value>[];
  before: Node<Value> | undefined;
  after: Node<Value> | undefined;
}

/** Values are never undefined. */
export class List<Value extends {}>
  implements
    OpBased<ListOperation<Value>, readonly Value[]>,
    StateBased<ListState<Value>, readonly Value[]>
{
  readonly #root: Node<Value> = newNode<Value>(undefined, undefined, "right", undefined);
  readonly #nodesByKey = new Map<string, Node<Value>>();
  readonly #waitingByParent = new Map<string, Node<Value>[]>();
  readonly #deletedEarly = new Map<string, OpId>();

  get value(): readonly Value[] {
    const values: Value[] = [];
    for (let node = this.#root.after; node !== undefined; node = node.after) {
      if (node.value !== undefined) values.push(node.value);
    }
    return values;
  }

  /** The number of elements whose parent is missing. It is 0 among honest members. */
  get waiting(): number {
    let count = 0;
    for (const nodes of this.#waitingByParent.values()) count += nodes.length;
    return count;
  }

  get state(): ListState<Value> {
    const elements: ListElement<Value>[] = [];
    for (const { id, parent, side, value } of this.#nodesByKey.values()) {
      if (id !== undefined) elements.push({ id, parent, side, value });
    }
    return {
      elements: elements.sort((a, b) => compareIds(a.id, b.id)),
      deletedEarly: [...this.#deletedEarly.values()].sort(compareIds),
    };
  }

  /**
   * Returns, without applying it, the operation that inserts `value` at `index`. Throws a
   * `RangeError` if `index` is past the end.
   */
  insert(index: number, value: Value): ListOperation<Value> {
    const before = index === 0 ? this.#root : this.#nodeAt(index - 1);
    // The next node in tree order, including tombstones.
    const next = before.after;
    return before.right.length === 0 || next === undefined
      ? { kind: "insert", parent: before.id, side: "right", value }
      : { kind: "insert", parent: next.id, side: "left", value };
  }

  /** The operation that deletes the element at `index`. Throws a `RangeError` if there is none. */
  delete(index: number): ListOperation<Value> {
    const { id } = this.#nodeAt(index);
    if (id === undefined) throw new Error("the root is not an element");
    return { kind: "delete", target: id };
  }

  apply({ id, op }: Delivered<ListOperation<Value>>): void {
    if (op.kind === "insert") this.#add({ id, parent: op.parent, side: op.side, value: op.value });
    else this.#delete(op.target);
  }

  merge({ elements, deletedEarly }: ListState<Value>): void {
    for (const element of elements) this.#add(element);
    for (const id of deletedEarly) this.#delete(id);
  }

  #nodeAt(index: number): Node<Value> {
    let left = index;
    for (let node = this.#root.after; node !== undefined; node = node.after) {
      if (node.value !== undefined && left-- === 0) return node;
    }
    throw new RangeError(`there is no element at index ${index}`);
  }

  #delete(id: OpId): void {
    const key = keyOfId(id);
    const node = this.#nodesByKey.get(key);
    if (node === undefined) this.#deletedEarly.set(key, id);
    else node.value = undefined;
  }

  #add({ id, parent, side, value }: ListElement<Value>): void {
    const key = keyOfId(id);
    const held = this.#nodesByKey.get(key);
    if (held !== undefined) {
      if (value === undefined) held.value = undefined;
      return;
    }
    const left = this.#deletedEarly.delete(key) ? undefined : value;
    const node = newNode(id, parent, parent === undefined ? "right" : side, left);
    this.#nodesByKey.set(key, node);
    // Iterate instead of recursing, because a chain of nodes can be as long as a text.
    const ready = [node];
    for (let next = ready.pop(); next !== undefined; next = ready.pop()) {
      if (!this.#place(next)) continue;
      // Arrival order is usually id order, so siblings are appended without shifting.
      for (const waiting of this.#takeWaiting(next).toReversed()) ready.push(waiting);
    }
  }

  /** Links the node into the list. Returns false if it must wait for its parent. */
  #place(node: Node<Value>): boolean {
    const parent = this.#parentOf(node);
    if (parent === undefined) return false;
    const siblings = parent[node.side];
    const at = placeAmong(siblings, node);
    const elder = siblings[at - 1];
    const younger = siblings[at];
    siblings.splice(at, 0, node);
    if (elder !== undefined) linkAfter(endOf(elder), node);
    else if (node.side === "right") linkAfter(parent, node);
    else {
      const next = younger === undefined ? parent : beginningOf(younger);
      linkAfter(next.before ?? this.#root, node);
    }
    return true;
  }

  /** Returns the parent. If that is not placed yet, queues the node and returns undefined. */
  #parentOf(node: Node<Value>): Node<Value> | undefined {
    if (node.parent === undefined) return this.#root;
    const key = keyOfId(node.parent);
    const parent = this.#nodesByKey.get(key);
    if (parent?.before !== undefined) return parent;
    const waiting = this.#waitingByParent.get(key);
    if (waiting === undefined) this.#waitingByParent.set(key, [node]);
    else waiting.push(node);
    return undefined;
  }

  #takeWaiting(parent: Node<Value>): readonly Node<Value>[] {
    if (parent.id === undefined) return [];
    const key = keyOfId(parent.id);
    const waiting = this.#waitingByParent.get(key) ?? [];
    this.#waitingByParent.delete(key);
    return waiting;
  }
}

const newNode = <Value>(
  id: OpId | undefined,
  parent: OpId | undefined,
  side: Side,
  value: Value | undefined,
): Node<Value> => ({
  id,
  parent,
  side,
  value,
  left: [],
  right: [],
  before: undefined,
  after: undefined,
});

/** The node's index among its siblings, found by binary search. */
function placeAmong<Value>(siblings: readonly Node<Value>[], { id }: Node<Value>): number {
  let from = 0;
  for (let to = siblings.length; from < to;) {
    const middle = (from + to) >>> 1;
    const sibling = siblings[middle]?.id;
    if (sibling === undefined || id === undefined) throw new Error("the root has no siblings");
    if (compareIds(sibling, id) < 0) from = middle + 1;
    else to = middle;
  }
  return from;
}

/** The last node of a subtree, in list order. */
function endOf<Value>(node: Node<Value>): Node<Value> {
  let end = node;
  for (let next = end.right.at(-1); next !== undefined; next = end.right.at(-1)) end = next;
  return end;
}

/** The first node of a subtree. */
function beginningOf<Value>(node: Node<Value>): Node<Value> {
  let first = node;
  for (let next = first.left[0]; next !== undefined; next = first.left[0]) first = next;
  return first;
}

function linkAfter<Value>(before: Node<Value>, node: Node<Value>): void {
  node.before = before;
  node.after = before.after;
  if (before.after !== undefined) before.after.before = node;
  before.after = node;
}
