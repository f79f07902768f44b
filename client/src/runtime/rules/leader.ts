/** Tells snapshots what owners have decided, and compresses their membership. */
import type { LedSpace } from "../../engine/leader/led-space.ts";
import {
  compressMembership,
  decompressMembership,
} from "../../engine/spaces/compressed-membership.ts";
import type { SnapshotContent } from "../../engine/spaces/engine-snapshots.ts";

export function snapshots(space: LedSpace): Partial<SnapshotContent> {
  const { rules } = space.core;
  const options = (): Parameters<typeof compressMembership>[0] => ({
    ...space.services.snapshots.options,
    source: space.services.snapshots.keeper,
  });
  return {
    compress: (manifest) => compressMembership(options(), manifest),
    decompress: (author, manifest) => decompressMembership(options(), author, manifest),
    isByOwner: (operation) => rules.isByOwner(operation),
    erasedDocuments: () => rules.deletions.erased.get(),
  };
}
