/**
 * Applies operations that an earlier version of the app stored without understanding them ("parked"
 * operations).
 */
import { storageTask } from "../core/engine-device.ts";
import type { EngineCore } from "../core/engine-core.ts";

/** Retries in the background after a storage error, so that a full disk does not stop sync. */
export async function replayParked(
  { device, tag }: EngineCore,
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
