/**
 * Adds verified disappearing messages that predate a snapshot ("covered" entries) to the tables
 * that views read. Snapshots omit them, so a *backfill* fetches them from the relay.
 */
import { dayMs } from "@skein/shared/crdt/op/expiry.ts";
import { amendmentsOf } from "@skein/shared/read-models/amendment-rows.ts";
import {
  type CoveredEntry,
  coveredIn,
  putCovered,
} from "@skein/shared/read-models/covered-rows.ts";
import { readyOf } from "@skein/shared/device/delivery.ts";
import { queueErasure } from "@skein/shared/read-models/erasure-queue.ts";
import { declaredExpiryMs } from "@skein/shared/read-models/expiring.ts";
import { putRelayErasure } from "@skein/shared/read-models/expiry-queue.ts";
import type { Writing } from "@skein/shared/device/kv.ts";
import { project, projectedStores } from "@skein/shared/read-models/projection.ts";
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { type BackfilledEntry, stateIn } from "./backfill-state.ts";

const batchEntries = 256;

export interface ApplyOptions {
  readonly core: SpaceCore;
  /** Whether this device may tell the relay to erase entries of the log. */
  readonly mayCommand: (log: ReplicaId) => boolean;
  readonly onApplied: (entries: readonly ReadyEntry[]) => void;
}

/** Idempotent. It has no effect once the backfill with this `id` is replaced. */
export async function applyCovered(
  options: ApplyOptions,
  id: number,
  entries: readonly CoveredEntry[],
): Promise<void> {
  const { device, tag } = options.core;
  const sorted = entries.toSorted((a, b) => (a.plain?.lamport ?? 0) - (b.plain?.lamport ?? 0));
  // The newest batch goes first, so that no message is stored before its edits and deletion.
  while (sorted.length > 0) {
    const batch = sorted.splice(-batchEntries);
    const applied = await device.kv.write(projectedStores, "relaxed", async (tx) =>
      (await stateIn(tx, tag))?.id === id ? applyBatch(tx, options, batch) : [],
    );
    if (applied.length > 0) options.onApplied(applied);
  }
}

async function applyBatch(
  tx: Writing,
  { core, mayCommand: mayCommandErasure }: ApplyOptions,
  batch: readonly CoveredEntry[],
): Promise<ReadyEntry[]> {
  const { device, tag } = core;
  const nowMs = Math.floor(device.env.clock.now());
  const ready: BackfilledEntry[] = [];
  for (const entry of batch) {
    const { replica, seq, hash, plain } = entry;
    if (plain === undefined || (await coveredIn(tx, tag, entry)) !== undefined) continue;
    if (declaredExpiryMs(plain) <= nowMs) {
      // It may have been sent late, and then others have a day to read it.
      if (mayCommandErasure(replica))
        putRelayErasure(tx, tag, { replica, seq, hash, dueMs: nowMs + dayMs });
      continue;
    }
    const { document, lamport } = plain;
    putCovered(tx, tag, entry);
    ready.push({ ...readyOf({ entry, deps: [], named: [], lamport }, nowMs), isBackfilled: true });
    // An erasure that arrived before its message found nothing to erase.
    for (const amendment of await amendmentsOf(tx, tag, document, lamport, lamport)) {
      await queueErasure(tx, tag, document, amendment);
    }
  }
  await project(tx, tag, ready);
  return ready;
}
