/** What this version of the app reads of a space, and an earlier one did not write: the tab that leads begins with it. */
import { indexAnswers } from "@skein/shared/device/answer-rows.ts";
import type { Application } from "@skein/shared/device/store.ts";
import type { SpaceCore } from "./space-core.ts";

/** Undefined where the disk refused: that must not stop the rest, and the next leader tries again. */
export async function upgradeModels(
  core: SpaceCore,
  leaderEpoch: number,
): Promise<Application | undefined> {
  const { device, tag } = core;
  try {
    const [outcome, answered] = await Promise.all([
      device.store.replayParked(tag, leaderEpoch),
      indexAnswers(device.kv, tag),
    ]);
    for (const document of answered) {
      device.tabs.post({ kind: "filled", space: tag, document });
      core.filled(document);
    }
    device.troubles.storage(`upgrade ${tag}`, undefined);
    return outcome;
  } catch (error) {
    device.troubles.storage(`upgrade ${tag}`, error);
    return undefined;
  }
}
