/**
 * The snapshots of a device that has no code for chat, notes or the catalog. It loads any snapshot,
 * but builds and verifies them only while the space has nothing except connected documents.
 */
import { advanceYjs } from "@skein/shared/device/snapshot/yjs-state.ts";
import { hasOnlyDocuments } from "../../engine/core/only-documents.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { SnapshotContent } from "../../engine/leader/engine-snapshots.ts";
import { reclaimSnapshots } from "./reclaim-snapshots.ts";

export function documentSnapshots(core: SpaceCore): SnapshotContent {
  return {
    engines: async () => ({
      unread: core.catalogDocuments,
      advance: async (document, snapshot, updates) =>
        core.isCatalog(document)
          ? undefined
          : advanceYjs(core.device.suite, document, snapshot, updates),
    }),
    hasDocuments: () => hasOnlyDocuments(core),
    reclaim: (relay) => reclaimSnapshots(core, relay),
    canReplay: () => hasOnlyDocuments(core),
    // An owner prunes only what its own snapshot covers, which here is never a disappearing message.
    limitPruning: async (_, pruning) => pruning,
  };
}
