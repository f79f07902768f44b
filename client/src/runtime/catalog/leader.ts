/** Saves what a snapshot would replace of the first version of the catalog. */
import type { LedSpace } from "../../engine/leader/led-space.ts";
import type { SnapshotContent } from "../../engine/leader/engine-snapshots.ts";
import { saveFirstCatalog } from "../erasure/first-catalog.ts";

export function snapshots({ core }: LedSpace): Partial<SnapshotContent> {
  let isSaved = false;
  return {
    async beforeInstalling(vector) {
      // Once only, because a rebase starts again whenever the own log has grown.
      if (!isSaved) await saveFirstCatalog(core, vector);
      isSaved = true;
    },
  };
}
