/** The app's snapshots: the engine's, with note histories and disappearing messages. */
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import { readErasures } from "@skein/shared/read-models/erasing.ts";
import { SnapshotKeeper } from "@skein/shared/read-models/snapshot/keeper.ts";
import { LeaderBackfill } from "../backfill/leader-backfill.ts";
import { mayOrderDrops } from "../chat/body-drops.ts";
import { enginesOf } from "../comparison/state-comparison.ts";
import type { SpaceCore } from "../app-core/space-core.ts";
import { kindOf } from "../core/space-kind.ts";
import { LeaderHistories } from "../history/leader-pasts.ts";
import { authorsIn } from "../messages/channel-amendments.ts";
import { hasCarriers } from "../notes/has-carriers.ts";
import { EngineSnapshots, type EngineSnapshotsOptions } from "../spaces/engine-snapshots.ts";

/** @public */
export { enginesOf } from "../comparison/state-comparison.ts";
/** @public */
export { noticeNameOf } from "../spaces/engine-snapshots.ts";

export interface LeaderSnapshotsOptions extends EngineSnapshotsOptions {
  readonly core: SpaceCore;
  /**
   * Called before a snapshot with that vector is installed. Resolves with a function to call
   * afterwards.
   */
  readonly beforeInstalling: (vector: VersionVector) => Promise<() => Promise<unknown>>;
  /** Called when disappearing entries that a snapshot covers were added to the read models. */
  readonly onBackfilled?: (entries: readonly ReadyEntry[]) => void;
}

export class LeaderSnapshots extends EngineSnapshots {
  readonly backfill: LeaderBackfill;
  readonly #histories: LeaderHistories;

  constructor(options: LeaderSnapshotsOptions) {
    const { core, desk, replica, onChanged } = options;
    const { device } = core;
    let afterInstalling: (() => Promise<unknown>) | undefined;
    super(options, {
      Coordinator: SnapshotKeeper,
      engines: () => enginesOf(core),
      hasDocuments: () => hasCarriers(core),
      firstChannel: () =>
        device.platform.page.visible.get() && kindOf(core) === "workspace"
          ? core.documents.general
          : undefined,
      authorOf: (log) => authorsIn(core).memberOf(log),
      isByOwner: (operation) => core.rules.isByOwner(operation),
      erasures: () => readErasures(device.kv, core.tag),
      erasedDocuments: () => core.rules.deletions.erased.get(),
      limitPruning: async (relays, pruning) => {
        const loaded = await import("../backfill/prune-limit.ts").catch(() => undefined);
        return loaded?.limitPruning(core, relays, pruning);
      },
      isPending: () => this.backfill.isPending,
      beforeInstalling: async (vector) => {
        await storeHistories(core);
        afterInstalling = await options.beforeInstalling(vector);
      },
      onArrived: () => {
        this.#histories.arrived();
        this.backfill.restart();
        afterInstalling?.().catch((error: unknown) =>
          device.troubles.storage(`expiry ${core.tag}`, error),
        );
        afterInstalling = undefined;
      },
      onKept: (job) => this.#histories.kept(job),
      onChanged: () => this.#histories.look(),
    });
    this.backfill = new LeaderBackfill({
      core,
      exchange: replica.exchange,
      isSettled: () => this.keeper.phase === "settled",
      mayOrder: (log) => mayOrderDrops(core, log),
      onApplied: (entries) => {
        options.onBackfilled?.(entries);
        // Make open channels reload, to pick up amendments that were stored before these messages.
        for (const channel of new Set(entries.flatMap(({ document }) => document ?? [])))
          core.tellFilled(channel);
      },
      onChanged,
    });
    this.#histories = new LeaderHistories({
      core,
      desk,
      idleAtMs: this.idleAtMs,
      sessions: () => replica.exchange.sessions,
      object: (ref) => this.keeper.object(ref),
      memberOf: this.memberOf,
      isSettled: () => this.isSettled,
      onDue: () => replica.tick(),
    });
  }

  /**
   * Called after notes were erased, because the history that this device has published may contain
   * them.
   */
  notesErased(): void {
    this.#histories.kept("renewed");
  }

  override close(): void {
    this.#histories.close();
    this.backfill.close();
    super.close();
  }
}

/**
 * Stores the notes' version histories, which are derived from updates that the snapshot will
 * replace.
 */
async function storeHistories(core: SpaceCore): Promise<void> {
  try {
    // A new device has none, and would wait for the download of the code.
    if ((await core.device.models.tails(core.tag)).length === 0) return;
    const { storeAllNoteHistories } = await import("../notes/past.ts");
    await storeAllNoteHistories(core);
  } catch (error) {
    // Install the snapshot anyway: current content matters more than history.
    core.device.onBug(error);
  }
}
