/** Loads late-entries.ts once this device may only read. */
import type { SnapshotCoordinator } from "@skein/shared/device/snapshot/coordinator.ts";
import type { Replica } from "@skein/shared/replica.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { LeaderFeature } from "../core/leader-feature.ts";

export function loadLateEntries(
  core: SpaceCore,
  replica: Replica,
  snapshots: SnapshotCoordinator,
): LeaderFeature {
  let [isWanted, stop] = [true, (): void => {}];
  const load = async (): Promise<void> => {
    if (!isWanted || !core.mayOnlyRead) return;
    // If the download fails, the next connection tries again.
    const loaded = await import("./late-entries.ts").catch(() => undefined);
    if (loaded === undefined || !isWanted) return;
    isWanted = false;
    const late = new loaded.LateEntries(core, replica, snapshots);
    stop = () => late.close();
  };
  const look = (): void => void load().catch(core.device.onBug);
  const unsubscribe = core.record.subscribe(look);
  look();
  return {
    connected: look,
    close() {
      isWanted = false;
      unsubscribe();
      stop();
    },
  };
}
