/**
 * A tab's access to a space's files. A file that the user attaches is encrypted and stored on this
 * device before its message is sent. A file that the user opens is decrypted chunk by chunk. The
 * leader tab uploads and downloads them (leader-files.ts).
 */
import { type AttachedFile, objectsOf } from "@skein/shared/chat/file.ts";
import { nameOfObject, type ObjectRef } from "@skein/shared/crypto/encrypted-object.ts";
import { DraftFiles } from "@skein/shared/read-models/draft-files.ts";
import { isWhole } from "@skein/shared/device/file-reads.ts";
import { DeviceFileStore } from "@skein/shared/device/file-store.ts";
import type { StallReason, Transfer } from "@skein/shared/device/file-transfers.ts";
import type { OrderKey } from "@skein/shared/crdt/order-key.ts";
import type { BlobId, DocumentId } from "@skein/shared/id/id.ts";
import { changesFiles, filesIn, filesOf, filesWhere, hasAny, largestFiles } from "./file-lists.ts";
import type { LeaderLink } from "../../engine/core/leader-link.ts";
import { Cell, derived, Events, type Observable, sameValue } from "../../platform/observable.ts";
import { type SpaceCore, partsEveryMs } from "../../engine/core/space-core.ts";
import { type FilePage, type FilePlace, freeFilesRequest, type ListedFile } from "./api.ts";
import type { Readable } from "../../engine/api/files.ts";
import type { RelayUsage } from "../../engine/api/relay.ts";
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import type { Scheduler } from "../../platform/scheduler.ts";
import { TabClaims } from "../../engine/core/tab-claims.ts";
import { relayStorage } from "../../engine/relays/relay-storage.ts";
import { LocalFiles } from "../../engine/blobs/local-files.ts";
import { holdInUse, markUsed } from "./used-files.ts";

export class SpaceFiles {
  readonly #core: SpaceCore;
  readonly #link: LeaderLink;
  readonly #blobStore: DeviceFileStore;
  readonly #local: LocalFiles;
  readonly #drafts: DraftFiles;
  /** By channel, the drafts' files that this tab attached, or that no other open tab has. */
  readonly #attached = new Map<DocumentId, TabClaims>();
  /** Other tabs' attachments that the user has removed in this one. */
  readonly #dismissed = new Set<BlobId>();
  /** The tab's scheduler, so that waiting for a file ends when the tab closes. */
  readonly scheduler: Scheduler;
  /** Increments whenever the file lists may have changed. */
  readonly changes = new Cell(0);
  /** Fires when another tab changes a channel's draft, or the draft's files are sent. */
  readonly onDraft = new Events<DocumentId>();
  /** Fires when any tab cancels a file's download. */
  readonly onLeft = new Events<BlobId>();
  readonly #isHere = new Map<BlobId, Cell<boolean | undefined>>();
  /** Files that this tab is showing and that are not downloaded yet. */
  readonly #wanted = new Set<{ readonly object: ObjectRef }>();
  /** The messages whose deletion can still be undone. */
  readonly #hidden: Observable<ReadonlySet<string>> | undefined;

