/**
 * Erases expired messages that crossed their author's removal or demotion. A device stores them
 * without applying them, so they have no row in the schedule of expiries.
 */
import { seqOf } from "@skein/shared/clock/version-vector.ts";
import type { DecryptedEntry } from "@skein/shared/device/delivery.ts";
import { eraseEntries } from "@skein/shared/read-models/erased-documents.ts";
import { declaredExpiryMs, disappears } from "@skein/shared/read-models/expiring.ts";
import type { Replica } from "@skein/shared/replica.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { deferredEntries } from "../../engine/members/deferred-entries.ts";

/** Resolves with the time at which the next such message expires. */
export async function expireDeferred(
  core: SpaceCore,
  replica: Replica,
  nowMs: number,
): Promise<number> {
  const expired: DecryptedEntry[] = [];
  let nextMs = Number.POSITIVE_INFINITY;
  for await (const entry of deferredEntries(core)) {
    if (entry.replica === core.log || entry.plain === undefined || !disappears(entry)) continue;
    const dueMs = declaredExpiryMs(entry.plain);
    if (dueMs <= nowMs) expired.push(entry);
    else nextMs = Math.min(nextMs, dueMs);
  }
  if (expired.length === 0) return nextMs;
  const { kv, suite } = core.device;
  // An installation pauses delivery, and then drops the decrypted copies that wait in memory.
  await replica.install(async ({ vector }) => {
    const unapplied = expired.filter((entry) => entry.seq > seqOf(vector, entry.replica));
    await eraseEntries(kv, suite, core.tag, unapplied, () => false);
    return "applied";
  });
  return nextMs;
}
