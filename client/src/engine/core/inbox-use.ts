/**
 * Decides which spaces send delivery and read receipts to each author's inbox at the relay, instead
 * of broadcasting them to all devices.
 */
import type { SpaceCore } from "./space-core.ts";
import { kindOf } from "./space-kind.ts";

/** Among so few devices a broadcast costs about the same. */
const broadcastDevicesMax = 3;

export function mayUseInboxes(core: SpaceCore): boolean {
  const { kind, within } = core.record.get();
  if (within === undefined) return kind !== "personal";
  // Counts members, because watching an idle conversation's inbox costs the relay a read.
  return (
    kindOf(core) === "conversation" && core.membership.get().members.size > broadcastDevicesMax
  );
}

export const usesInboxes = (core: SpaceCore): boolean =>
  mayUseInboxes(core) && core.membership.get().memberByReplica.size > broadcastDevicesMax;
