/** Finds the parts of a channel that a snapshot has not delivered yet. */
import type { OrderKey } from "../crdt/order-key.ts";
import type { Reading } from "../device/kv.ts";
import {
  afterSegments,
  segmentPrefix,
  type PendingSegment,
  segmentName,
} from "../device/snapshot/pending-rows.ts";
import { stores } from "../device/stores.ts";
import type { DocumentId, SpaceTag } from "../id/id.ts";

/** The newest pending segment that begins below `key` (undefined: the newest of all). */
export const pendingBelow = async (
  tx: Reading,
  space: SpaceTag,
  channel: DocumentId,
  key: OrderKey | undefined,
): Promise<PendingSegment | undefined> => {
  const [row] = await tx.range(stores.pending, {
    from: [space, channel, segmentPrefix],
    before: [space, channel, key === undefined ? afterSegments : segmentName(key)],
    reverse: true,
    limit: 1,
  });
  return row?.value as PendingSegment | undefined;
};

/** The pending segment that holds `key`, or the oldest that begins above it. */
export const pendingFrom = async (
  tx: Reading,
  space: SpaceTag,
  channel: DocumentId,
  key: OrderKey,
): Promise<PendingSegment | undefined> => {
  const around = await pendingBelow(tx, space, channel, `${key}\0` as OrderKey);
  if (around !== undefined && (around.before === undefined || key < around.before)) return around;
  const [row] = await tx.range(stores.pending, {
    from: [space, channel, segmentName(key)],
    before: [space, channel, afterSegments],
    limit: 1,
  });
  return row?.value as PendingSegment | undefined;
};
