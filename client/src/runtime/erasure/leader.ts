/** Erases deleted notes, and applies the logs again when erased ones are restored. */
import type { Manifest } from "@skein/shared/device/snapshot/manifest.ts";
import { betweenReads } from "../../engine/core/steady-reads.ts";
import type { LedSpace } from "../../engine/leader/led-space.ts";
import { loadCopying } from "../audiences/load-copying.ts";
import type { SnapshotContent } from "../../engine/leader/engine-snapshots.ts";
import { storeHistories } from "../notes/store-histories.ts";
import { runDeletionTask, runDocumentDeletions } from "./deletion-task.ts";

const replayPollMs = 20;
const replayMsMax = 120_000;
/** A restoration that waits for an absent owner's snapshot must not stop leases from being renewed. */
const pauseMsMax = 600_000;

export function snapshots({ core }: LedSpace): Partial<SnapshotContent> {
  let sinceMs: number | undefined;
  return {
    // Until it has the restored entries, this device would reject correct snapshots.
    isPaused() {
      const nowMs = core.device.env.clock.now();
      sinceMs = core.rules.deletions.newRestorations.length > 0 ? (sinceMs ?? nowMs) : undefined;
      return sinceMs !== undefined && nowMs < sinceMs + pauseMsMax;
    },
  };
}

export function inSpace(space: LedSpace): void {
  const { core, host, services } = space;
  core.rules.deletions.leader = {
    request: (request) => host.request(request),
    reapply: (isSuitable) => reapply(space, isSuitable),
    republish: () => republish(space),
  };
  services.plugIn(
    { close: runDeletionTask(core, "erasing notes", (isClosed) => erase(space, isClosed)) },
    { close: runDocumentDeletions(core) },
    { close: () => (core.rules.deletions.leader = undefined) },
  );
}

async function erase(space: LedSpace, isClosed: () => boolean): Promise<boolean> {
  const { core, files, backfill, expiry, histories, leader } = space;
  const { eraseNotesAndFiles } = await import("./erase-with-files.ts");
  return eraseNotesAndFiles({
    core,
    files,
    async keepLateEdits(notes) {
      const { keepLateEdits } = await loadCopying();
      return keepLateEdits(leader.engine.held, core.tag, notes);
    },
    isClosed,
    sessions: () => (backfill.isPending ? [] : space.sessions()),
    onErased() {
      expiry.connected();
      // The history that this device has published may contain the notes.
      histories.kept("renewed");
    },
  });
}

/** Applies the logs again after entries were restored. False if that is not possible yet. */
async function reapply(
  space: LedSpace,
  isSuitable?: (manifest: Manifest) => boolean,
): Promise<boolean> {
  const { keeper } = space.services.snapshots;
  const { core, registerStore, shelf } = space.services;
  const hadPublished = registerStore.notice.published !== undefined;
  if (isSuitable !== undefined) await storeHistories(core);
  let isDone = false;
  await betweenReads(core, async () => {
    const rewinding = keeper.rewind(() => true, isSuitable);
    isDone = (await rewinding.catch((error: unknown) => keeper.onFailed(error))) === true;
    await core.device.scheduler.poll(replayPollMs, () => space.replica.isAtRest, replayMsMax);
  });
  if (isSuitable !== undefined) keeper.wantSnapshot(!isDone);
  if (!isDone) return false;
  // This device's checkpoint was built without the entries.
  if (isSuitable === undefined) await shelf.keep(undefined);
  if (hadPublished) await republish(space);
  return true;
}

/** Makes a snapshot due, by naming an entry that the published one cannot cover. */
function republish({ core, services }: LedSpace): Promise<void> {
  return services.snapshots.keeper.publishUpTo({
    replica: core.log,
    seq: core.head.get() + 1,
    index: 0,
  });
}
