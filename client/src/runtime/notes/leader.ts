/** Puts notes and connected documents into snapshots, and compacts their stored updates. */
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { Installation } from "@skein/shared/device/snapshot/installation.ts";
import type { Space } from "../../engine/space.ts";
import type { LedSpace } from "../../engine/leader/led-space.ts";
import type { SnapshotContent } from "../../engine/leader/engine-snapshots.ts";
import { enginesOf } from "./snapshot-engines.ts";
import { keepLateDocuments } from "../erasure/before-installing.ts";
import { hasCarriers } from "./has-carriers.ts";
import { loadNoteJobs } from "./load-note-jobs.ts";
import { storeHistories } from "./store-histories.ts";
import { startCompaction } from "../../engine/core/tail-compaction.ts";
import { withSnapshots } from "./compaction.ts";

export function snapshots({ core, leader }: LedSpace): Partial<SnapshotContent> {
  return {
    engines: () => enginesOf(core),
    async hasDocuments() {
      // The first edit asks, and a user should not wait for a search among thousands of notes.
      if (core.device.platform.idleMs) await core.device.typing.shortPause();
      return hasCarriers(core);
    },
    async beforeInstalling(vector, installation) {
      await storeHistories(core);
      // Current content matters more than merging by words.
      await retainEdits(leader.engine.space(core.tag), vector, installation).catch(
        core.device.onBug,
      );
      await keepLateDocuments(core, installation);
    },
  };
}

async function retainEdits(
  space: Space | undefined,
  vector: VersionVector,
  { rebase }: Installation,
): Promise<void> {
  // A new device has none, and would wait for the download of the code.
  if (space === undefined || (await space.core.device.models.tails(space.tag)).length === 0) return;
  await (await loadNoteJobs()).retainBeforeInstalling(space, vector, rebase !== undefined);
}

export function whileLed({ core, leader }: LedSpace): readonly ((() => void) | undefined)[] {
  const space = leader.engine.space(core.tag);
  return [space?.leading && startCompaction(withSnapshots(space, space.leading))];
}
