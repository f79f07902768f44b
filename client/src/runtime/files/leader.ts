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
    return leader.spaces.get(space)?.files.free(objects);
  });
}

export function inSpace({
  core,
  host,
  leader,
  replica,
  services,
  sessions,
}: LedSpace): Partial<LedSpace> {
  const files = new LeaderFiles({
    core,
    sessions,
    isAtRest: () => replica.isAtRest,
    renewMore: (relay) => services.snapshots.keeper.renewOffered(relay),
    async onRenewed(isClosed) {
      if (!core.mayWrite) return;
      const { eraseUnusedFiles } = await import("../erasure/unused-files.ts");
      await eraseUnusedFiles(core, isClosed);
    },
    onLoss: () => leader.engine.held.idle?.wakeWithin(core.record.get().within ?? core.tag),
    onChanged: () => host.onChanged(),
  });
  services.plugIn(files);
  return { files };
}

export function whileLed({ core, files }: LedSpace): [] {
  // A tab may have queued files while the database was being read.
  files.onCommand({ kind: "send files", space: core.tag, files: [] });
  return [];
}
