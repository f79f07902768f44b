import type { SpaceCore } from "../../engine/core/space-core.ts";
import { loadNoteJobs } from "./load-note-jobs.ts";

/** Stores the notes' version histories, which derive from updates that a snapshot will replace. */
export async function storeHistories(core: SpaceCore): Promise<void> {
  try {
    // A new device has none, and would wait for the download of the code.
    if ((await core.device.models.tails(core.tag)).length === 0) return;
    const { storeAllNoteHistories } = await loadNoteJobs();
    await storeAllNoteHistories(core);
  } catch (error) {
    // Install the snapshot anyway: current content matters more than history.
    core.device.onBug(error);
  }
}
