/** Uploads, downloads and deletes a space's files. */
import type { LeaderTab } from "../../engine/leader/leader-tab.ts";
import type { LedSpace } from "../../engine/leader/led-space.ts";
import { freeFilesRequest } from "./api.ts";
import { LeaderFiles } from "./leader-files.ts";

declare module "../../engine/leader/led-space.ts" {
  interface LedSpace {
    readonly files: LeaderFiles;
  }
}

export function inTab(leader: LeaderTab): void {
  leader.answer(freeFilesRequest, async (space, objects) => {
    await leader.spaces.whenConnected(space);
    return leader.spaces.get(space)?.files.keeper.free(objects);
  });
}

export function inSpace({ core, leader, services }: LedSpace): Partial<LedSpace> {
  const onLoss = (): void =>
    leader.engine.held.idle?.wakeWithin(core.record.get().within ?? core.tag);
  const files = new LeaderFiles({ ...services.fileKeeperOptions(), onLoss }, async (isClosed) => {
    if (!core.mayWrite) return;
    const { eraseUnusedFiles } = await import("../erasure/unused-files.ts");
    await eraseUnusedFiles(core, isClosed);
  });
  services.plugIn(files.keeper, files);
  return { files };
}

export function whileLed({ core, files }: LedSpace): [] {
  // A tab may have queued files while the database was being read.
  files.onCommand({ kind: "send files", space: core.tag, files: [] });
  return [];
}
