/** Compacts the stored updates of Yjs documents on a device that has no code for notes. */
import { advanceYjs } from "@skein/shared/device/snapshot/yjs-state.ts";
import type { LeaderFeature } from "../../engine/core/leader-feature.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { startCompaction, type TailCompaction } from "../../engine/core/tail-compaction.ts";

export function compactDocuments(
  core: SpaceCore,
  leaderEpoch: number,
  onFenced: () => void,
): LeaderFeature {
  const { device, tag } = core;
  const snapshotOf: TailCompaction["snapshotOf"] = async (document) => {
    if (core.isCatalog(document)) return undefined;
    const { snapshot, updates, upTo, pending } = await device.models.document(tag, document);
    if (pending) return undefined;
    const state = advanceYjs(device.suite, document, snapshot?.bytes, updates);
    return state && { bytes: state.bytes, upTo };
  };
  const hasDocuments = async (): Promise<boolean> => true;
  return { close: startCompaction({ core, leaderEpoch, onFenced, snapshotOf, hasDocuments }) };
}
