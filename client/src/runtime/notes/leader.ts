/** Puts notes and connected documents into snapshots, and compacts their stored updates. */
import type { LedSpace } from "../../engine/leader/led-space.ts";
import type { SnapshotContent } from "../../engine/leader/engine-snapshots.ts";
import { enginesOf } from "./snapshot-engines.ts";
import { keepLateDocuments } from "../erasure/before-installing.ts";
import { hasCarriers } from "./has-carriers.ts";
import { storeHistories } from "./store-histories.ts";
import { startCompaction } from "../../engine/core/tail-compaction.ts";
import { withSnapshots } from "./compaction.ts";

export function snapshots({ core }: LedSpace): Partial<SnapshotContent> {
  return {
    engines: () => enginesOf(core),
    async hasDocuments() {
      // The first edit asks, and a user should not wait for a search among thousands of notes.
      if (core.device.platform.idleMs) await core.device.typing.shortPause();
      return hasCarriers(core);
    },
    async beforeInstalling(_, installation) {
      await storeHistories(core);
      await keepLateDocuments(core, installation);
    },
  };
}

export function whileLed({ core, leader }: LedSpace): readonly ((() => void) | undefined)[] {
  const space = leader.engine.space(core.tag);
  return [space?.leading && startCompaction(withSnapshots(space, space.leading))];
}
