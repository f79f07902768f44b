/**
 * Manages a space's files in the leader tab. It uploads and downloads them
 * (shared/device/file-transfers.ts), and removes deleted ones. A relay keeps a file's encrypted
 * chunks (blobs) under a time-limited lease, which this class renews until the file is deleted.
 */
import { nameOfObject, type ObjectRef } from "@skein/shared/crypto/encrypted-object.ts";
import type { OpId } from "@skein/shared/crdt/crdt.ts";
import { isWhole, type StoredFile } from "@skein/shared/device/file-reads.ts";
import { DeviceFileStore } from "@skein/shared/device/file-store.ts";
import { FileTransfers } from "@skein/shared/device/file-transfers.ts";
import { Records } from "@skein/shared/device/records.ts";
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import type { BlobId } from "@skein/shared/id/id.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import { backoffMs } from "../../platform/scheduler.ts";
import type { LeaderFeature } from "../core/leader-feature.ts";
import { storageTask } from "../core/device.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { SpaceStatus } from "../core/status.ts";
import type { FileCommand } from "./file-command.ts";
import { hasLostFiles, lackingAt } from "./lost-files.ts";
import { indexedFiles } from "./program-file-index.ts";
import { fileAddedBy, fileDeletedBy } from "./program-files.ts";

const dayMs = 24 * 3_600_000;
/** Leases last thirty days. A blob whose lease has ended can be reclaimed. */
const renewEveryMs = dayMs;
/** The delay after connecting. Syncing comes first, but many sessions are short. */
const renewAfterMs = 10_000;
/** How often to check whether a renewal is due while connected. */
const checkEveryMs = 3_600_000;
/**
 * The delay before uploading lost files again. Deletions that this device has missed usually arrive
 * by then.
 */
const restoreAfterMs = 500;
/** The least time between searches for missing files while a snapshot's parts arrive. */
const fetchAfterPartsMs = 10_000;
/**
 * When abandoned files are deleted. `chosen`: attached but in no draft, because its tab died.
 * `coming`: partly downloaded, and nobody has or wants the rest.
 */
const abandonedAfterMs = { chosen: dayMs, coming: 30 * dayMs } as const;
/** For more chunks than any message has, reading all files is cheaper than looking each one up. */
const lookedUpChunksMax = 2_000;

/** The key under which the time of the last complete renewal is stored. */
const renewalKeyOf = ({ tag }: SpaceCore): string => `files/${tag}`;

/** An operation that refers to files. */
export interface FileReference {
  readonly id: OpId;
  readonly objects: readonly ObjectRef[];
  isDeleted(): boolean | Promise<boolean>;
}

/** An application's files, which are managed together with those of programs. */
interface Attachments {
  /** All files, or only those that have one of `chunks`. */
  batches(chunks?: readonly BlobId[]): AsyncIterable<readonly FileReference[]>;
  /** The files of unsent drafts. */
  drafted(): Promise<ReadonlySet<BlobId>>;
  onDropped(): Promise<void>;
  /** Called when a device that is in sync has renewed every lease. */
  onRenewed(relay: Session): Promise<void>;
}

export interface FileKeeperOptions {
  readonly core: SpaceCore;
  readonly sessions: () => Iterable<Session>;
  /** Whether every stored entry that can be applied has been. */
  readonly isAtRest: () => boolean;
  /**
   * Renews the space's other leased blobs along with its files. Resolves with false if it must be
   * retried.
   */
  readonly renewMore: (relay: Session) => Promise<boolean>;
  readonly onChanged: () => void;
  /** The relay lacks a file that it once stored. */
  readonly onLoss?: () => void;
}

export class FileKeeper implements LeaderFeature {
  readonly shelf: DeviceFileStore;
  readonly transfers: FileTransfers;
  readonly #options: FileKeeperOptions;
  readonly #renewals: Records<string, number>;
  readonly #undo: () => void;
  readonly #checkedRelays = new WeakSet<Session>();
  readonly #attachments: Attachments | undefined;
  #renewAtMs = Number.POSITIVE_INFINITY;
  /** The number of renewals since connecting that may have missed files. */
  #partialRenewals = 0;
  #isKeptOffline = false;
  #closed = false;

