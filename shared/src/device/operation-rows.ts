/**
 * Stores raw operations, keyed by their position in the total order. They belong to small documents
 * that are evaluated from all their operations (membership, settings), or are of unknown kinds and
 * deferred until a newer version can apply them.
 */
import { type OrderKey, orderKey } from "../crdt/order-key.ts";
import type { Stamp } from "../crdt/crdt.ts";
import type { DocumentId, SpaceTag } from "../id/id.ts";
import { beginningWith, partOf } from "./key.ts";
import type { Reading, Writing } from "./kv.ts";
import type { Dependency } from "./store.ts";
import { stores } from "./stores.ts";

export interface KeptOperation extends Stamp {
  readonly kind: number;
  readonly payload: Uint8Array;
  /** The hash of its entry. */
  readonly hash: Uint8Array;
  /** The dependencies of its entry. The log's previous entry is implied. */
  readonly deps: readonly Dependency[];
  /** The author's last known wall clock, for display. */
  readonly timeMs: number | undefined;
  readonly appliedAtMs: number;
}

/** An operation of unknown kind, and the document it is for. */
export interface DeferredOperation extends KeptOperation {
  readonly document: DocumentId;
}

export function putOperation(
  tx: Writing,
  store: "operations" | "parked",
  space: SpaceTag,
  document: DocumentId,
  operation: KeptOperation,
): void {
  tx.put(store, [space, document, orderKey(operation)], operation);
}

/** A document's operations, in the total order. */
export async function operationsOf(
  tx: Reading,
  space: SpaceTag,
  document: DocumentId,
): Promise<KeptOperation[]> {
  const rows = await tx.range(stores.operations, beginningWith(space, document));
  return rows.map(({ value }) => value as KeptOperation);
}

/** The deferred operations, sorted by document and then by the total order. */
export async function deferredOperations(
  tx: Reading,
  space: SpaceTag,
): Promise<DeferredOperation[]> {
  const rows = await tx.range(stores.deferred, beginningWith(space));
  return rows.map(({ key, value }) => ({
    ...(value as KeptOperation),
    document: partOf<DocumentId>(key, 1),
  }));
}

export function releaseDeferred(
  tx: Writing,
  space: SpaceTag,
  { document, ...operation }: DeferredOperation,
): void {
  const key: OrderKey = orderKey(operation);
  tx.delete(stores.deferred, [space, document, key]);
}
