/** Tells snapshots what owners have decided, and compresses their membership. */
import type { LedSpace } from "../../engine/leader/led-space.ts";
import {
  compressMembership,
  decompressMembership,
} from "../../engine/spaces/compressed-membership.ts";
import type { SnapshotContent } from "../../engine/leader/engine-snapshots.ts";

export function snapshots(space: LedSpace): Partial<SnapshotContent> {
  const { rules } = space.core;

  return {
    compress: (manifest) => compressMembership(space.services, manifest),
    decompress: (author, manifest) => decompressMembership(space.services, author, manifest),
    isByOwner: (operation) => rules.isByOwner(operation),
    erasedDocuments: () => rules.deletions.erased.get(),
  };
}
