/** Tells snapshots what owners have decided. */
import type { LedSpace } from "../../engine/leader/led-space.ts";
import type { SnapshotContent } from "../../engine/leader/engine-snapshots.ts";

export function snapshots(space: LedSpace): Partial<SnapshotContent> {
  const { rules } = space.core;

  return {
    isByOwner: (operation) => rules.isByOwner(operation),
    erasedDocuments: () => rules.deletions.erased.get(),
  };
}
