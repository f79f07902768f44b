/** Queues deleted messages for erasing.ts, in the transaction that applies the deletion. */
import { orderKey } from "../crdt/order-key.ts";
import type { Delivered, Stamp } from "../crdt/crdt.ts";
import type { Amendment } from "../crdt/op/amendment.ts";
import type { DocumentId, SpaceTag } from "../id/id.ts";
import { amendmentsOf } from "./amendment-rows.ts";
import { beginningWith } from "../device/key.ts";
import type { Kv, Writing } from "../device/kv.ts";
import { stores } from "../device/stores.ts";

export const queuedErasures = "erase";

/** Also queues reposts, and late edits of erased messages. A deletion by another device gets a `Review`. */
export async function queueErasure(
  tx: Writing,
  space: SpaceTag,
  channel: DocumentId,
  amendment: Delivered<Amendment>,
): Promise<void> {
  const { op } = amendment;
  if (op.kind === "delete" && op.message.id.replica !== amendment.id.replica) {
    putReview(tx, space, { channel, message: op.message, deletion: orderKey(amendment) });
  }
  if (op.kind !== "erase" && op.kind !== "edit" && op.kind !== "repost") return;
  const { lamport } = op.message;
  const all = op.kind === "edit" ? await amendmentsOf(tx, space, channel, lamport, lamport) : [];
  if (op.kind !== "edit" || all.some((each) => each.op.kind === "erase")) {
    tx.put(stores.expiries, [space, queuedErasures, channel, orderKey(amendment)], lamport);
  }
}

const reviews = "review";

/** A possible deletion by an owner. Its effect depends on roles. */
export interface Review {
  readonly channel: DocumentId;
  readonly message: Stamp;
  /** The operation's order key. */
  readonly deletion: string;
  /** The revision of the owners' roles at the last review. Any other text makes it due. */
  readonly reviewedFor?: string;
}

export function putReview(tx: Writing, space: SpaceTag, review: Review): void {
  tx.put(stores.expiries, [space, reviews, review.deletion], review);
}

export async function readReviews(kv: Kv, space: SpaceTag): Promise<Review[]> {
  const range = beginningWith(space, reviews);
  const rows = await kv.read([stores.expiries], (tx) => tx.range(stores.expiries, range));
  return rows.map(({ value }) => value as Review);
}
