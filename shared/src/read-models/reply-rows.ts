/**
 * Indexes replies by their parent message. An `answer` operation (a reply link) is stored with the
 * reply (amendment-rows.ts); its row here is keyed by the parent's Lamport time. One range query
 * therefore finds all replies to a page of messages or a thread, however late they came.
 */
import { orderKey } from "../crdt/order-key.ts";
import type { Delivered, Stamp } from "../crdt/crdt.ts";
import type { Amendment } from "../crdt/op/amendment.ts";
import type { DocumentId, SpaceTag } from "../id/id.ts";
import { beginningWith } from "../device/key.ts";
import type { Key, Reading } from "../device/kv.ts";
import { stores } from "../device/stores.ts";

/** The stamp of a reply. A modified client can create a row that refers to no message. */
export interface ReplyRow extends Stamp {
  /** The parent message, as amendments refer to it. Its Lamport time is always earlier. */
  readonly answered: Stamp;
}

/** Undefined unless it is a reply link to an earlier message, which rules out cycles. */
export function replyRowOf({ id, lamport, op }: Delivered<Amendment>): ReplyRow | undefined {
  if (op.kind !== "answer" || id.index === 0 || op.message.lamport >= lamport) return undefined;
  return { id: { ...id, index: id.index - 1 }, lamport, answered: op.message };
}

export const replyRowKey = (space: SpaceTag, channel: DocumentId, reply: ReplyRow): Key => [
  space,
  channel,
  reply.answered.lamport,
  orderKey(reply),
];

/** The replies to messages with Lamport times from `first` to `last`. */
export async function repliesBetween(
  tx: Reading,
  space: SpaceTag,
  channel: DocumentId,
  first: number,
  last: number,
): Promise<ReplyRow[]> {
  const rows = await tx.range(stores.answers, {
    from: [space, channel, first],
    before: [space, channel, last + 1],
  });
  return rows.map(({ value }) => value as ReplyRow);
}

/** Up to `limit` replies by their parent's Lamport time, from a time or after a given row. */
export async function repliesAfter(
  tx: Reading,
  space: SpaceTag,
  channel: DocumentId,
  after: number | ReplyRow,
  limit: number,
): Promise<ReplyRow[]> {
  const place =
    typeof after === "number" ? [after] : [after.answered.lamport, `${orderKey(after)}\0`];
  const { before } = beginningWith(space, channel);
  const rows = await tx.range(stores.answers, { from: [space, channel, ...place], before, limit });
  return rows.map(({ value }) => value as ReplyRow);
}
