/** Finds the entries that are due to be erased, here and at the relay. */
import { dayMs } from "../crdt/op/expiry.ts";
import type { DocumentId, ReplicaId, SpaceTag } from "../id/id.ts";
import { partOf } from "../device/key.ts";
import type { Kv, Reading, Writing } from "../device/kv.ts";
import { stores } from "../device/stores.ts";
import type { DueEntry, PendingRelayErasure } from "./expiry-rows.ts";

/** Up to `limit` entries that are due at `nowMs`, oldest first. */
export async function dueEntries(
  tx: Reading,
  space: SpaceTag,
  nowMs: number,
  limit?: number,
): Promise<DueEntry[]> {
  const range = {
    from: [space],
    before: [space, nowMs + 1],
    ...(limit !== undefined && { limit }),
  };
  const rows = await tx.range(stores.expiries, range);
  return rows.map(({ key, value }) => ({
    dueMs: partOf<number>(key, 1),
    replica: partOf<ReplicaId>(key, 2),
    seq: partOf<number>(key, 3),
    document: value as DocumentId,
  }));
}

/** The earliest due time, or undefined if no entry is scheduled. */
export const nextExpiryMs = (kv: Kv, space: SpaceTag): Promise<number | undefined> =>
  kv.read([stores.expiries], async (tx) => {
    // The empty string sorts after all numbers.
    const times = { from: [space], before: [space, ""], limit: 1 };
    const [first] = await tx.range(stores.expiries, times);
    return first && partOf<number>(first.key, 1);
  });

export const deleteExpiry = (
  tx: Writing,
  space: SpaceTag,
  { dueMs, replica, seq }: DueEntry,
): void => tx.delete(stores.expiries, [space, dueMs, replica, seq]);

/** Reschedules the entry for `untilMs`. */
export function postponeExpiry(
  tx: Writing,
  space: SpaceTag,
  entry: DueEntry,
  untilMs: number,
): void {
  deleteExpiry(tx, space, entry);
  tx.put(stores.expiries, [space, untilMs, entry.replica, entry.seq], entry.document);
}

const relayErasurePrefix = "left";

export const putRelayErasure = (
  tx: Writing,
  space: SpaceTag,
  { dueMs, replica, seq, hash }: PendingRelayErasure,
): void => tx.put(stores.expiries, [space, relayErasurePrefix, dueMs, replica, seq], hash);

/** Pending relay erasures, oldest first, limited to those due within a day of the oldest. */
export async function dueRelayErasures(
  kv: Kv,
  space: SpaceTag,
  nowMs: number,
  limit: number,
): Promise<readonly PendingRelayErasure[]> {
  const range = {
    from: [space, relayErasurePrefix],
    before: [space, relayErasurePrefix, nowMs + 1],
    limit,
  };
  const rows = await kv.read([stores.expiries], (tx) => tx.range(stores.expiries, range));
  const entries = rows.map(({ key, value }) => ({
    dueMs: partOf<number>(key, 2),
    replica: partOf<ReplicaId>(key, 3),
    seq: partOf<number>(key, 4),
    hash: value as Uint8Array,
  }));
  return entries.filter(({ dueMs }) => dueMs < (entries[0]?.dueMs ?? 0) + dayMs);
}

/** Called after a relay has erased the entries. */
export const deleteRelayErasures = (
  kv: Kv,
  space: SpaceTag,
  entries: readonly PendingRelayErasure[],
): Promise<void> =>
  kv.write([stores.expiries], "relaxed", async (tx) => {
    for (const { dueMs, replica, seq } of entries)
      tx.delete(stores.expiries, [space, relayErasurePrefix, dueMs, replica, seq]);
  });
