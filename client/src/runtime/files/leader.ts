/** Uploads, downloads and deletes a space's files. */
import { KvFailure } from "@skein/shared/device/kv.ts";
import type { LeaderTab } from "../../engine/leader/leader-tab.ts";
import type { LedSpace } from "../../engine/leader/led-space.ts";
import { freeFilesRequest } from "./api.ts";
import { enforceBudget } from "./file-budget.ts";
import { freeFiles } from "./free-files.ts";
import { LeaderFiles } from "./leader-files.ts";
import { applyStorageRequest, readStorageSettings } from "./storage-settings-api.ts";

declare module "../../engine/leader/led-space.ts" {
  interface LedSpace {
    readonly files: LeaderFiles;
  }
}

/** Syncing comes first, but many sessions are short. */
const firstBudgetCheckMs = 30_000;
const budgetCheckEveryMs = 15 * 60_000;

export function inTab(leader: LeaderTab): void {
  const { device, engine, spaces } = leader;
  leader.answer(freeFilesRequest, async (tag, objects) => {
    const space = await spaces.whenConnected(tag);
    return space && freeFiles(space, objects);
  });

  let lastCheck: Promise<void> = Promise.resolve();
  /** Checks never overlap, or each would evict the whole excess. */
  const checkBudget = (): Promise<void> =>
    (lastCheck = lastCheck
      .then(() => enforceBudget(leader))
      .catch((error: unknown) => {
        // The next check tries again.
        if (!leader.isClosed && !(error instanceof KvFailure)) device.onBug(error);
      }));
  leader.register({ close: device.scheduler.after(firstBudgetCheckMs, () => void checkBudget()) });
  leader.register({ close: device.scheduler.every(budgetCheckEveryMs, () => void checkBudget()) });

  leader.answer(applyStorageRequest, async () => {
    const { keptOffline } = await readStorageSettings(device.kv);
    for (const tag of keptOffline) engine.held.idle?.wakeWithin(tag);
    await Promise.all([...spaces.all.values()].map(({ files }) => files.followSettings()));
    await checkBudget();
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
