/**
 * Stores the operations of item-fields.ts as a tail that is never compacted, so that a tab can read
 * only those that are new to it.
 */
import { itemFieldsKind } from "../catalog/item-fields.ts";
import type { Writing } from "../device/kv.ts";
import { type PlacedOperation, rowsOf } from "../device/placement.ts";
import { appendUpdates, type TailUpdate } from "../device/tail-rows.ts";
import type { SpaceTag } from "../id/id.ts";

const noNonce = new Uint8Array();

export function appendItemFields(
  tx: Writing,
  space: SpaceTag,
  placed: readonly PlacedOperation[],
): Promise<void>[] {
  const rows = rowsOf(placed, (operation): TailUpdate | undefined => {
    const { id, lamport, kind, payload, timeMs, appliedAtMs } = operation;
    if (kind !== itemFieldsKind) return undefined;
    return { id, lamport, kind, payload, nonce: noNonce, timeMs, appliedAtMs };
  });
  return Array.from(rows, ([document, updates]) => appendUpdates(tx, space, document, updates));
}
