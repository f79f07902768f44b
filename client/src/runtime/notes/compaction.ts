/** Compacts the stored updates of notes and the catalog, and preserves the notes' histories. */
import { notesWithRetainedEdits } from "@skein/shared/device/retained-edit-rows.ts";
import type { TailCompaction } from "../../engine/core/tail-compaction.ts";
import { hasCarriers } from "./has-carriers.ts";
import { loadNoteJobs } from "./load-note-jobs.ts";
import type { Leading, Space } from "../../engine/space.ts";

export function withSnapshots(space: Space, { epoch, onFenced }: Leading): TailCompaction {
  const { core, catalog } = space;
  return {
    core,
    leaderEpoch: epoch,
    onFenced,
    hasDocuments: () => hasCarriers(core),
    async snapshotOf(document, shouldStop) {
      if (document === core.documents.catalog) return catalog.snapshot();
      if (core.isCatalog(document) || core.rules.deletions.erased.get().has(document))
        return undefined;
      // Crossings and the version history are derived from the updates that are about to be replaced.
      await space.notes.crossings.finish();
      const { noteSnapshot, retainOwnEdits, storeNoteHistory } = await loadNoteJobs();
      await storeNoteHistory(core, document, space.reads.mark(document));
      // Each step can block for half a second in a long note.
      await core.device.typing.longPause();
      if (shouldStop()) return undefined;
      const snapshot = await noteSnapshot(core, document);
      await catalog.painted;
      // After the snapshot, so that no update of it is missed.
      if (snapshot && catalog.tree.get().get(document)) await retainOwnEdits(core, document);
      return snapshot;
    },
    async afterRun() {
      for (const note of await notesWithRetainedEdits(core.device.kv, core.tag))
        await (await loadNoteJobs()).releaseEdits(space, note);
    },
  };
}
