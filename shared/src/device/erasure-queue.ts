/** Queues erasures in the transaction that applies them. erasing.ts works through the queue. */
import { orderKey } from "../chat/order-key.ts";
import type { Delivered } from "../crdt/crdt.ts";
import type { Amendment } from "../crdt/op/amendment.ts";
import type { DocumentId, SpaceTag } from "../id/id.ts";
import { amendmentsOf } from "./amendment-rows.ts";
import type { Writing } from "./kv.ts";
import { stores } from "./stores.ts";

export const queuedErasures = "erase";

/** Also for an edit that arrives after its message was erased. Other amendments are ignored. */
export async function queueErasure(
  tx: Writing,
  space: SpaceTag,
  channel: DocumentId,
  amendment: Delivered<Amendment>,
): Promise<void> {
  const { op } = amendment;
  if (op.kind !== "erase" && op.kind !== "edit") return;
  const { lamport } = op.message;
  const all = await amendmentsOf(tx, space, channel, lamport, lamport);
  if (all.some((each) => each.op.kind === "erase")) {
    tx.put(stores.expiries, [space, queuedErasures, channel, orderKey(amendment)], lamport);
  }
}
