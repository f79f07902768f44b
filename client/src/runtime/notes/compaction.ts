/** Compacts the stored updates of notes and the catalog, and preserves the notes' histories. */
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { SpaceCatalog } from "../catalog/catalog.ts";
import { startCompaction, type TailCompaction } from "../../engine/core/tail-compaction.ts";
import type { Crossings } from "./crossings.ts";
import { hasCarriers } from "./has-carriers.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

export interface CompactionOptions extends Omit<TailCompaction, "snapshotOf" | "hasDocuments"> {
  readonly core: SpaceCore;
  readonly catalog: SpaceCatalog;
  readonly crossings: Pick<Crossings, "finish">;
  /** How far the user has read in a note. */
  readonly readMark: (note: DocumentId) => VersionVector;
}

/** Returns a function that stops compaction. */
export function compactWhileLeading(options: CompactionOptions): () => void {
  return startCompaction(withSnapshots(options));
}

export function withSnapshots(options: CompactionOptions): TailCompaction {
  const { core, catalog, crossings, readMark } = options;
  return {
    ...options,
    hasDocuments: () => hasCarriers(core),
    async snapshotOf(document, shouldStop) {
      if (document === core.documents.catalog) return catalog.snapshot();
      if (core.isCatalog(document) || core.rules.deletions.erased.get().has(document))
        return undefined;
      // Crossings and the version history are derived from the updates that are about to be replaced.
      await crossings.finish();
      const { storeNoteHistory } = await import("./past.ts");
      await storeNoteHistory(core, document, readMark(document));
      // Each step can block for half a second in a long note.
      await core.device.typing.longPause();
      if (shouldStop()) return undefined;
      return (await import("./note-snapshot.ts")).noteSnapshot(core, document);
    },
  };
}
