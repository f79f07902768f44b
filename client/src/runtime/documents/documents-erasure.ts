/**
 * Wires the app's erasure of deleted messages, deleted notes and expired messages for
 * `skein/browser`, which loads it once a space has chat, notes or a deleted document. The page's
 * engine parks their operations, and this moves them to the read models that erasing works on.
 * Unlike the app, it repeats no files or steps, and restores nothing.
 */
import type { DoneErasure, ErasedDocuments } from "@skein/shared/device/snapshot/erasures.ts";
import { appStore } from "@skein/shared/read-models/device-store.ts";
import { readErasures } from "@skein/shared/read-models/erasing.ts";
import { addRules } from "../rules/channel-rules.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { LeaderExpiry } from "../chat/leader-expiry.ts";
import { runDeletionTask, runDocumentDeletions } from "../erasure/deletion-task.ts";
import { eraseNotes } from "../erasure/erase-notes.ts";
import type { EngineHost, LedSpace } from "../../engine/leader/led-space.ts";
import { LeaderModeration } from "../moderation/leader-moderation.ts";
import type { ProjectingStore } from "@skein/shared/device/projecting-store.ts";

/** Gives the space the rules that say who is an owner. The engine keeps them current afterwards. */
export async function loadRules(core: SpaceCore): Promise<void> {
  const { device, tag, documents } = core;
  // They are set before they are filled, so that they miss no entry that is applied meanwhile.
  if (core.follower === undefined) Object.assign(core, addRules(core));
  core.rules.addMembership(await device.models.operations(tag, documents.membership));
  await core.rules.readSettings();
}

export class DocumentsErasure {
  readonly #core: SpaceCore;
  readonly #leaderEpoch: number;
  readonly #host: EngineHost;
  readonly #store: ProjectingStore;
  readonly #expiry: LeaderExpiry;
  readonly #moderation: LeaderModeration;

  constructor({ core, replica, leader, services, host, sessions }: LedSpace) {
    this.#core = core;
    this.#leaderEpoch = leader.epoch;
    this.#host = host;
    this.#store = appStore(core.device.kv, core.device.suite);
    this.#expiry = new LeaderExpiry({
      core,
      replica,
      request: (request) => host.request(request),
      onDue: () => host.onDue(),
    });
    this.#moderation = new LeaderModeration(core, sessions);
    const onErased = (): void => this.#expiry.connected();
    services.plugIn(this.#expiry, this.#moderation, {
      close: runDeletionTask(core, "erasing notes", (isClosed) =>
        eraseNotes({ core, sessions, isClosed, onErased }),
      ),
    });
    services.plugIn({ close: runDocumentDeletions(core) });
    // The stored snapshots were checked before the erasures were known.
    services.snapshots.keeper.onErased();
  }

  /** Call it after entries were applied. The services' own listeners run too early to see them. */
  async applyDeferred(): Promise<void> {
    const outcome = await this.#store.replayDeferred(this.#core.tag, this.#leaderEpoch);
    if (outcome === "fenced") return this.#host.onDeposed();
    this.#expiry.connected();
    this.#moderation.review();
  }

  erasures(): Promise<readonly DoneErasure[]> {
    return readErasures(this.#core.device.kv, this.#core.tag);
  }

  get erasedDocuments(): ErasedDocuments {
    return this.#core.rules.deletions.erased.get();
  }
}