  constructor(core: SpaceCore, link: LeaderLink, hidden?: Observable<ReadonlySet<string>>) {
    this.#hidden = hidden;
    this.#core = core;
    this.#link = link;
    this.scheduler = core.device.scheduler;
    this.#blobStore = new DeviceFileStore(core.device.kv, core.tag);
    this.#local = new LocalFiles(core);
    this.#drafts = new DraftFiles(core.device.kv, core.tag);
    // These subscriptions are never removed: a space lives as long as the tab.
    core.onFile.on((name) => {
      this.#forgetWanted(name);
      this.#isHere.get(name)?.set(true);
    });
    const { tabs } = core.device;
    tabs.on("draft", ({ space, channel }) => {
      if (space === core.tag) this.onDraft.emit(channel);
    });
    tabs.on("files freed", ({ space, files }) => {
      if (space === core.tag) this.#freed(files);
    });
    tabs.on("wish", ({ wish }) => {
      if (wish.kind === "leave file" && wish.space === core.tag) this.#left(wish.object);
    });
    link.onLed(core.tag, () => {
      for (const { object } of this.#wanted) this.#fetch(object);
    });
    const changed = () => this.changes.set(this.changes.get() + 1);
    core.onApplied.on((entries) => {
      if (entries.some(changesFiles)) changed();
    });
    const afterParts = this.scheduler.coalesce(partsEveryMs, changed);
    core.onFilled.on(() => afterParts.request());
    hidden?.subscribe(changed);
    core.onMissed.on(changed);
    core.rules.version.subscribe(changed);
    core.onErased.on(({ objects }) => {
      if (objects.length > 0) changed();
    });
  }

  /**
   * Encrypts a file and stores it locally. Nothing is uploaded until its message is sent. Rejects
   * if reading or storing fails, or if `signal` aborts.
   */
  keep(file: Readable, onBytes: (bytes: number) => void, signal: AbortSignal): Promise<ObjectRef> {
    return this.#local.keep(file, onBytes, signal);
  }

  /** The attachments of a channel's draft that are still stored. */
  async draft(channel: DocumentId): Promise<readonly AttachedFile[]> {
    const all = await this.#drafts.of(channel);
    const files = all.filter(({ object }) => !this.#dismissed.has(nameOfObject(object)));
    const kept = await Promise.all(
      files.map(({ object }) => this.#blobStore.kept(nameOfObject(object))),
    );
    return files.filter((_, at) => isWhole(kept[at]));
  }

  /**
   * Adds a file to a draft. It outlives the tab, until it is discarded or its message is committed.
   * @param place the sort position within the draft.
   */
  async intoDraft(channel: DocumentId, file: AttachedFile, place: number): Promise<void> {
    await this.claim(channel, file);
    await this.#drafts.put(channel, file, place);
    this.#announceDraft(channel);
  }

  /** Makes a draft's file this tab's, unless another open tab has it. Resolves with which. */
  claim(channel: DocumentId, { object }: AttachedFile): Promise<boolean> {
    const open = () => new TabClaims(this.#core.device, `draft/${this.#core.tag}/${channel}`);
    return getOrInsert(this.#attached, channel, open).claim(nameOfObject(object));
  }

  /** Discards a draft's file. If it is another tab's, it only leaves this tab's draft. */
  async detach(channel: DocumentId, file: AttachedFile): Promise<void> {
    if (await this.claim(channel, file)) return this.discard(channel, file);
    this.#dismissed.add(nameOfObject(file.object));
    this.onDraft.emit(channel);
  }

  /** Removes a file from a draft, unless it was already sent. */
  async discard(channel: DocumentId, file: AttachedFile): Promise<void> {
    this.#attached.get(channel)?.release(nameOfObject(file.object));
    await this.#drafts.drop(channel, [file]);
    this.#announceDraft(channel);
    for (const object of objectsOf(file)) await this.#blobStore.drop(object, "chosen");
  }

  /** Call this once the message with these files is committed. */
  async sent(channel: DocumentId, files: readonly AttachedFile[]): Promise<void> {
    await this.#drafts.drop(channel, files);
    for (const { object } of files) this.#attached.get(channel)?.release(nameOfObject(object));
    this.#announceDraft(channel);
    // If the draft was reloaded in between, the sent files would be back in the composer.
    this.onDraft.emit(channel);
  }

  #announceDraft(channel: DocumentId): void {
    this.#core.device.tabs.post({ kind: "draft", space: this.#core.tag, channel });
  }

  /**
   * Queues files for upload, even if this tab then closes. Call it before posting their message. If
   * some are no longer stored, it returns those and queues none.
   * @param goes `later` defers the upload until the next files are queued or this tab calls
   * `sendOut`.
   */
  async say(
    files: readonly AttachedFile[],
    goes: "now" | "later" = "now",
  ): Promise<readonly AttachedFile[]> {
    const { tag, device } = this.#core;
    const objects = files.flatMap(objectsOf);
    const lost = await this.#blobStore.say(objects, device.env.clock.now());
    if (lost.length > 0) {
      return files.filter((file) => objectsOf(file).some((object) => lost.includes(object)));
    }
    const names = objects.map(nameOfObject);
    this.#core.unsentFiles.filesGoOut(names);
    for (const name of names) this.#cellOf(name).set(true);
    if (goes === "now") this.#link.wish({ kind: "send files", space: tag, files: names });
    return [];
  }

  /** Starts the uploads that `say` deferred. */
  sendOut(): void {
    this.#link.wish({ kind: "send files", space: this.#core.tag, files: [] });
  }

  /** Observes whether a file is on this device. This does not start a download. */
  place(object: ObjectRef): Observable<FilePlace> {
    const name = nameOfObject(object);
    const isHere = this.#cellOf(name);
    if (isHere.get() === undefined) this.#loadPresence(name, isHere);
    return derived(
      [isHere, this.#transfers, this.#core.record],
      (here, transfers, { removed }): FilePlace => {
        if (here === undefined) return { kind: "looking" };
        if (here) return { kind: "here" };
        const transfer = transfers.get(name);
        const isRefused = transfer?.stands !== undefined && removed !== undefined;
        return {
          kind: "away",
          transfer: isRefused ? { ...transfer, stands: "no access" } : transfer,
        };
      },
      sameValue,
    );
  }

  /** The upload's progress, if any. It includes the preview, which the message waits for too. */
  sending(file: AttachedFile): Observable<Transfer | undefined> {
    return derived(
      [this.#transfers, this.#core.outgoing],
      (transfers, outgoing) => {
        const of = (object: ObjectRef) => {
          const name = nameOfObject(object);
          return outgoing.has(name) ? transfers.get(name) : undefined;
        };
        return of(file.object) ?? (file.preview && of(file.preview.object));
      },
      sameValue,
    );
  }

  /** Reports the files whose upload is stalled for this reason. Returns an unsubscribe function. */
  watchStanding(stands: StallReason, onNames: (names: readonly string[]) => void): () => void {
    const standing = derived(
      [this.#transfers, this.#core.outgoing],
      (transfers, outgoing) =>
        [...outgoing].filter((name) => transfers.get(name)?.stands === stands),
      sameValue,
    );
    let turn = 0;
    let named: readonly AttachedFile[] = [];
    const look = async () => {
      const mine = ++turn;
      const objects = standing.get();
      // Look up only new objects, because a lookup scans all of the space's files.
      const unnamed = objects.filter((object) => !named.some((file) => hasAny(file, [object])));
      // If the lookup fails, the waiting files are reported without names.
      const listed = await filesOf(this.#core, unnamed).catch(() => []);
      if (mine !== turn) return;
      named = [...named, ...listed.map(({ file }) => file)].filter((file) => hasAny(file, objects));
      onNames(named.map(({ name }) => name));
    };
    // Also watch `changes`: an upload starts before its message is applied.
    const undos = [standing, this.changes].map((each) => each.subscribe(() => void look()));
    void look();
    return () => {
      turn++;
      for (const undo of undos) undo();
    };
  }

  /** Starts downloading a file. Call the returned function when it is no longer needed. */
  fetch(object: ObjectRef): () => void {
    const wanted = { object };
    this.#wanted.add(wanted);
    this.#fetch(object);
    return () => this.#wanted.delete(wanted);
  }

  #fetch(object: ObjectRef): void {
    this.#link.wish({ kind: "fetch file", space: this.#core.tag, object });
  }

  #forgetWanted(name: BlobId): void {
    for (const wanted of this.#wanted) {
      if (nameOfObject(wanted.object) === name) this.#wanted.delete(wanted);
    }
  }

  /** Cancels a download. The chunks received so far are kept. */
  leave(object: ObjectRef): void {
    this.#left(object);
    this.#link.wish({ kind: "leave file", space: this.#core.tag, object });
  }

  #left(object: ObjectRef): void {
    this.#forgetWanted(nameOfObject(object));
    this.onLeft.emit(nameOfObject(object));
  }

  /** Keeps the budget from evicting a file that is on screen. Returns a function that ends this. */
  hold(object: ObjectRef): () => void {
    return holdInUse(this.#core, object);
  }

  /**
   * Decrypts a file. Undefined if it is incomplete or does not match its reference.
   * @param isPreview previews are never evicted, so their use is not recorded.
   */
  open(object: ObjectRef, type: string, isPreview = false): Promise<Blob | undefined> {
    if (!isPreview) markUsed(this.#core, object);
    return this.#local.open(object, type, () => this.#cellOf(nameOfObject(object)).set(false));
  }

  /** Like `open`, chunk by chunk. The return value says whether the file was complete and valid. */
  read(object: ObjectRef): ReturnType<LocalFiles["read"]> {
    return this.#local.read(object);
  }

  /** A page of a channel's files. Query again when `changes` fires. */
  async list(channel: DocumentId, before?: OrderKey): Promise<FilePage> {
    const page = await filesIn(this.#core, channel, before);
    return {
      ...page,
      files: page.files.filter(({ message }) => !this.#hidden?.get().has(message)),
    };
  }

  /** The message attachments that are complete on this device. Small previews are always kept. */
  here(): Promise<readonly ListedFile[]> {
    return filesWhere(this.#core, this.#blobStore, true);
  }

  /** The attachments that are missing or incomplete on this device. */
  missing(): Promise<readonly ListedFile[]> {
    return filesWhere(this.#core, this.#blobStore, false);
  }

  /** Largest first, whether or not they are on this device. A file sent twice is listed once. */
  largest(countMax: number): Promise<readonly ListedFile[]> {
    return largestFiles(this.#core, countMax);
  }

  /** Asks the relay for the space's usage, quotas and expiry policy. */
  async relayUsage(): Promise<RelayUsage> {
    return (await relayStorage(this.#core)).usage();
  }

  /**
   * Deletes the local copies of files that a relay confirms it has. They are downloaded again on
   * demand. Resolves with the deleted ids, or undefined if no relay replies.
   */
  free(objects: readonly ObjectRef[]): Promise<readonly BlobId[] | undefined> {
    return this.#link.ask(freeFilesRequest, this.#core.tag, objects);
  }

  /** Tells all tabs that these files are no longer on this device. */
  announceFreed(files: readonly BlobId[]): void {
    const { tag, device } = this.#core;
    this.#freed(files);
    device.tabs.post({ kind: "files freed", space: tag, files });
  }

  #freed(files: readonly BlobId[]): void {
    for (const name of files) this.#isHere.get(name)?.set(false);
  }

  get #transfers(): Observable<ReadonlyMap<BlobId, Transfer>> {
    return derived([this.#link.status], ({ spaces }) => {
      return spaces.get(this.#core.tag)?.transfers ?? noTransfers;
    });
  }

  #cellOf(name: BlobId): Cell<boolean | undefined> {
    return getOrInsert(this.#isHere, name, () => new Cell<boolean | undefined>(undefined));
  }

  #loadPresence(name: BlobId, isHere: Cell<boolean | undefined>): void {
    const { troubles } = this.#core.device;
    this.#blobStore.kept(name).then(
      (kept) => {
        isHere.set(isWhole(kept));
        troubles.storage(`files ${this.#core.tag}`, undefined);
      },
      (error: unknown) => troubles.storage(`files ${this.#core.tag}`, error),
    );
  }
}

const noTransfers: ReadonlyMap<BlobId, Transfer> = new Map();
