/** Puts notes and connected documents into snapshots. */
import type { LedSpace } from "../../engine/leader/led-space.ts";
import type { SnapshotContent } from "../../engine/spaces/engine-snapshots.ts";
import { enginesOf } from "../comparison/state-comparison.ts";
import { keepLateDocuments } from "../erasure/before-installing.ts";
import { hasCarriers } from "./has-carriers.ts";
import { storeHistories } from "./store-histories.ts";

export function snapshots({ core }: LedSpace): Partial<SnapshotContent> {
  return {
    engines: () => enginesOf(core),
    hasDocuments: () => hasCarriers(core),
    async beforeInstalling(_, installation) {
      await storeHistories(core);
      await keepLateDocuments(core, installation);
    },
  };
}
