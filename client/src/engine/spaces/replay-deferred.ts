/** Applies deferred operations, which an earlier version stored without understanding them. */
import { storageTask } from "../core/device.ts";
import type { SpaceCore } from "../core/space-core.ts";

/** Retries in the background after a storage error, so that a full disk does not stop sync. */
export async function replayDeferred(
  { device, tag }: SpaceCore,
  leaderEpoch: number,
  onDeposed: () => void,
): Promise<void> {
  const replay = (): Promise<unknown> => device.store.replayDeferred(tag, leaderEpoch);
  try {
    if ((await replay()) === "fenced") onDeposed();
    device.troubles.storage(`deferred ${tag}`, undefined);
  } catch (error) {
    device.troubles.storage(`deferred ${tag}`, error);
    storageTask(device, `deferred ${tag}`, replay).request();
  }
}
