/**
 * Decides which spaces send delivery and read receipts to each author's inbox at the relay, instead
 * of broadcasting them to all devices.
 */
import type { SpaceCore } from "./space-core.ts";

/** Among so few devices a broadcast costs about the same. */
const broadcastDevicesMax = 3;

/**
 * Excludes conversations. One that is not loaded learns of new read marks only from the relay's
 * digest of it, which omits inboxes.
 */
export function mayUseInboxes({ record }: SpaceCore): boolean {
  const { kind, within } = record.get();
  return kind !== "personal" && within === undefined;
}

export const usesInboxes = (core: SpaceCore): boolean =>
  mayUseInboxes(core) && core.membership.get().memberByReplica.size > broadcastDevicesMax;
