/**
 * Restores entries that were cancelled here but had already been sent, which can happen when a
 * browser profile is restored from a copy. Peers have resent them, and they must have the same
 * effect here as elsewhere.
 */
import { readyOf } from "@skein/shared/device/delivery.ts";
import { isErasableEntry } from "@skein/shared/read-models/erasure.ts";
import {
  type AlreadySentRange,
  deleteAlreadySentRange,
} from "@skein/shared/device/unsent-marker.ts";
import { project, projectedStores } from "@skein/shared/read-models/projection.ts";
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import { stores } from "@skein/shared/device/stores.ts";
import { openOwn } from "./own-entries.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

/** Reapplies the entries and returns them, for notifying views. Idempotent. */
export async function restoreCancelledEntries(
  { device, tag, keyring }: SpaceCore,
  { log, from, to }: AlreadySentRange,
): Promise<readonly ReadyEntry[]> {
  const entries: ReadyEntry[] = [];
  let isWhole = true;
  for (let next = from; next <= to;) {
    const opened = await openOwn({ device, log, keyring }, next);
    if (opened.length === 0) return [];
    for (const entry of opened) {
      const { seq, plain } = entry;
      if (seq > to) break;
      isWhole &&= plain !== undefined;
      if (plain === undefined || !isErasableEntry(entry)) continue;
      const delivered = { entry, deps: [], named: [], lamport: plain.lamport };
      entries.push(readyOf(delivered, device.env.clock.now()));
    }
    next += opened.length;
  }
  const scope = [stores.leadership, ...projectedStores];
  await device.kv.write(scope, "strict", async (tx) => {
    const clock = await tx.get(stores.clocks, [tag, log]);
    await project(tx, tag, entries);
    // Keep the log's clock, which later entries have advanced.
    if (clock !== undefined) tx.put(stores.clocks, [tag, log], clock);
    if (isWhole) deleteAlreadySentRange(tx, tag);
  });
  return entries;
}
