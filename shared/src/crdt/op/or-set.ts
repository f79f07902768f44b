/**
 * An operation-based set in which an add wins over a concurrent removal (Shapiro et al.,
 * "Conflict-free Replicated Data Types", SSS 2011). Each add tags its element with the operation's
 * id. Both adds and removals delete the tags that their author saw. Concurrent operations commute,
 * because neither can delete the other's tag.
 *
 * Causal delivery makes tombstones unnecessary. But a dishonest author could list a tag that has
 * not arrived, making the result depend on the order. Such tags are remembered, so replicas always
 * converge.
 */
import { compareIds, type Delivered, keyOfId, type OpBased, type OpId } from "../crdt.ts";
import type { ReplicaId } from "../../id/id.ts";

export interface OrSetOperation {
  readonly kind: "add" | "remove";
  readonly element: string;
  /** The tags of the element that the author saw. */
  readonly observed: readonly OpId[];
}

export class OrSet implements OpBased<OrSetOperation, ReadonlySet<string>> {
  readonly #tagsByElement = new Map<string, Map<string, OpId>>();
  /** The newest operation applied from each author. An author's operations arrive in order. */
  readonly #newest = new Map<ReplicaId, OpId>();
  /** For each tag that was deleted before it arrived, the elements that it was deleted from. */
  readonly #early = new Map<string, Set<string>>();

  get value(): ReadonlySet<string> {
    return new Set(this.#tagsByElement.keys());
  }

  /** The number of tags that were deleted but have not arrived. It is 0 among honest members. */
  get early(): number {
    return this.#early.size;
  }

  /** Returns, without applying it, the operation that adds `element`. */
  add(element: string): OrSetOperation {
    return { kind: "add", element, observed: this.#tagsOf(element) };
  }

  /** Undefined if there is nothing to remove. */
  remove(element: string): OrSetOperation | undefined {
    const observed = this.#tagsOf(element);
    return observed.length === 0 ? undefined : { kind: "remove", element, observed };
  }

  apply({ id, op }: Delivered<OrSetOperation>): void {
    this.#newest.set(id.replica, id);
    const tags = this.#tagsByElement.get(op.element) ?? new Map<string, OpId>();
    for (const tag of op.observed) {
      if (!tags.delete(keyOfId(tag)) && !this.#hasArrived(tag))
        this.#rememberEarly(tag, op.element);
    }
    const key = keyOfId(id);
    const isAlreadyRemoved = this.#early.get(key)?.has(op.element) === true;
    this.#early.delete(key);
    if (op.kind === "add" && !isAlreadyRemoved) tags.set(key, id);
    if (tags.size === 0) this.#tagsByElement.delete(op.element);
    else this.#tagsByElement.set(op.element, tags);
  }

  #tagsOf(element: string): readonly OpId[] {
    return [...(this.#tagsByElement.get(element)?.values() ?? [])].sort(compareIds);
  }

  #hasArrived(tag: OpId): boolean {
    const newest = this.#newest.get(tag.replica);
    return newest !== undefined && compareIds(tag, newest) <= 0;
  }

  #rememberEarly(tag: OpId, element: string): void {
    const key = keyOfId(tag);
    const elements = this.#early.get(key);
    if (elements === undefined) this.#early.set(key, new Set([element]));
    else elements.add(element);
  }
}
