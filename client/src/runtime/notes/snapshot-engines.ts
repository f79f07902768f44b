import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { SnapshotEngines } from "@skein/shared/device/snapshot/checkpoint-builder.ts";

/** Loads the CRDT engines for the space's documents on demand. */
export async function enginesOf({ device, documents }: SpaceCore): Promise<SnapshotEngines> {
  const [{ snapshotEngines }] = await Promise.all([
    import("@skein/shared/read-models/snapshot/engines.ts"),
    device.platform.loadAutomerge(),
  ]);
  return snapshotEngines(device.suite, documents.catalog, documents.firstCatalog);
}
