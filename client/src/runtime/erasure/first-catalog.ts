/**
 * Retires the catalog of versions up to 0.5, whose history holds the titles of deleted notes. An
 * owner's device carries its content over, and then has it erased like a note.
 */
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import { stores } from "@skein/shared/device/stores.ts";
import { documentRow } from "@skein/shared/device/tail-rows.ts";
import { Cell } from "../../platform/observable.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { runDeletionTask } from "./deletion-task.ts";

async function hasFirstCatalog({ device, tag, documents }: SpaceCore): Promise<boolean> {
  const { last } = await device.kv.read([stores.documents], (tx) =>
    documentRow(tx, tag, documents.firstCatalog),
  );
  return last > 0;
}

/** Call it before the first catalog's rows are deleted. `covered` is as in `carryOver`. */
export async function saveFirstCatalog(core: SpaceCore, covered?: VersionVector): Promise<void> {
  if (await hasFirstCatalog(core))
    await (await import("../catalog/carry-over.ts")).carryOver(core, covered);
}

/** Returns a function that stops it. */
export function retireFirstCatalog(core: SpaceCore): () => void {
  const { firstCatalog } = core.documents;
  const { deletions } = core.rules;
  const exists = new Cell(false);
  const check = core.device.scheduler.retrying(async () => {
    exists.set(await hasFirstCatalog(core));
    return true;
  }, "finding the first catalog");
  const isDue = (): boolean =>
    exists.get() && deletions.mayDelete && !deletions.erased.get().has(firstCatalog);
  const retire = async (): Promise<boolean> => {
    if (!isDue()) return true;
    // The relay may have changes whose authors never return to carry them over.
    if (!core.catchUp.equalsRelayNow) return false;
    const { appendStep } = await import("./owner-steps.ts");
    await saveFirstCatalog(core);
    await appendStep(core, "erase", [firstCatalog]);
    return true;
  };
  const stops = [
    runDeletionTask(core, "retiring the first catalog", retire, {
      isInSync: core.catchUp.isInSyncWithRelay,
      isDue,
      triggers: [exists, core.record],
    }),
    core.onApplied.on((entries) => {
      if (entries.some(({ document }) => document === firstCatalog)) check.request();
    }),
    core.onMissed.on(check.request),
    () => check.close(),
  ];
  check.request();
  return () => stops.forEach((stop) => stop());
}
