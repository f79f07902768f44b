/**
 * Stores the progress of a backfill, which scans the relay's logs for the disappearing messages
 * that a snapshot covers but omits. Installing another snapshot deletes the row.
 */
import { dayMs } from "@skein/shared/crdt/op/expiry.ts";
import type { Reading, Writing } from "@skein/shared/device/kv.ts";
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import { ownFirst } from "@skein/shared/log/branch.ts";
import type { LogHead } from "@skein/shared/log/store.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

export interface BackfillState {
  /** Random, so that work begun for an earlier snapshot is discarded. */
  readonly id: number;
  /** Every covered entry was written before this time. */
  readonly startedMs: number;
  readonly isComplete: boolean;
  /** Where each scan began, for logs whose beginning the relay had pruned. */
  readonly scannedFrom?: readonly (readonly [ReplicaId, number])[];
}

/** The logs of which this relay may hold earlier entries than were scanned. */
export const logsToRescan = (
  { scannedFrom = [] }: BackfillState,
  relay: Pick<Session, "holdsFrom">,
): ReplicaId[] =>
  scannedFrom.flatMap(([log, first]) => (relay.holdsFrom(log) < first ? [log] : []));

/** History from below a snapshot, which this device may have applied before. */
export interface BackfilledEntry extends ReadyEntry {
  readonly isBackfilled: true;
}

export const isBackfilled = (entry: ReadyEntry): entry is BackfilledEntry =>
  "isBackfilled" in entry;

/** Whether a snapshot replaces the beginning of this log. */
export const hasBase = ({ from, branch }: LogHead): boolean => from > ownFirst(branch);

export const stateIn = async (tx: Reading, space: SpaceTag): Promise<BackfillState | undefined> =>
  (await tx.get(stores.expiries, [space, "backfill"])) as BackfillState | undefined;

export const readBackfillState = ({ device, tag }: SpaceCore): Promise<BackfillState | undefined> =>
  device.kv.read([stores.expiries], (tx) => stateIn(tx, tag));

export const putState = (tx: Writing, space: SpaceTag, state: BackfillState): void =>
  tx.put(stores.expiries, [space, "backfill"], state);

/** Whether every covered message has expired, allowing a day for clocks that differ. */
export const hasOutlived = (
  { startedMs }: BackfillState,
  lifetimeDays: number,
  nowMs: number,
): boolean => nowMs > startedMs + (lifetimeDays + 1) * dayMs;