  constructor(options: FileKeeperOptions, attachments?: Attachments) {
    const { core, sessions, onChanged } = options;
    const { device, tag } = core;
    this.#options = options;
    this.#attachments = attachments;
    this.shelf = new DeviceFileStore(device.kv, tag);
    this.#renewals = new Records(device.kv, "meta");
    this.transfers = new FileTransfers({
      clock: device.env.clock,
      suite: device.suite,
      shelf: this.shelf,
      sessions,
      onDone: (object, way, source) => {
        // The file came from a peer. Its author now considers it sent and may never upload it to a
        // relay, so make a renewal due.
        if (source?.withRelay === false)
          this.inBackground(() => this.#renewals.update(renewalKeyOf(core), () => 0));
        if (way === "in") this.#announceTransfer(object, way);
        else
          this.inBackground(() =>
            this.shelf.sent(object).then(() => this.#announceTransfer(object, way)),
          );
      },
      onShared: (object) => {
        const atMs = device.env.clock.now();
        this.inBackground(async () => {
          // The file may have been deleted before a retry.
          if ((await this.shelf.kept(nameOfObject(object))) === undefined) return;
          await this.shelf.keep({ object, as: "shared", atMs });
          this.#announceTransfer(object, "out");
        });
      },
      onChanged,
      onBug: device.onBug,
    });
    const afterParts = device.scheduler.coalesce(fetchAfterPartsMs, () =>
      this.inBackground(() => this.#fetchMissing()),
    );
    const undo = [
      core.onApplied.on((entries) => this.#onApplied(entries)),
      // A snapshot's parts bring files without applying entries.
      core.onFilled.on(() => {
        if (this.fetchesAll) afterParts.request();
      }),
      core.onErased.on(({ objects }) => this.inBackground(() => this.#dropGone(objects))),
    ];
    this.#undo = () => undo.forEach((each) => each());
    this.inBackground(() => this.transfers.send());
    this.inBackground(() => this.#deleteAbandoned());
    if (this.fetchesAll) this.inBackground(() => this.#fetchMissing());
  }

  get isClosed(): boolean {
    return this.#closed;
  }

  /** Whether files are downloaded before anyone asks for them. */
  get fetchesAll(): boolean {
    return this.#isKeptOffline || this.#options.core.device.platform.keepsFiles === true;
  }

  /** The open session with a relay, if any. */
  get relay(): Session | undefined {
    return [...this.#options.sessions()].find(({ withRelay, isClosed }) => withRelay && !isClosed);
  }

  /** Whether this device has received and applied the relay's entries. */
  get isInSync(): boolean {
    const { relay } = this;
    return relay?.isFollowing === true && relay.missing === 0 && this.#options.isAtRest();
  }

  /** Starts or stops downloading all files. */
  keepOffline(isKept: boolean): void {
    if (isKept === this.#isKeptOffline) return;
    this.#isKeptOffline = isKept;
    if (this.fetchesAll) this.inBackground(() => this.#fetchMissing());
    else this.transfers.cancelPrefetches();
  }

  /** Executes a tab's command. */
  move(command: FileCommand): void {
    if (command.kind === "send files") this.inBackground(() => this.transfers.send());
    else if (command.kind === "fetch file") this.transfers.fetch(command.object);
    else this.transfers.leave(command.object);
  }

  #onApplied(entries: readonly ReadyEntry[]): void {
    const operations = entries.flatMap((entry) => entry.operations);
    if (this.fetchesAll)
      this.fetchAll(operations.flatMap((each) => fileAddedBy(each)?.object ?? []));
    const deleted = operations.flatMap((each) => fileDeletedBy(each) ?? []);
    if (deleted.length > 0) this.dropDeleted(deleted);
  }

  /** Removes the local copies of files that programs have deleted: these, or else all. */
  dropDeleted(ids?: readonly BlobId[]): void {
    this.inBackground(async () => {
      const table = await indexedFiles(this.#options.core);
      const files = ids?.flatMap((id) => table.get(id) ?? []) ?? table.all();
      await this.#dropGone(files.filter(({ isDeleted }) => isDeleted).map(({ object }) => object));
    });
  }

  /** Called when a relay or peer connects. */
  connected(): void {
    this.transfers.connected();
    this.#partialRenewals = 0;
    this.#renewWithin(renewAfterMs);
    for (const session of this.#options.sessions()) {
      if (!session.withRelay || session.mode !== "write" || this.#checkedRelays.has(session))
        continue;
      this.#checkedRelays.add(session);
      this.inBackground(() => this.#checkForLoss(session));
    }
  }

  /** Brings the daily renewal forward if the relay was wiped, restored or replaced. */
  async #checkForLoss(relay: Session): Promise<void> {
    const { core, onChanged } = this.#options;
    if (!(await hasLostFiles(core, this.shelf, relay)) || this.#closed) return;
    await this.#renewals.update(renewalKeyOf(core), () => 0);
    this.#renewWithin(restoreAfterMs);
    this.#options.onLoss?.();
    onChanged();
  }

  onChunkRequested(chunk: BlobId): void {
    this.transfers.lent(chunk);
  }

  status(): Partial<SpaceStatus> {
    return { transfers: this.transfers.facts };
  }

  async renewalDueMs(): Promise<number> {
    const { core } = this.#options;
    const lastMs = (await this.#renewals.get(renewalKeyOf(core))) ?? 0;
    return Math.min(lastMs, core.device.env.clock.now()) + renewEveryMs;
  }

  #renewWithin(ms: number): void {
    this.#renewAtMs = Math.min(this.#renewAtMs, this.#options.core.device.env.clock.now() + ms);
  }

  wakeAtMs(): number {
    return Math.min(this.transfers.wakeAtMs(), this.#renewAtMs);
  }

  tick(): void {
    this.transfers.tick();
    const now = this.#options.core.device.env.clock.now();
    if (now < this.#renewAtMs) return;
    this.#renewAtMs = now + checkEveryMs;
    this.inBackground(() => this.#renew());
  }

  close(): void {
    this.#closed = true;
    this.#undo();
    this.transfers.close();
  }

  #announceTransfer(object: ObjectRef, way: "in" | "out"): void {
    const { core } = this.#options;
    const file = nameOfObject(object);
    core.unsentFiles.fileMoved(file, way);
    core.device.tabs.post({ kind: "file moved", space: core.tag, file, way });
  }

  /**
   * Downloads the objects, small ones first. An object that no peer has completely stays queued.
   */
  fetchAll(objects: readonly ObjectRef[]): void {
    for (const object of objects) this.transfers.prefetch(object);
  }

  async #fetchMissing(): Promise<void> {
    for await (const files of this.#allFiles()) {
      for (const placed of files) {
        const { objects } = placed;
        const kept = await Promise.all(objects.map((each) => this.shelf.kept(nameOfObject(each))));
        if (kept.every(isWhole) || (await placed.isDeleted())) continue;
        if (!this.fetchesAll) return;
        this.fetchAll(objects);
      }
    }
  }

  /**
   * Yields all of the space's files in batches.
   * @param chunks skips the files that have none of these.
   */
  async *#allFiles(chunks?: readonly BlobId[]): AsyncGenerator<readonly FileReference[]> {
    for await (const batch of this.#attachments?.batches(chunks) ?? []) {
      if (this.#closed) return;
      yield batch;
    }
    if (this.#closed) return;
    const table = await indexedFiles(this.#options.core);
    yield (chunks ? table.withChunks(chunks) : table.all()).map(
      ({ operation, object, isDeleted }) => ({
        id: operation,
        objects: [object],
        isDeleted: () => isDeleted,
      }),
    );
  }

  /** Deletes abandoned attachments and partial downloads. */
  async #deleteAbandoned(): Promise<void> {
    const { device } = this.#options.core;
    const now = device.env.clock.now();
    const drafted = await this.#attachments?.drafted();
    const isAbandoned = ({ object, as, atMs }: StoredFile): boolean => {
      if (as !== "chosen" && as !== "coming") return false;
      const name = nameOfObject(object);
      // The user may have just resumed the download.
      const isWanted = drafted?.has(name) === true || this.transfers.facts.has(name);
      return !isWanted && now - atMs > abandonedAfterMs[as];
    };
    const all = await this.shelf.all();
    if (!all.some(isAbandoned)) return;
    const others = chunksExcept(all, isAbandoned);
    for (const kept of all)
      if (isAbandoned(kept)) await this.shelf.drop(kept.object, kept.as, others);
  }

  /**
   * Deletes the objects that no remaining operation refers to.
   * @param erasing the entries that are about to be erased, as `replica:seq`.
   */
  async dropUnnamed(objects: readonly ObjectRef[], erasing?: ReadonlySet<string>): Promise<void> {
    if (objects.length > 0) await this.#drop(await this.#unreferenced(objects, erasing));
  }

  /**
   * Returns the objects that share no chunk with a remaining message. A member could refer to
   * someone else's file and then delete that message.
   */
  async #unreferenced(
    objects: readonly ObjectRef[],
    erasing: ReadonlySet<string> = new Set(),
  ): Promise<readonly ObjectRef[]> {
    const fileChunks = new Set(objects.flatMap(({ chunks }) => chunks));
    const named = new Set<BlobId>();
    const wanted = fileChunks.size > lookedUpChunksMax ? undefined : [...fileChunks];
    for await (const files of this.#allFiles(wanted)) {
      for (const placed of files) {
        if (erasing.has(`${placed.id.replica}:${placed.id.seq}`)) continue;
        const chunks = placed.objects.flatMap((object) => object.chunks);
        const common = chunks.filter((id) => fileChunks.has(id));
        if (common.length === 0 || (await placed.isDeleted())) continue;
        for (const id of common) named.add(id);
      }
    }
    // The scan was interrupted, so nothing is known to be unreferenced.
    if (this.#closed) return [];
    return objects.filter(({ chunks }) => !chunks.some((id) => named.has(id)));
  }

  /**
   * Deletes the local files of messages that are gone. Files that may be sent again (`chosen`) are
   * kept, but no longer uploaded.
   */
  async #dropGone(objects: readonly ObjectRef[]): Promise<void> {
    const kept = await Promise.all(objects.map((object) => this.shelf.kept(nameOfObject(object))));
    for (const [at, object] of objects.entries()) {
      if (kept[at]?.as !== "chosen") continue;
      this.transfers.leave(object);
      this.#announceTransfer(object, "out");
    }
    const left = objects.filter((_, at) => kept[at] !== undefined && kept[at].as !== "chosen");
    if (left.length > 0) await this.#drop(await this.#unreferenced(left));
  }

  async #drop(objects: readonly ObjectRef[]): Promise<void> {
    for (const object of objects) {
      this.transfers.leave(object);
      await this.shelf.drop(object);
      this.#announceTransfer(object, "out");
    }
    if (objects.length > 0) await this.#attachments?.onDropped();
  }

  /**
   * Renews the leases of all of the space's files, and uploads those that the relay has lost. Every
   * device of every member does this. A writer that is in sync then lets the relay reclaim all
   * other blobs.
   */
  async #renew(): Promise<void> {
    const { core, renewMore, onChanged } = this.#options;
    const { clock } = core.device.env;
    const name = renewalKeyOf(core);
    // Use the absolute difference, because the clock may have been set back.
    if (Math.abs(clock.now() - ((await this.#renewals.get(name)) ?? 0)) < renewEveryMs) return;
    const { relay } = this;
    if (relay === undefined) return;
    // Entries and snapshot parts that have not arrived yet may refer to files too.
    const knowsAll = this.isInSync && (await core.device.models.pending(core.tag)).length === 0;
    for await (const files of this.#allFiles()) {
      if (!(await this.#renewAll(relay, files))) return;
    }
    const isDone = !this.#closed && (await renewMore(relay)) && knowsAll;
    if (this.#closed) return;
    if (isDone) {
      await this.#renewals.update(name, () => clock.now());
      await this.#dropOrphans();
      await this.#attachments?.onRenewed(relay);
      return;
    }
    this.#renewWithin(
      backoffMs({ first: renewAfterMs, max: renewEveryMs }, this.#partialRenewals++),
    );
    // `wakeAtMs` has changed.
    onChanged();
  }

  /**
   * Deletes the local files whose operations went without them, as when a tab dies while a snapshot
   * replaces expired messages. Call it only when every operation is applied.
   */
  async #dropOrphans(): Promise<void> {
    const { device, tag } = this.#options.core;
    const { version } = await device.store.applied(tag);
    const unsent = new Set((await this.shelf.outgoing()).map(nameOfObject));
    const settled = (await this.shelf.all()).filter(
      ({ as, object, atMs }) =>
        (as === "whole" || as === "shared") &&
        !unsent.has(nameOfObject(object)) &&
        device.env.clock.now() - atMs > dayMs,
    );
    if (settled.length === 0) return;
    const orphans = await this.#unreferenced(settled.map(({ object }) => object));
    // A snapshot or a fork may have replaced the rows while they were read.
    if ((await device.store.applied(tag)).version === version) await this.#drop(orphans);
  }

  /** Undefined if this was closed before all files were read. */
  async neededChunks(): Promise<readonly BlobId[] | undefined> {
    const needed: ObjectRef[] = [];
    for await (const files of this.#allFiles()) {
      for (const placed of files) {
        if (!(await placed.isDeleted())) needed.push(...placed.objects);
      }
    }
    return this.#closed ? undefined : needed.flatMap(({ chunks }) => chunks);
  }

  /** Returns false if the relay did not reply. */
  async #renewAll(relay: Session, files: readonly FileReference[]): Promise<boolean> {
    const [objects, deleted]: [ObjectRef[], ObjectRef[]] = [[], []];
    for (const placed of files) {
      const isDeleted = await placed.isDeleted();
      (isDeleted ? deleted : objects).push(...placed.objects);
    }
    // The tab that applied the deletion may have died before it deleted the files.
    await this.#dropGone(deleted);
    const lacking = await lackingAt(relay, objects);
    if (lacking === undefined) return false;
    if (relay.mode !== "write") return true;
    const { membership, me } = this.#options.core;
    const own = files.filter(({ id }) => membership.get().memberByReplica.get(id.replica) === me);
    const ownNames = new Set(own.flatMap((placed) => placed.objects.map(nameOfObject)));
    for (const object of objects) {
      if (!object.chunks.some((id) => lacking.has(id))) continue;
      const kept = await this.shelf.kept(nameOfObject(object));
      if (kept?.as === "whole" && ownNames.has(nameOfObject(object))) await this.#markUnsent(kept);
      if (isWhole(kept)) this.transfers.bringAgain(object);
    }
    return true;
  }

  /**
   * Marks the user's own file as not uploaded, so that its message stops saying "Sent" until the
   * relay has it again.
   */
  async #markUnsent({ object, atMs }: StoredFile): Promise<void> {
    const { core } = this.#options;
    if ((await this.shelf.say([object], atMs)).length > 0) return;
    const files = [nameOfObject(object)];
    core.unsentFiles.filesGoOut(files);
    core.device.tabs.post({ kind: "wish", wish: { kind: "send files", space: core.tag, files } });
  }

  /** Runs work in the background, and repeats it after a storage failure. */
  inBackground(work: () => Promise<unknown>): void {
    const { device, tag } = this.#options.core;
    storageTask(device, `files ${tag}`, async () => {
      try {
        if (!this.#closed) await work();
      } catch (error) {
        if (!this.#closed) throw error;
      }
    }).request();
  }
}

/**
 * The chunks of the files that are kept. A member may have built a file that is being deleted from
 * the same chunks.
 */
const chunksExcept = (
  all: readonly StoredFile[],
  isExcluded: (file: StoredFile) => boolean,
): Set<BlobId> => new Set(all.flatMap((file) => (isExcluded(file) ? [] : file.object.chunks)));
