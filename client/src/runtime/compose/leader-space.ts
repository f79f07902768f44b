/** Runs one space of the app in the leader tab: the engine, with the features of chat and notes. */
import type { PlacedFile } from "@skein/shared/chat/file.ts";
import { postKind } from "@skein/shared/chat/post.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { ObjectRef } from "@skein/shared/crypto/sealed-object.ts";
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import { shareCallSignal } from "../calls/tab-calls.ts";
import { forgetEdits, forgetEditsIn } from "../chat/forget-edits.ts";
import { indexEarlierAnswers } from "../chat/earlier-answers.ts";
import { LeaderExpiry } from "../chat/leader-expiry.ts";
import { type StateComparison, stateComparisonOf } from "../comparison/state-comparison.ts";
import type { LeaderFeature } from "../../engine/core/leader-feature.ts";
import type { SpaceCore } from "../app-core/space-core.ts";
import type { FileCommand } from "../../engine/blobs/file-keeper.ts";
import { runDeletionTask, runDocumentDeletions } from "../erasure/deletion-task.ts";
import type { KeepLateEdits } from "../erasure/erase-with-files.ts";
import type { FilesInUse } from "../erasure/unused-files.ts";
import { LeaderFiles } from "../files/leader-files.ts";
import type { EngineStart } from "../../engine/leader/engine-services.ts";
import { type EngineHost, EngineSpace, loadEngineStart } from "../../engine/leader/engine-space.ts";
import { LeaderModeration } from "../moderation/leader-moderation.ts";
import { Handing } from "../outbox/handing.ts";
import { LeaderOutbox } from "../outbox/leader-outbox.ts";
import { maintainOutline } from "../../engine/spaces/leader-outline.ts";
import { LeaderSnapshots } from "./leader-snapshots.ts";

export interface LeaderSpaceHost extends EngineHost {
  outer(): LeaderSpace | undefined;
  onAccess(space: LeaderSpace): void;
  onFilesLost?(): void;
}

export class LeaderSpace extends EngineSpace<LeaderSnapshots, SpaceCore> {
  readonly handing: Handing;
  readonly #states: StateComparison;
  readonly #files: LeaderFiles;
  #filesInUse: FilesInUse | undefined;
  readonly #expiry: LeaderExpiry;
  readonly #keepLateEdits: KeepLateEdits;

  /** Loads the space's stored state and starts its services. */
  static async begin(
    core: SpaceCore,
    leaderEpoch: number,
    host: LeaderSpaceHost,
    keepLateEdits: KeepLateEdits,
  ): Promise<LeaderSpace> {
    return new LeaderSpace(host, await loadEngineStart(core, leaderEpoch, host), keepLateEdits);
  }

