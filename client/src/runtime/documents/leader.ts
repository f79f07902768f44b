/** Runs snapshots and compaction of documents, and loads erasure and files when a space has them. */
import { placementOf } from "@skein/shared/device/placement.ts";
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import { type FileCommand, isFileCommand } from "../../engine/blobs/file-command.ts";
import type { FileKeeper } from "../../engine/blobs/file-keeper.ts";
import { fileOperations } from "../../engine/blobs/file-operations.ts";
import { deletedDocuments } from "../../engine/core/deleted-documents.ts";
import { hasOnlyDocuments } from "../../engine/core/only-documents.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { usesRecovery } from "../../engine/devices/recovery-use.ts";
import type { LeaderTab } from "../../engine/leader/leader-tab.ts";
import type { LedSpace } from "../../engine/leader/led-space.ts";
import type { SnapshotContent } from "../../engine/leader/engine-snapshots.ts";
import { nested } from "../../platform/observable.ts";
import type { RetryingTask } from "../../platform/scheduler.ts";
import { keepLateDocuments } from "../erasure/before-installing.ts";
import { compactDocuments } from "./compaction.ts";
import { documentSnapshots } from "./document-snapshots.ts";
import type { DocumentsErasure } from "./documents-erasure.ts";
import type * as Erasing from "./documents-erasure.ts";

const loadServices = () => import("./documents-services.ts");

declare module "../../engine/leader/led-space.ts" {
  interface LedSpace {
    documentsErasure?: DocumentsErasure;
  }
}

/** Tabs repeat a command that had no effect. */
const fileCommandsMax = 1_000;

const loadErasure = async (core: SpaceCore): Promise<typeof Erasing | undefined> =>
  (await hasOnlyDocuments(core)) && (await deletedDocuments(core)).size === 0
    ? undefined
    : import("./documents-erasure.ts");

/** Loads the erasure before connecting, so that no peer is given messages that have expired. */
export async function prepare(core: SpaceCore): Promise<void> {
  await loadErasure(core).catch(() => {});
}

export function snapshots(space: LedSpace): Partial<SnapshotContent> {
  return {
    ...documentSnapshots(space.core),
    beforeInstalling: (_, installation) => keepLateDocuments(space.core, installation),
    erasures: async () => space.documentsErasure?.erasures() ?? [],
    erasedDocuments: () => space.documentsErasure?.erasedDocuments ?? new Map(),
  };
}

export function inSpace(space: LedSpace): void {
  const { core, host, leader, services } = space;
  watchForChat(space);
  services.plugIn(compactDocuments(core, leader.epoch, () => host.onDeposed()));
  watchForFiles(space);
}

/** Shares the spaces with the user's other devices, as soon as there can be any. */
export function startSharing(leader: LeaderTab, erase: () => Promise<void>): void {
  const { device, held } = leader.engine;
  let isSharing = false;
  const { request } = device.scheduler.retrying(async () => {
    if (isSharing || !usesRecovery(held.personal.get())) return true;
    const { shareSpaces } = await loadServices();
    if (!leader.isClosed) leader.register(shareSpaces(leader.engine, erase));
    isSharing = true;
    return true;
  });
  leader.register({
    close: nested(held.personal, (personal) => personal?.changed).subscribe(request),
  });
  request();
}

/** Starts erasing once the space has chat or notes, and passes on their operations from then on. */
function watchForChat(space: LedSpace): void {
  const { core, services } = space;
  const task: RetryingTask = core.device.scheduler.retrying(async () => {
    if (space.documentsErasure === undefined) {
      const loaded = await loadErasure(core);
      await loaded?.loadRules(core);
      if (loaded === undefined || task.isClosed) return true;
      space.documentsErasure = new loaded.DocumentsErasure(space);
    }
    await space.documentsErasure.applyDeferred();
    return true;
  }, "erasing chat and notes");
  const mayErase = ({ document, operations }: ReadyEntry): boolean =>
    document === core.documents.settings ||
    operations.some(({ kind }) => placementOf(kind) === "deferred");
  services.plugIn(
    { connected: task.request, close: () => task.close() },
    { close: core.onApplied.on((entries) => entries.some(mayErase) && task.request()) },
    { close: core.onFilled.on(task.request) },
    { close: core.onMissed.on(task.request) },
  );
  task.request();
}

/** Loads the file service once the space has files, and passes it the waiting commands. */
function watchForFiles(space: LedSpace): void {
  const { core, services } = space;
  const commands: FileCommand[] = [];
  let files: FileKeeper | undefined;
  const task: RetryingTask = core.device.scheduler.retrying(async () => {
    if (files === undefined) {
      if (commands.length === 0 && (await fileOperations(core)).length === 0) return true;
      const { startFiles } = await loadServices();
      if (task.isClosed) return true;
      files = startFiles(space);
    }
    for (const command of commands.splice(0)) files.move(command);
    return true;
  });
  services.plugIn({
    connected: task.request,
    onCommand(command) {
      if (!isFileCommand(command)) return;
      if (commands.length < fileCommandsMax) commands.push(command);
      task.request();
    },
    close: () => task.close(),
  });
}
