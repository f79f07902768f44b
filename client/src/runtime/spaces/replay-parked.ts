/**
 * Applies operations that an earlier version of the app stored without understanding them ("parked"
 * operations).
 */
import type { SpaceCore } from "../core/space-core.ts";

/** Reports a storage error instead of rejecting, so that a full disk does not stop sync. */
export async function replayParked(
  { device, tag }: SpaceCore,
  leaderEpoch: number,
  onDeposed: () => void,
): Promise<void> {
  try {
    const outcome = await device.store.replayParked(tag, leaderEpoch);
    if (outcome === "fenced") onDeposed();
    device.troubles.storage(`parked ${tag}`, undefined);
  } catch (error) {
    device.troubles.storage(`parked ${tag}`, error);
  }
}
