/** Wires the leader tab of `skein/browser`: the engine, with snapshots and compaction of documents. */
import { placementOf } from "@skein/shared/device/placement.ts";
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import type { EngineCore } from "../../engine/core/engine-core.ts";
import { compactDocuments } from "../documents/compaction.ts";
import { documentSnapshots } from "../documents/document-snapshots.ts";
import { engineHandlers } from "../../engine/leader/answers.ts";
import { EngineLeader } from "../../engine/leader/engine-leader.ts";
import {
  EngineRole,
  type EngineRoleOptions,
  type NewLeader,
} from "../../engine/leader/engine-role.ts";
import { type EngineHost, EngineSpace, loadEngineStart } from "../../engine/leader/engine-space.ts";
import { LeaderTab } from "../../engine/leader/leader-tab.ts";
import { EngineSnapshots } from "../../engine/spaces/engine-snapshots.ts";
import { nested } from "../../platform/observable.ts";
import type { RetryingTask } from "../../platform/scheduler.ts";
import type { FileCommand, FileKeeper } from "../../engine/blobs/file-keeper.ts";
import { fileOperations } from "../../engine/blobs/file-operations.ts";
import { deletedDocuments } from "../../engine/core/deleted-documents.ts";
import { hasOnlyDocuments } from "../../engine/core/only-documents.ts";
import { usesRecovery } from "../../engine/devices/recovery-use.ts";
import type { EngineTab } from "../../engine/leader/engine-tab.ts";
import { keepLateDocuments } from "./before-installing.ts";
import type { DocumentsErasure } from "./documents-erasure.ts";

/** Tabs repeat a command that had no effect. */
const fileCommandsMax = 1_000;

const loadErasure = async (core: EngineCore) =>
  (await hasOnlyDocuments(core)) && (await deletedDocuments(core)).size === 0
    ? undefined
    : import("./documents-erasure.ts");

class LedDocuments extends EngineSpace {
  #erasure: DocumentsErasure | undefined;
  #files: FileKeeper | undefined;
  readonly #commands: FileCommand[] = [];
  #startFiles: RetryingTask | undefined;

  static async begin(
    this: void,
    core: EngineCore,
    epoch: number,
    host: EngineHost,
  ): Promise<EngineSpace> {
    // Load it before connecting, so that no peer is given messages that expired in the meantime.
    await loadErasure(core).catch(() => {});
    const space: LedDocuments = new LedDocuments(
      host,
      await loadEngineStart(core, epoch, host),
      (options) =>
        new EngineSnapshots(options, {
          ...documentSnapshots(core),
          beforeInstalling: (_, installation) => keepLateDocuments(core, installation),
          erasures: async () => space.#erasure?.erasures() ?? [],
          erasedDocuments: () => space.#erasure?.erasedDocuments ?? new Map(),
        }),
    );
    space.#watchForChat(epoch, host);
    space.services.plugIn(compactDocuments(core, epoch, () => host.onDeposed()));
    const task = core.device.scheduler.retrying(() => space.#runFiles(host));
    space.#startFiles = task;
    space.services.plugIn({ connected: task.request, close: () => task.close() });
    return space;
  }

  moveFiles(command: FileCommand): void {
    if (this.#commands.length < fileCommandsMax) this.#commands.push(command);
    this.#startFiles?.request();
  }

  /** Starts erasing once the space has chat or notes, and passes on their operations from then on. */
  #watchForChat(epoch: number, host: EngineHost): void {
    const { core, services } = this;
    const task: RetryingTask = core.device.scheduler.retrying(async () => {
      if (this.#erasure === undefined) {
        const loaded = await loadErasure(core);
        const ruled = await loaded?.addRules(core);
        if (!loaded || !ruled || task.isClosed) return true;
        this.#erasure = new loaded.DocumentsErasure(ruled, epoch, services, host);
      }
      await this.#erasure.applyParked();
      return true;
    }, "erasing chat and notes");
    const mayErase = ({ document, operations }: ReadyEntry): boolean =>
      document === core.documents.settings ||
      operations.some(({ kind }) => placementOf(kind) === "parked");
    services.plugIn(
      { connected: task.request, close: () => task.close() },
      { close: core.onApplied.on((entries) => entries.some(mayErase) && task.request()) },
      { close: core.onFilled.on(task.request) },
      { close: core.onMissed.on(task.request) },
    );
    task.request();
  }

  /** Loads the file service if the space has files, and passes it the waiting commands. */
  async #runFiles(host: EngineHost): Promise<boolean> {
    if (this.#files === undefined) {
      if (this.#commands.length === 0 && (await fileOperations(this.core)).length === 0)
        return true;
      const { startFiles } = await import("./documents-services.ts");
      if (this.#startFiles?.isClosed) return true;
      this.#files = startFiles(this.core, this.services, host);
    }
    for (const command of this.#commands.splice(0)) this.#files.move(command);
    return true;
  }
}

export class DocumentsRole extends EngineRole {
  readonly #tab: EngineTab;
  readonly #erase: () => Promise<void>;
  #stopSharing: (() => void) | undefined;

  /** @param erase called when the user has signed this device out. */
  constructor(options: EngineRoleOptions, tab: EngineTab, erase: () => Promise<void>) {
    super(options);
    this.#tab = tab;
    this.#erase = erase;
  }

  /** Shares the spaces with the user's other devices, as soon as there can be any. */
  protected override onLeading(_leader: unknown, epoch: number): void {
    const { device, held } = this.#tab;
    let sharing: { close(): void } | undefined;
    const { request } = device.scheduler.retrying(async () => {
      if (sharing !== undefined || !usesRecovery(held)) return true;
      const { shareSpaces } = await import("./documents-services.ts");
      if (this.leadsIn(epoch)) sharing = shareSpaces(this.#tab, this.#erase);
      return true;
    });
    const stop = nested(held.personal, (personal) => personal?.changed).subscribe(request);
    request();
    this.#stopSharing = () => {
      stop();
      sharing?.close();
    };
  }

  protected override onFollowing(): void {
    this.#stopSharing?.();
    this.#stopSharing = undefined;
  }

  protected async loadLeader(): Promise<NewLeader<EngineLeader>> {
    return (options) =>
      new EngineLeader(options, new LeaderTab(options, LedDocuments.begin), engineHandlers);
  }
}
