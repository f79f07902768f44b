/** Stops publishing the notes whose addresses a former editor or a revoked device knows. Runs in the leader tab. */
import type { ReplicaId } from "@skein/shared/id/id.ts";
import { isRevokedLog } from "@skein/shared/space/membership-revocation.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { SpaceCatalog } from "../catalog/catalog.ts";
import { isRoomEnded } from "../catalog/room-names.ts";
import { addressEndings } from "../../engine/core/reader-endings.ts";
import type { CoalescedTask } from "../../platform/scheduler.ts";
import type { NoteRow } from "./api.ts";
import { stopPublishing } from "./stop-publishing.ts";
import { StorageReport } from "../../engine/core/storage-report.ts";

/**
 * A device unpublishes the notes that it carries, or whose bridge can no longer write. A bridge may
 * be away, so the remover unpublishes everyone's until it has synced. Later it must not: a conversation can receive a new
 * room before its space receives the removal that the room's name accounts for.
 */
export class EndedRooms {
  readonly #core: SpaceCore;
  readonly #catalog: SpaceCatalog;
  readonly #task: CoalescedTask;
  readonly #storage: StorageReport;
  readonly #closed = Promise.withResolvers<"closed">();

  constructor(core: SpaceCore, catalog: SpaceCatalog) {
    this.#core = core;
    this.#catalog = catalog;
    this.#storage = new StorageReport(core.device, `unpublishing ${core.tag}`, () =>
      this.#task.request(),
    );
    const { report } = this.#storage;
    this.#task = core.device.scheduler.coalesce(
      0,
      () => this.#unpublish().then(report, report),
      "unpublishing",
    );
  }

  check(): void {
    const canFinish = this.#isRemover && this.#core.catchUp.isInSyncWithRelay.get();
    if (canFinish || this.#due.length > 0) this.#task.request();
  }

  close(): void {
    this.#storage.close();
    this.#closed.resolve("closed");
  }

  get #ownEndings(): number {
    const own = [this.#core.log, this.#core.outer?.()?.log];
    return addressEndings(this.#core).filter(({ id }) => own.includes(id.replica)).length;
  }

  get #isRemover(): boolean {
    return this.#ownEndings > (this.#core.record.get().endingsUnpublished ?? 0);
  }

  get #due(): readonly NoteRow[] {
    const core = this.#core;
    return (this.#catalog.hasPublished ? this.#catalog.notes.get() : []).filter(
      ({ published }) =>
        published &&
        (published.by === core.replica || this.#isRemover || !mayCarry(core, published.by)) &&
        isRoomEnded(core, published.address.room),
    );
  }

  async #unpublish(): Promise<void> {
    const core = this.#core;
    // A partly loaded membership would make current rooms look ended.
    await Promise.all([core.ready, core.outer?.()?.ready]);
    if (core.isClosed) return;
    const endingsUnpublished = this.#ownEndings;
    const isLast = this.#isRemover && core.catchUp.equalsRelayNow;
    // A closed catalog never becomes current.
    const outcome = await Promise.race([this.#closed.promise, this.#catalog.untilCurrent()]);
    if (outcome === "closed") return;
    for (const { id } of this.#due) await stopPublishing(core, this.#catalog, id);
    if (isLast) await core.changeRecord((record) => ({ ...record, endingsUnpublished }));
  }
}

function mayCarry(core: SpaceCore, bridge: ReplicaId | undefined): boolean {
  const membership = core.membership.get();
  if (bridge === undefined || isRevokedLog(membership, bridge)) return false;
  const id = core.memberOf(bridge);
  const member = id && membership.members.get(id);
  return member !== undefined && !member.hasLeft && member.role !== "reader";
}