  private constructor(
    host: LeaderSpaceHost,
    start: EngineStart<SpaceCore>,
    keepLateEdits: KeepLateEdits,
  ) {
    const { core } = start;
    super(
      host,
      start,
      (options) =>
        new LeaderSnapshots({
          ...options,
          core,
          onBackfilled: (entries) => this.#onRestored(entries),
          beforeInstalling: (vector) => this.#expiry.beforeInstalling(vector),
        }),
    );
    const { replica, presence, devices, snapshots } = this.services;
    const sessions = (): Iterable<Session> => replica.exchange.sessions;
    this.#keepLateEdits = keepLateEdits;
    this.#states = stateComparisonOf({
      core,
      version: () => replica.applied.version,
      present: () => devices.present(),
      whisper: (to, content) => presence.tell(to, content),
      onChanged: () => host.onChanged(),
    });
    this.#files = new LeaderFiles({
      core,
      sessions,
      isAtRest: () => replica.isAtRest,
      renewMore: (relay) => snapshots.keeper.renewOffered(relay),
      onRenewed: (isClosed) => this.#eraseUnusedFiles(isClosed),
      onLoss: () => host.onFilesLost?.(),
      onChanged: () => host.onChanged(),
    });
    this.#expiry = new LeaderExpiry({
      core,
      beforeGoing: (entries) =>
        Promise.all([this.#files.dropOf(entries), forgetEdits(core, entries)]),
      beforeErasing: async ({ channel, erasure, stamps, files }) => {
        if (erasure.op.isFile) await this.#keepFilesInUse(channel, files);
        await this.#files.dropPlaced(files);
        await forgetEditsIn(
          core,
          channel,
          stamps.map(({ id }) => id),
        );
      },
      request: (request) => host.request(request),
      onDue: () => host.onDue(),
    });
    this.handing = new Handing(core, sessions);
    core.rules.deletions.leader = {
      request: (request) => host.request(request),
      reapply: (isSuitable) => snapshots.reapply(() => replica.isAtRest, isSuitable),
      republish: () => snapshots.republish(),
    };
    this.services.plugIn(...this.#features());
  }

  #features(): readonly LeaderFeature[] {
    const { replica, effects, snapshots } = this.services;
    const { core, handing } = this;
    return [
      // Notes and all other entries wait for the commit.
      { showsEarly: ({ operations }) => operations.some(({ kind }) => kind === postKind) },
      {
        onShown: (from, content) => effects.start(this.#states.hear(from, content), () => {}),
        status: () => ({ comparison: this.#states.facts }),
      },
      { onCall: (from, code) => shareCallSignal(core, from, code) },
      snapshots.backfill,
      this.#files,
      this.#expiry,
      handing,
      new LeaderOutbox({
        core,
        replica,
        handing,
        effects,
        onRestored: (entries) => this.#onRestored(entries),
      }),
      maintainOutline(core),
      new LeaderModeration(core, () => replica.exchange.sessions),
      { close: runDeletionTask(core, "erasing notes", (isClosed) => this.#eraseNotes(isClosed)) },
      { close: runDocumentDeletions(core) },
      { close: () => (core.rules.deletions.leader = undefined) },
      { close: indexEarlierAnswers(core) },
    ];
  }

  /** When this device next renews the leases that keep files and snapshots stored at the relay. */
  onApplying(entries: readonly ReadyEntry[]): void {
    this.core.onApplying.emit(entries);
  }

  leasesDueMs(): Promise<number> {
    return this.#files.renewalDueMs();
  }

  compareStates(isNew: boolean): void {
    this.#states.compare(isNew);
  }

  moveFiles(wish: FileCommand): void {
    this.#files.move(wish);
  }

  tryFilesAgain(): void {
    this.#files.transfers.connected();
  }

  freeFiles({ objects }: { readonly objects: readonly ObjectRef[] }) {
    return this.#files.free(objects);
  }

  override compare(): void {
    this.#files.connected();
    super.compare();
  }

  /** Announces entries that a feature has added to the read models. */
  #onRestored(entries: readonly ReadyEntry[]): void {
    this.onApplied(entries, this.replica.applied);
  }

  async #eraseUnusedFiles(isClosed: () => boolean): Promise<void> {
    if (!this.core.mayWrite) return;
    const { eraseUnusedFiles } = await import("../erasure/unused-files.ts");
    await eraseUnusedFiles(this.core, isClosed);
  }

  async #keepFilesInUse(channel: DocumentId, files: readonly PlacedFile[]): Promise<void> {
    if (files.length === 0) return;
    const { FilesInUse: Loaded } = await import("../erasure/unused-files.ts");
    this.#filesInUse ??= new Loaded(this.core);
    await this.#filesInUse.keep(files.map((file) => ({ ...file, channel })));
  }

  async #eraseNotes(isClosed: () => boolean): Promise<boolean> {
    const { snapshots, replica } = this.services;
    const { eraseNotesAndFiles } = await import("../erasure/erase-with-files.ts");
    return eraseNotesAndFiles({
      core: this.core,
      files: this.#files,
      keepLateEdits: this.#keepLateEdits,
      isClosed,
      sessions: () => (snapshots.backfill.isPending ? [] : replica.exchange.sessions),
      onErased: () => {
        this.#expiry.connected();
        snapshots.notesErased();
      },
    });
  }
}
