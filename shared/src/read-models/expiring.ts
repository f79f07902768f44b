/**
 * Erases disappearing messages when they expire (docs/design/chat.md). One transaction erases the
 * entry's body from its log and undoes its effect on the read models. The leader tab does this by
 * its own clock, and it is idempotent.
 *
 * Invariant: expiry removes nothing that other entries need. An entry expires only if it has no
 * dependencies, no clock operation and only message content (`disappears`).
 */
import { expiryOf } from "../chat/amendment.ts";
import { dayMs, claimedExpiryMs } from "../crdt/op/expiry.ts";
import type { Keyring } from "../crypto/keyring.ts";
import type { ReplicaId } from "../id/id.ts";
import { DamagedEntries } from "../log/damage.ts";
import { clockKind } from "../log/plain.ts";
import { deleteCovered, readCovered } from "./covered-rows.ts";
import type { DecryptedEntry } from "../device/delivery.ts";
import type { DueEntry } from "./expiry-rows.ts";
import { dueEntries, deleteExpiry, putRelayErasure, postponeExpiry } from "./expiry-queue.ts";
import {
  type Content,
  isErasableEntry,
  erasureStores,
  eraseEntryBody,
  undo,
  undoneStores,
} from "./erasure.ts";
import type { Kv } from "../device/kv.ts";
import { decryptHeld } from "../device/decrypt-held.ts";
import type { DeviceStore } from "../device/store.ts";
import { stores } from "../device/stores.ts";

export interface ExpiringOptions {
  readonly kv: Kv;
  readonly store: DeviceStore;
  readonly keyring: Keyring;
  /**
   * Deletes related data before the entries are erased, because the tab may crash in between.
   * Resolve to false to postpone the erasure.
   */
  readonly beforeGoing?: (entries: readonly DecryptedEntry[]) => Promise<boolean>;
  /** Can delay erasure past `dueMs`, because other devices may not have the entry yet. */
  readonly goesAtMs?: (log: ReplicaId, seq: number, dueMs: number) => number;
  /** Whether this device may order a relay to erase entries of that log. The default is no. */
  readonly mayCommand?: (log: ReplicaId) => boolean;
}

/** Entries erased per transaction. Small batches let views update and other tabs write. */
const batchSize = 64;
/** The read-ahead for one entry, because the following entries are usually due too. */
const batchBytes = 16_384;

export interface Expired {
  readonly entries: readonly DecryptedEntry[];
  /** More entries may be due. */
  readonly isMore: boolean;
}

/** Whether an entry has an expiry time and can be erased. All devices get the same result. */
export const disappears = (entry: { readonly plain: Content | undefined }): boolean =>
  isErasableEntry(entry) &&
  entry.plain?.operations.some((operation) => expiryOf(operation) !== undefined) === true &&
  entry.plain.operations.every(({ kind }) => kind !== clockKind);

/** When a disappearing entry expires by its author's clock. */
export const declaredExpiryMs = ({ operations }: Content): number =>
  Math.max(...operations.flatMap((each) => expiryOf(each) ?? []).map(claimedExpiryMs));

