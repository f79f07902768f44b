/**
 * Applies operations that an earlier version of the app stored without understanding them ("parked"
 * operations).
 */
import { storageTask } from "../core/device.ts";
import type { SpaceCore } from "../core/space-core.ts";

/** Retries in the background after a storage error, so that a full disk does not stop sync. */
export async function replayParked(
  { device, tag }: SpaceCore,
  leaderEpoch: number,
  onDeposed: () => void,
): Promise<void> {
  const replay = (): Promise<unknown> => device.store.replayParked(tag, leaderEpoch);
  try {
    if ((await replay()) === "fenced") onDeposed();
    device.troubles.storage(`parked ${tag}`, undefined);
  } catch (error) {
    device.troubles.storage(`parked ${tag}`, error);
    storageTask(device, `parked ${tag}`, replay).request();
  }
}
