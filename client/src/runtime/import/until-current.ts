/**
 * Lets an import wait for the read models (database rows derived from the log), which lag slightly
 * behind it, before it checks them for duplicates.
 */
import type { SpaceCore } from "../../engine/core/space-core.ts";

/** Waits until everything that this device has written is applied. Rejects with the signal's reason. */
export async function untilCurrent(core: SpaceCore, signal: AbortSignal): Promise<void> {
  const head = core.head.get();
  while (!core.hasApplied(head)) {
    signal.throwIfAborted();
    await core.untilApplied(head, 200);
  }
}
