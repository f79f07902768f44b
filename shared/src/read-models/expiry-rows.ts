/**
 * Stores the schedule of disappearing entries: one row per entry, keyed by its due time.
 * expiring.ts erases the entries. A `PendingRelayErasure` row may then take the row's place until a relay has
 * erased the entry too.
 */
import { type Expiry, expiresAtMs } from "../crdt/op/expiry.ts";
import type { DocumentId, ReplicaId, SpaceTag } from "../id/id.ts";
import type { Writing } from "../device/kv.ts";
import type { KeptOperation } from "../device/operation-rows.ts";
import { stores } from "../device/stores.ts";

export interface DueEntry {
  readonly dueMs: number;
  readonly replica: ReplicaId;
  readonly seq: number;
  readonly document: DocumentId;
}

export function putExpiry(
  tx: Writing,
  space: SpaceTag,
  document: DocumentId,
  { id, appliedAtMs }: KeptOperation,
  expiry: Expiry,
): void {
  const dueMs = expiresAtMs(expiry, appliedAtMs);
  tx.put(stores.expiries, [space, dueMs, id.replica, id.seq], document);
}

/** An entry that this device has erased, and that a relay presumably still stores. */
export interface PendingRelayErasure {
  readonly replica: ReplicaId;
  readonly seq: number;
  readonly hash: Uint8Array;
  /** The expiry time by the author's clock, which a relay compares with its own. */
  readonly dueMs: number;
}
