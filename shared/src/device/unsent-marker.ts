/**
 * Records which own entries have never left this device, so that they can still be cancelled.
 *
 * One row per space marks the first own entry that was never sent. It is deleted, with strict
 * durability, before any own entry is read for sending, and written again when no connection is
 * left. After a crash it therefore never marks a sent entry as unsent.
 *
 * A browser profile restored from a copy can still have a wrong marker. That shows when a peer
 * already has supposedly unsent entries. A second row then records their range until the erased
 * bodies are restored (log-repair.ts).
 */
import type { ReplicaId, SpaceTag } from "../id/id.ts";
import type { Kv, Reading, Writing } from "./kv.ts";
import { headRow } from "./segment-rows.ts";
import { stores } from "./stores.ts";

/** A row of `leadership`: own entries starting at `from` have never left this device. */
export interface UnsentMarker {
  readonly log: ReplicaId;
  readonly from: number;
}

const keyOf = (space: SpaceTag): string => `unhanded/${space}`;
const alreadySentKeyOf = (space: SpaceTag): string => `doubt/${space}`;

export const unsentMarkerIn = async (
  tx: Reading,
  space: SpaceTag,
): Promise<UnsentMarker | undefined> =>
  (await tx.get(stores.leadership, keyOf(space))) as UnsentMarker | undefined;

export const readUnsentMarker = (kv: Kv, space: SpaceTag): Promise<UnsentMarker | undefined> =>
  kv.read([stores.leadership], (tx) => unsentMarkerIn(tx, space));

/** A range of own entries that were marked as unsent, although a peer already had them. */
export interface AlreadySentRange extends UnsentMarker {
  readonly to: number;
}

export const readAlreadySentRange = (
  kv: Kv,
  space: SpaceTag,
): Promise<AlreadySentRange | undefined> =>
  kv.read(
    [stores.leadership],
    async (tx) =>
      (await tx.get(stores.leadership, alreadySentKeyOf(space))) as AlreadySentRange | undefined,
  );

/** The transaction must include `leadership`. */
export const deleteAlreadySentRange = (tx: Writing, space: SpaceTag): void =>
  tx.delete(stores.leadership, alreadySentKeyOf(space));

/**
 * Deletes the unsent marker. Call it before reading an own entry for a peer.
 * @param heldTo the last sequence number of the log that peers already have.
 */
export const beginSendingOwnEntries = (kv: Kv, space: SpaceTag, heldTo: number): Promise<void> =>
  kv.write([stores.leadership, stores.heads], "strict", async (tx) => {
    const unsent = await unsentMarkerIn(tx, space);
    if (unsent === undefined) return;
    tx.delete(stores.leadership, keyOf(space));
    const to = Math.min(heldTo, (await headRow(tx, space, unsent.log))?.to ?? 0);
    const alreadySent: AlreadySentRange = { ...unsent, to };
    if (to >= unsent.from) tx.put(stores.leadership, alreadySentKeyOf(space), alreadySent);
  });

/** Called when no connection is left. New entries count as unsent until `beginSendingOwnEntries`. */
export const endSendingOwnEntries = (kv: Kv, space: SpaceTag, log: ReplicaId): Promise<void> =>
  kv.write([stores.leadership, stores.heads], "strict", async (tx) => {
    if ((await unsentMarkerIn(tx, space))?.log !== log) await putUnsentMarker(tx, space, log);
  });

/** Marks all entries as sent, and so no longer cancellable, because a copy was made. */
export const markAllAsSent = (kv: Kv, space: SpaceTag): Promise<void> =>
  kv.write([stores.leadership, stores.heads], "strict", async (tx) => {
    const { log } = (await unsentMarkerIn(tx, space)) ?? {};
    if (log !== undefined) await putUnsentMarker(tx, space, log);
  });

async function putUnsentMarker(tx: Writing, space: SpaceTag, log: ReplicaId): Promise<void> {
  const row: UnsentMarker = { log, from: ((await headRow(tx, space, log))?.to ?? 0) + 1 };
  tx.put(stores.leadership, keyOf(space), row);
}
