import type { Installation } from "@skein/shared/device/snapshot/installation.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

/** Stores own late edits of the programs' documents that the snapshot has deleted. */
export async function keepLateDocuments(
  core: SpaceCore,
  installation: Installation,
): Promise<void> {
  // A new device has none, and would wait for the download of the code.
  if ((await core.device.models.tails(core.tag)).length === 0) return;
  await (await import("./kept-documents.ts")).keepDeletedIn(core, installation);
}
