/** The app's snapshots: the engine's, with note histories and disappearing messages. */
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { Manifest } from "@skein/shared/device/snapshot/manifest.ts";
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import { readErasures } from "@skein/shared/read-models/erasing.ts";
import { snapshotRules } from "@skein/shared/read-models/snapshot/snapshot-rules.ts";
import { LeaderBackfill } from "../backfill/leader-backfill.ts";
import { mayOrderDrops } from "../chat/body-drops.ts";
import { enginesOf } from "../comparison/state-comparison.ts";
import type { SpaceCore } from "../app-core/space-core.ts";
import { betweenReads } from "../../engine/core/steady-reads.ts";
import { kindOf } from "../../engine/core/space-kind.ts";
import { saveFirstCatalog } from "../erasure/first-catalog.ts";
import { LeaderHistories } from "../history/leader-histories.ts";
import { authorsIn } from "../messages/channel-amendments.ts";
import { hasCarriers } from "../notes/has-carriers.ts";
import {
  compressMembership,
  decompressMembership,
} from "../../engine/spaces/compressed-membership.ts";
import {
  EngineSnapshots,
  type EngineSnapshotsOptions,
} from "../../engine/spaces/engine-snapshots.ts";
import { keepLateDocuments } from "./before-installing.ts";

export interface LeaderSnapshotsOptions extends EngineSnapshotsOptions {
  readonly core: SpaceCore;
  /**
   * Called before a snapshot with that vector is installed. Resolves with a function to call
   * afterwards.
   */
  readonly beforeInstalling: (vector: VersionVector) => Promise<() => Promise<unknown>>;
  /** Called when disappearing entries that a snapshot covers were added to the read models. */
  readonly onBackfilled: (entries: readonly ReadyEntry[]) => void;
}

const replayPollMs = 20;
const replayMsMax = 120_000;
/** A restoration that waits for an absent owner's snapshot must not stop leases from being renewed. */
const pauseMsMax = 600_000;

export class LeaderSnapshots extends EngineSnapshots {
  readonly backfill: LeaderBackfill;
  readonly #histories: LeaderHistories;
  readonly #options: LeaderSnapshotsOptions;
  #restoringSinceMs: number | undefined;

  constructor(options: LeaderSnapshotsOptions) {
    const { core, desk, replica, onChanged } = options;
    const { device } = core;
    let afterInstalling: (() => Promise<unknown>) | undefined;
    let isFirstCatalogSaved = false;
    super(options, {
      rules: snapshotRules,
      engines: () => enginesOf(core),
      compress: (manifest) => compressMembership({ ...options, source: this.keeper }, manifest),
      decompress: (author, manifest) =>
        decompressMembership({ ...options, source: this.keeper }, author, manifest),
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
      needsEntries: async () => {
        const loaded = await import("../catalog/longest-lifetime.ts").catch(() => undefined);
        return (await loaded?.longestLifetimeDays(core)) !== 0;
      },
      isPaused: () => this.#isRestoring(),
      isPending: () => this.backfill.isPending,
      beforeInstalling: async (vector, installation) => {
        // Once only, because a rebase starts again whenever the own log has grown.
        if (!isFirstCatalogSaved) await saveFirstCatalog(core, vector);
        isFirstCatalogSaved = true;
        await storeHistories(core);
        await keepLateDocuments(core, installation);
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
    this.#options = options;
    this.backfill = new LeaderBackfill({
      core,
      exchange: replica.exchange,
      isSettled: () => this.keeper.phase === "settled",
      mayOrder: (log) => mayOrderDrops(core, log),
      onApplied: (entries) => {
        options.onBackfilled(entries);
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

  /** Applies the logs again after entries were restored. False if that is not possible yet. */
  async reapply(
    isAtRest: () => boolean,
    isSuitable?: (manifest: Manifest) => boolean,
  ): Promise<boolean> {
    const { core, desk, shelf } = this.#options;
    const hadPublished = desk.notice.published !== undefined;
    if (isSuitable !== undefined) await storeHistories(core);
    let isDone = false;
    await betweenReads(core, async () => {
      const rewinding = this.keeper.rewind(() => true, isSuitable);
      isDone = (await rewinding.catch((error: unknown) => this.keeper.onFailed(error))) === true;
      await core.device.scheduler.poll(replayPollMs, isAtRest, replayMsMax);
    });
    if (isSuitable !== undefined) this.keeper.wantSnapshot(!isDone);
    if (!isDone) return false;
    // This device's checkpoint was built without the entries.
    if (isSuitable === undefined) await shelf.keep(undefined);
    if (hadPublished) await this.republish();
    return true;
  }

  /** Makes a snapshot due, by naming an entry that the published one cannot cover. */
  republish(): Promise<void> {
    const { log, head } = this.#options.core;
    return this.keeper.publishUpTo({ replica: log, seq: head.get() + 1, index: 0 });
  }

  /** Until it has the restored entries, this device would reject correct snapshots. */
  #isRestoring(): boolean {
    const { rules, device } = this.#options.core;
    const nowMs = device.env.clock.now();
    const isDue = rules.deletions.newRestorations.length > 0;
    this.#restoringSinceMs = isDue ? (this.#restoringSinceMs ?? nowMs) : undefined;
    return this.#restoringSinceMs !== undefined && nowMs < this.#restoringSinceMs + pauseMsMax;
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