/** Erases a batch of due entries, oldest first. Corrupted entries wait until they are repaired. */
export async function expire(options: ExpiringOptions, nowMs: number): Promise<Expired> {
  const { kv, keyring, beforeGoing, mayCommand } = options;
  const { suite, space } = keyring;
  const due = await kv.read([stores.expiries], (tx) => dueEntries(tx, space, nowMs, dueMax));
  const found = new Map<DueEntry, DecryptedEntry | undefined>();
  const read = new Map<ReplicaId, readonly DecryptedEntry[]>();
  for (const each of due) {
    if (found.size === batchSize) break;
    const { replica, seq } = each;
    const isWanted = (entry: DecryptedEntry) => entry.seq === seq;
    if (read.get(replica)?.some(isWanted) !== true) {
      const opened = await decryptUnlessCorrupted(options, replica, seq);
      if (opened === "damaged") continue;
      read.set(replica, opened);
    }
    found.set(each, read.get(replica)?.find(isWanted));
  }
  const expiring: DecryptedEntry[] = [];
  const postponed = new Map<DueEntry, number>();
  for (const [each, entry] of found) {
    if (entry?.plain === undefined || !disappears(entry)) continue;
    const goesAtMs =
      options.goesAtMs?.(entry.replica, entry.seq, declaredExpiryMs(entry.plain)) ?? 0;
    if (goesAtMs > nowMs) postponed.set(each, Math.min(goesAtMs, nowMs + dayMs));
    else expiring.push(entry);
  }
  if ((await beforeGoing?.(expiring)) === false) return { entries: [], isMore: true };
  const entries = await kv.write(
    [stores.expiries, ...erasureStores, ...undoneStores],
    "relaxed",
    async (tx) => {
      const erased: DecryptedEntry[] = [];
      for (const [each, entry] of found) {
        const untilMs = postponed.get(each);
        if (untilMs !== undefined) {
          postponeExpiry(tx, space, each, untilMs);
          continue;
        }
        deleteExpiry(tx, space, each);
        if (entry?.plain === undefined || !disappears(entry)) continue;
        await eraseEntryBody(tx, suite, space, entry.replica, entry.seq, entry.hash);
        deleteCovered(tx, space, entry);
        await undo(tx, space, entry, entry.plain);
        if (mayCommand?.(entry.replica) === true) {
          const { replica, seq, hash } = entry;
          putRelayErasure(tx, space, { replica, seq, hash, dueMs: declaredExpiryMs(entry.plain) });
        }
        erased.push(entry);
      }
      return erased;
    },
  );
  return { entries, isMore: found.size === batchSize };
}

/**
 * Returns the unexpired disappearing entries at the places that `isWithin` accepts. A snapshot
 * contains neither these entries nor their expiry times.
 */
export async function unexpiredEntries(
  options: ExpiringOptions,
  isWithin: (replica: ReplicaId, seq: number) => boolean,
  isRelevant: (entry: DecryptedEntry) => boolean = () => true,
): Promise<readonly DecryptedEntry[]> {
  const { space } = options.keyring;
  const all = await options.kv.read([stores.expiries], (tx) =>
    dueEntries(tx, space, Number.MAX_SAFE_INTEGER - 1),
  );
  const within = all.filter(({ replica, seq }) => isWithin(replica, seq));
  const found: DecryptedEntry[] = [];
  for (const [replica, rows] of Map.groupBy(within, (each) => each.replica)) {
    let readTo = 0;
    const seqs = new Set(rows.map(({ seq }) => seq).toSorted((a, b) => a - b));
    for (const seq of seqs) {
      const opened = seq > readTo ? await decryptUnlessCorrupted(options, replica, seq) : [];
      if (opened === "damaged") continue;
      readTo = opened.at(-1)?.seq ?? readTo;
      found.push(
        ...opened.filter((each) => seqs.has(each.seq) && disappears(each) && isRelevant(each)),
      );
    }
  }
  return found;
}

/** More rows are read than one batch erases, because some entries may be corrupted. */
const dueMax = 16 * batchSize;

/** Reads and decrypts stored entries, including disappearing ones pruned from the log. */
export async function decryptStored(
  options: Pick<ExpiringOptions, "kv" | "store" | "keyring">,
  replica: ReplicaId,
  seq: number,
  bytesMax: number,
): Promise<readonly DecryptedEntry[]> {
  const held = await decryptHeld(options, replica, seq, bytesMax);
  if (held.length > 0) return held;
  const covered = await readCovered(options.kv, options.keyring.space, { replica, seq });
  return covered === undefined ? [] : [covered];
}

async function decryptUnlessCorrupted(
  options: ExpiringOptions,
  replica: ReplicaId,
  seq: number,
): Promise<readonly DecryptedEntry[] | "damaged"> {
  try {
    return await decryptStored(options, replica, seq, batchBytes);
  } catch (error) {
    if (error instanceof DamagedEntries) return "damaged";
    throw error;
  }
}
