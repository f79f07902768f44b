/**
 * When which entries are gone from this device: one row for each that says how long it stays, under the time
 * at which it is due, so that whoever looks reads those and no others. expiring.ts does what they say. Then
 * another row may take its place, until a relay has let go of the entry as well.
 */
import { dayMs, type Expiry, expiresAtMs } from "../crdt/op/expiry.ts";
import type { DocumentId, ReplicaId, SpaceTag } from "../id/id.ts";
import { partOf } from "./key.ts";
import type { Kv, Reading, Writing } from "./kv.ts";
import type { KeptOperation } from "./operation-rows.ts";
import { stores } from "./stores.ts";

export interface DueEntry {
  readonly dueMs: number;
  readonly replica: ReplicaId;
  readonly seq: number;
  readonly document: DocumentId;
}

export function keepExpiry(
  tx: Writing,
  space: SpaceTag,
  document: DocumentId,
  { id, appliedAtMs }: KeptOperation,
  expiry: Expiry,
): void {
  const dueMs = expiresAtMs(expiry, appliedAtMs);
  tx.put(stores.expiries, [space, dueMs, id.replica, id.seq], document);
}

/** The first that are due at `nowMs`; the longest due first. */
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

/** Undefined if nothing here will ever be. */
export const nextExpiryMs = (kv: Kv, space: SpaceTag): Promise<number | undefined> =>
  kv.read([stores.expiries], async (tx) => {
    // Behind all numbers.
    const times = { from: [space], before: [space, ""], limit: 1 };
    const [first] = await tx.range(stores.expiries, times);
    return first && partOf<number>(first.key, 1);
  });

export const forgetExpiry = (
  tx: Writing,
  space: SpaceTag,
  { dueMs, replica, seq }: DueEntry,
): void => tx.delete(stores.expiries, [space, dueMs, replica, seq]);

/** It is looked at again then. */
export function putOff(tx: Writing, space: SpaceTag, entry: DueEntry, untilMs: number): void {
  forgetExpiry(tx, space, entry);
  tx.put(stores.expiries, [space, untilMs, entry.replica, entry.seq], entry.document);
}

/** Gone from this device; a relay has its body still, as far as is known. */
export interface LeftEntry {
  readonly replica: ReplicaId;
  readonly seq: number;
  readonly hash: Uint8Array;
  /** When it was to go by its author's clock, which a relay compares with its own. */
  readonly dueMs: number;
}

const left = "left";

export const keepLeft = (
  tx: Writing,
  space: SpaceTag,
  { dueMs, replica, seq, hash }: LeftEntry,
): void => tx.put(stores.expiries, [space, left, dueMs, replica, seq], hash);

/** The longest due first; only such as were to go within one day. */
export async function leftEntries(
  kv: Kv,
  space: SpaceTag,
  nowMs: number,
  limit: number,
): Promise<readonly LeftEntry[]> {
  const range = { from: [space, left], before: [space, left, nowMs + 1], limit };
  const rows = await kv.read([stores.expiries], (tx) => tx.range(stores.expiries, range));
  const entries = rows.map(({ key, value }) => ({
    dueMs: partOf<number>(key, 2),
    replica: partOf<ReplicaId>(key, 3),
    seq: partOf<number>(key, 4),
    hash: value as Uint8Array,
  }));
  return entries.filter(({ dueMs }) => dueMs < (entries[0]?.dueMs ?? 0) + dayMs);
}

/** A relay has let go of them. */
export const forgetLeft = (kv: Kv, space: SpaceTag, entries: readonly LeftEntry[]): Promise<void> =>
  kv.write([stores.expiries], "relaxed", async (tx) => {
    for (const { dueMs, replica, seq } of entries)
      tx.delete(stores.expiries, [space, left, dueMs, replica, seq]);
  });
