/**
 * The catalog: a space's list of notes and channels, in one tab. It normally renders from the read
 * model, a plain database row that the leader tab (the one that syncs) maintains. The engine, which
 * holds the Automerge document, is loaded by the leader when the catalog changes, and by any tab in
 * which the user edits the catalog. Such a tab then renders from the engine.
 */
import { encodeChannelFields } from "@skein/shared/chat/announcements.ts";
import type { Stamp } from "@skein/shared/crdt/crdt.ts";
import type {
  ChannelDescription,
  NewNote,
  Place,
  TagChange,
} from "@skein/shared/catalog/catalog.ts";
import {
  type CatalogChannel,
  type CatalogView,
  clipped,
  compareChannels,
  emptyCatalogView,
  type Published,
  staysField,
} from "@skein/shared/catalog/catalog-view.ts";
import {
  type ChannelFields,
  fieldsOf,
  fieldText,
  withFields,
} from "@skein/shared/catalog/channel-fields.ts";
import { NoteTree } from "@skein/shared/catalog/note-tree.ts";
import { type DocumentId, documentId, idBytes } from "@skein/shared/id/id.ts";
import { type RelayOrigin, roomServer } from "../../transport/address.ts";
import type { NoteRow, PublishedNote, NoteActivity } from "../notes/api.ts";
import { numberedNames } from "../../model/chat/channel-names.ts";
import { catalogProgress } from "./catalog-progress.ts";
import { type CatalogRow, viewInRow } from "./catalog-row.ts";
import type { CatalogEngine, ChannelWrite, CatalogEditFn } from "./catalog-engine.ts";
import { Cell, derived, type Observable, sameValue } from "../../platform/observable.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { shownMs } from "../../engine/core/shown-ms.ts";
import { backoffMs, type CoalescedTask, type Timer } from "../../platform/scheduler.ts";
import { mayHaveLifetime } from "./may-have-lifetime.ts";
import { withAuthors } from "./note-activity.ts";
import { newRoom } from "./room-names.ts";

/** Changes within this interval are shown and stored as one batch. */
const refreshEveryMs = 100;
const retryMs = { first: 1_000, max: 30_000 };
/** The number of removals that fit in one entry, each with its creator's actor id. */
const removalBatchSize = 500;

export type CatalogChannelRow = Pick<
  CatalogChannel,
  "id" | "name" | "topic" | "archived" | "pinned" | "stays" | "general"
> & { readonly hasRestrictions?: true };

/** A note to create. Its id comes from `newNoteId`. */
export type NotePlan = Omit<NewNote, "createdBy"> & {
  /** Default: this member. */
  readonly createdBy?: NewNote["createdBy"] | undefined;
};

/** Stores the row if this tab is still the leader. Otherwise returns false. */
export type StoreCatalogRow = (upTo: number, model: CatalogRow) => Promise<boolean>;

export class SpaceCatalog {
  readonly tree: Observable<NoteTree>;
  readonly notes: Observable<readonly NoteRow[]>;
  /** Permanently deleted notes and folders. `tree` and `notes` omit them. */
  readonly deleted: Observable<ReadonlySet<DocumentId>>;
  readonly channels: Observable<readonly CatalogChannelRow[]>;
  /**
   * Fires on every change. Cheaper than subscribing to `tree`, which would be recomputed each time.
   */
  readonly changed: Observable<unknown>;
  /** Resolves once the read model has been read, so there is something to render. */
  readonly painted: Promise<void>;
  /** Whether the lists are still the initial ones, although this device has stored others. */
  readonly isLoading: Observable<boolean>;
  readonly #core: SpaceCore;
  readonly #view: Cell<CatalogView>;
  readonly #unsubscribers: (() => void)[];
  readonly #refresh: CoalescedTask;
  readonly #retry: Timer;
  #failures = 0;
  #engine: Promise<CatalogEngine> | undefined;
  /** Callers of `untilCurrent` that wait for a refresh that has not started yet. */
  #waiting: (() => void)[] = [];
  #storeRow: StoreCatalogRow | undefined;
  /** The number of the last update in the stored row. */
  #storedTo = 0;
  /** The view may lack changes that this device has applied. */
  #mayLag = true;
  #catchingUp: Promise<void> | undefined;
  readonly #hasStored = new Cell(false);
  #hasLoaded = false;
  #waitingEdits = 0;
  #readingLifetimes: Promise<unknown> | undefined;
  #readingSeen = Promise.resolve<string | undefined>(undefined);
  #counter = 0;
  #restrictedEdit = Promise.resolve();
  #closed = false;

  constructor(core: SpaceCore) {
    this.#refresh = core.device.scheduler.coalesce(refreshEveryMs, () => this.#run(), "catalog");
    this.#retry = core.device.scheduler.timer();
    this.#core = core;
    this.#view = new Cell(emptyCatalogView(core.documents.general));
    this.changed = this.#view;
    this.isLoading = derived(
      [this.#view, this.#hasStored],
      ({ heads }, hasStored) => hasStored && heads.length === 0,
    );
    const listed = derived([this.#view], ({ notes }) => notes);
    const whole = derived([listed], (notes) => new NoteTree(notes));
    this.deleted = derived(
      [whole, core.rules.deletions.byNote],
      (tree, byNote) => {
        const isRestored = (id: DocumentId): boolean =>
          byNote.get(id)?.step === "request" &&
          tree.get(id) !== undefined &&
          !tree.is("trashed", id);
        return new Set([...byNote.keys()].filter((id) => !isRestored(id)));
      },
      (a, b) => a.size === b.size && [...a].every((id) => b.has(id)),
    );
    this.tree = derived([whole, this.deleted], (tree, deleted) => {
      const left = tree.notes.filter(({ id }) => !deleted.has(id));
      return left.length === tree.notes.length ? tree : new NoteTree(left);
    });
    this.notes = derived([this.tree], (tree) =>
      tree.notes.flatMap(({ id, kind, title, tags, createdMs, createdBy, order, published }) => {
        if (kind === "folder") return [];
        const trashed = tree.is("trashed", id);
        const room = published && publishedNote(core.device.relay, published);
        const row = { id, title, tags, trashed, createdMs: shownMs(createdMs), createdBy, order };
        return [{ ...row, published: room }];
      }),
    );
    this.channels = derived(
      [this.#view, core.rules.version],
      ({ channels: stored }) => {
        const { restricted } = core.rules;
        const announcements = [...restricted.keys()]
          .flatMap((id) => this.shownChannel(id) ?? [])
          .sort(compareChannels);
        // Announcement channels come first, so that another channel with the same name gets the
        // numeric suffix.
        const channels = [...announcements, ...stored.filter(({ id }) => !restricted.has(id))];
        const numbered = numberedNames(channels.map(({ name }) => name));
        const names = new Map(channels.map(({ id }, at) => [id, numbered[at]]));
        return channels
          .sort(compareChannels)
          .map(({ id, name, topic, archived, pinned, stays, general }) => ({
            id,
            name: names.get(id) ?? name,
            topic,
            archived,
            pinned,
            stays,
            general,
            ...(core.rules.hasRestrictions(id) && { hasRestrictions: true as const }),
          }))
          .toSorted((a, b) => Number(b.pinned) - Number(a.pinned));
      },
      sameValue,
    );
    const onChanged = (): void => {
      this.#mayLag = true;
      this.#refresh.request();
    };
    this.#unsubscribers = [
      core.onApplied.on((entries) => {
        if (entries.some(({ document }) => core.isCatalog(document))) onChanged();
      }),
      core.onFilled.on((document) => core.isCatalog(document) && onChanged()),
      core.onMissed.on(onChanged),
      core.device.firstVisit.subscribe(() => this.#refresh.request()),
      core.device.tabs.on("catalog", ({ space }) => {
        if (space === core.tag && this.#engine === undefined) this.#refresh.request();
      }),
    ];
    this.painted = this.#readRow().catch((error: unknown) => this.#failed(error));
  }

  async createNote(title: string, more: Omit<NotePlan, "id" | "title"> = {}): Promise<DocumentId> {
    const id = this.newNoteId();
    await this.createNotes([{ ...more, id, title }]);
    return id;
  }

  createFolder(name: string, parent?: DocumentId): Promise<DocumentId> {
    return this.createNote(name, { kind: "folder", parent });
  }

  /**
   * Creates several notes in as few entries as possible. Each note's parent must already exist or
   * come earlier in `notes`.
   */
  async createNotes(notes: readonly NotePlan[]): Promise<void> {
    const { me } = this.#core;
    const { notesTogether } = await loadEngine();
    for (const together of notesTogether(notes)) {
      const made = together.map((note) => ({ ...note, createdBy: note.createdBy ?? me }));
      await this.#edit((catalog, timeMs) => catalog.createNotes(made, timeMs));
    }
  }

  /** Whether any note, including those in the trash, is published to external editors. */
  get hasPublished(): boolean {
    return this.#view.get().notes.some(({ published }) => published !== undefined);
  }

  get heads(): readonly string[] {
    return this.#view.get().heads;
  }

  newNoteId(): DocumentId {
    return this.#newId();
  }

  /** For edits of notes that lazily loaded code defines. Rejects with `NoteLocked`, as all do. */
  editNotes(gesture: CatalogEditFn): Promise<void> {
    return this.#edit(gesture);
  }

  tagNote(note: DocumentId, tags: TagChange): Promise<void> {
    return this.#edit((catalog, timeMs) => catalog.tagNote(note, tags, timeMs));
  }

  makeTemplate(note: DocumentId, template: boolean): Promise<void> {
    return this.#edit((catalog, timeMs) => catalog.makeTemplate(note, template, timeMs));
  }

  renameNote(note: DocumentId, title: string): Promise<void> {
    return this.#edit((catalog, timeMs) => catalog.renameNote(note, title, timeMs));
  }

  /** Ends a conflict of titles. `renameNote` keeps the titles that lost. */
  chooseTitle(note: DocumentId, title: string): Promise<void> {
    return this.#edit((catalog, timeMs) => catalog.chooseTitle(note, title, timeMs));
  }

  setNoteIcon(note: DocumentId, icon: string | undefined): Promise<void> {
    return this.#edit((catalog, timeMs) => catalog.setNoteIcon(note, icon, timeMs));
  }

  /** Moves a note, or a folder with its contents. A folder is never moved into itself. */
  moveNote(note: DocumentId, parent: DocumentId | undefined, place: Place): Promise<void> {
    return this.#edit((catalog, timeMs) => catalog.moveNote(note, parent, place, timeMs));
  }

  /** Applies to all members. It behaves like the trash, but the note stays editable. */
  archiveNote(note: DocumentId, archived: boolean): Promise<void> {
    return this.#edit((catalog, timeMs) => catalog.archiveNote(note, archived, timeMs));
  }

  /**
   * Trashes or restores a note, or a folder with its contents. A note restored from a folder that
   * stays in the trash is placed beside that folder.
   */
  async trashNote(note: DocumentId, trashed: boolean): Promise<void> {
    const read = async (): Promise<string | undefined> =>
      trashed ? (await this.#loadToEdit()).trashSeen(this.tree.get(), note) : undefined;
    // In turn, so that Undo cannot overtake the move to the trash.
    this.#readingSeen = this.#readingSeen.then(read, read);
    const seen = await this.#readingSeen;
    return this.#edit((catalog, timeMs) => catalog.trashNote(note, trashed, timeMs, seen));
  }

  /** Trashes the original of a moved note. Its late edits follow it, so they are not pointed out. */
  trashOriginal(note: DocumentId): Promise<void> {
    return this.#edit((catalog, timeMs) => catalog.trashNote(note, true, timeMs));
  }

  /** Removes the items of permanently deleted notes. */
  async removeNotes(notes: readonly DocumentId[]): Promise<void> {
    const listed = new Set(this.#view.get().notes.map(({ id }) => id));
    for (const left = notes.filter((id) => listed.has(id)); left.length > 0;) {
      const some = left.splice(0, removalBatchSize);
      await this.#edit((catalog, timeMs) => catalog.removeNotes(some, timeMs));
    }
  }

  relistNote(note: DocumentId, trashed: boolean): Promise<void> {
    return this.#edit((catalog, timeMs) => catalog.relistNote(note, trashed, timeMs));
  }

  /** Publishes the note in a new room, which this device syncs with the note. */
  publishNote(note: DocumentId, token: string | undefined): Promise<void> {
    const { replica } = this.#core;
    const room = newRoom(this.#core);
    return this.#edit((catalog, timeMs) =>
      catalog.publishNote(note, { room, token, by: replica }, timeMs),
    );
  }

  /** Makes this device the one that syncs the published note with its room. */
  carryNote(note: DocumentId): Promise<void> {
    const { replica: by } = this.#core;
    return this.#edit((catalog, timeMs) => {
      const published = catalog.view.notes.find(({ id }) => id === note)?.published;
      return published && catalog.publishNote(note, { ...published, by }, timeMs);
    });
  }

  unpublishNote(note: DocumentId): Promise<void> {
    return this.#edit((catalog, timeMs) => catalog.publishNote(note, undefined, timeMs));
  }

  async createChannel(name: string, topic?: string): Promise<DocumentId> {
    const id = this.#newId();
    const { me } = this.#core;
    await this.#edit((catalog, timeMs) =>
      catalog.createChannel({ id, name, topic, createdBy: me }, timeMs),
    );
    return id;
  }

  describeChannel(channel: DocumentId, description: ChannelDescription): Promise<void> {
    const { name, topic } = description;
    const fields = {
      ...(name !== undefined && { name: clipped(name) }),
      ...(topic !== undefined && { topic: clipped(topic) }),
    };
    return this.#editChannel(channel, fields, (catalog, timeMs) =>
      catalog.describeChannel(channel, description, timeMs),
    );
  }

  archiveChannel(channel: DocumentId, archived: boolean): Promise<void> {
    return this.#editChannel(channel, { archived: fieldText(archived) }, (catalog, timeMs) =>
      catalog.archiveChannel(channel, archived, timeMs),
    );
  }

  pinChannel(channel: DocumentId, pinned: boolean): Promise<void> {
    return this.#editChannel(channel, { pinned: fieldText(pinned) }, (catalog, timeMs) =>
      catalog.pinChannel(channel, pinned, timeMs),
    );
  }

  /** Owners only, for all members. The first channel cannot move. */
  async moveChannel(channel: DocumentId, place: Place): Promise<void> {
    await this.#core.ready;
    // Untranslated: an error for programs.
    if (!this.#core.rules.mayModerate) throw new Error("Only owners can order channels.");
    // The edit chooses the order key, which an announcement channel also records.
    const fields = { order: "" };
    return this.#editChannel(channel, fields, (catalog, timeMs) => {
      const edit = catalog.moveChannel(channel, place, timeMs);
      fields.order = channelIn(catalog.view, channel)?.order ?? "";
      return edit;
    });
  }

  /** Sets the lifetime of future messages in days. 0 means unlimited. */
  setStays(channel: DocumentId, days: number): Promise<void> {
    const stays = { days, setBy: this.#core.me, setMs: this.#core.device.env.clock.now() };
    return this.#editChannel(channel, { stays: staysField(stays) }, (catalog) =>
      catalog.setStays(channel, stays),
    );
  }

  /**
   * A channel as the catalog has it after all applied changes, including those that `shownChannel`
   * ignores.
   */
  async storedChannel(channel: DocumentId): Promise<CatalogChannel | undefined> {
    return channelIn((await this.pulled()).view, channel);
  }

  /**
   * A channel as it is displayed. Only owners may change an announcement-only channel, so the
   * fields that they recorded override the catalog's.
   */
  shownChannel(channel: DocumentId): CatalogChannel | undefined {
    const fields = this.#core.rules.recordedFields(channel);
    return withFields(channel, channelIn(this.#view.get(), channel), fields);
  }

  /** Whether the catalog differs from the owners' record of an announcement channel. */
  isOverridden(channel: DocumentId): boolean {
    const [stored, shown] = [channelIn(this.#view.get(), channel), this.shownChannel(channel)];
    return !sameValue(stored && fieldsOf(stored), shown && fieldsOf(shown));
  }

  restoreChannel(channel: DocumentId): Promise<void> {
    return this.#inTurn(async () => {
      if (!this.isOverridden(channel)) return;
      await this.#edit((catalog) =>
        catalog.restoreChannel(channel, this.#core.rules.recordedFields(channel)),
      );
    });
  }

  /**
   * The last write to each field among the wanted changes. Compacted changes have no stamp
   * (operation id and Lamport time), and are omitted.
   */
  async channelWrites(
    channel: DocumentId,
    isWanted: (change: Stamp) => boolean,
  ): Promise<readonly ChannelWrite[]> {
    const { device, tag, documents } = this.#core;
    const updates = (await device.models.document(tag, documents.catalog)).updates.filter(isWanted);
    return updates.length === 0 ? [] : (await this.pulled()).channelWrites(channel, updates);
  }

  /** The changes that members made to the note tree, newest first. */
  async activity(countMax: number): Promise<readonly NoteActivity[]> {
    const engine = await this.#load();
    await engine.pull();
    const gestures = engine.history(countMax).flatMap((gesture) => {
      const notes = gesture.notes.filter(({ id }) => !this.deleted.get().has(id));
      return notes.length === 0 ? [] : [{ ...gesture, notes }];
    });
    return withAuthors(this.#core, gestures);
  }

  /** Undoes a change. Returns false if all of its effects have since been overwritten. */
  async takeBack(hash: string): Promise<boolean> {
    const undo = (await this.#loadToEdit()).undoing(hash);
    let isDone = false;
    await this.#edit((catalog, timeMs) => {
      const edit = undo(catalog, timeMs);
      isDone = edit !== undefined;
      return edit;
    });
    return isDone;
  }

  /**
   * Called with a function when this tab becomes the leader and maintains the read model, and with
   * undefined when it stops.
   */
  lead(keep: StoreCatalogRow | undefined): void {
    this.#storeRow = keep;
    if (keep !== undefined) this.#refresh.request();
  }

  /** Resolves when the view includes every change that was applied before this call. */
  untilCurrent(): Promise<void> {
    return new Promise((resolve) => {
      this.#waiting.push(resolve);
      this.#refresh.request();
    });
  }

  /**
   * Brings the view up to date without waiting for the leader tab. Returns undefined if the view is
   * known to be current. Loads the engine only if the stored view lags. A failure leaves the view
   * as it was.
   */
  catchUp(): Promise<void> | undefined {
    if (!this.#mayLag) return this.#catchingUp;
    this.#mayLag = false;
    const running = Promise.resolve(this.#catchingUp)
      .then(() => this.#catchUp())
      .catch(() => {
        this.#mayLag = true;
        // A refresh reports the failure if it persists.
        this.#refresh.request();
      })
      .finally(() => {
        if (this.#catchingUp === running) this.#catchingUp = undefined;
      });
    this.#catchingUp = running;
    return running;
  }

  /**
   * Like `catchUp`, but only for the lifetime of a channel's messages. It does not wait for Automerge
   * to load if the space's history is here, and the channel is listed and has never had one.
   */
  catchUpLifetime(channel: DocumentId): Promise<void> | undefined {
    const isCurrent = !this.#mayLag && this.#catchingUp === undefined;
    const isListed = this.shownChannel(channel) !== undefined;
    if (isCurrent || this.#hasLoaded || this.#waitingEdits > 0 || !isListed) return this.catchUp();
    const isNeedless = async (): Promise<boolean> =>
      this.#core.catchUp.historyEnd === 0 &&
      (this.#engine !== undefined || (await this.#isRowBehind())) &&
      !(await mayHaveLifetime(this.#core, channel));
    const catchUp = (): Promise<void> | undefined => this.catchUp();
    const reading = isNeedless().then((skips) => (skips ? undefined : catchUp()), catchUp);
    this.#readingLifetimes = Promise.all([this.#readingLifetimes, reading]).then(() => {});
    return reading;
  }

  /**
   * Serializes the catalog and returns the number of the last update included. The leader uses this
   * to compact a long list of updates.
   */
  async snapshot(): Promise<{ readonly bytes: Uint8Array; readonly upTo: number } | undefined> {
    const engine = await this.#load();
    await engine.pull();
    return engine.snapshot();
  }

  close(): void {
    this.#closed = true;
    this.#retry.cancel();
    for (const undo of this.#unsubscribers) undo();
    // A failed load has nothing to close, and was reported to its caller.
    this.#engine?.then(
      (engine) => engine.close(),
      () => {},
    );
  }

  async #catchUp(): Promise<void> {
    if (this.#engine === undefined && !(await this.#isRowBehind())) {
      await this.#readRow();
      if (this.#engine === undefined) return;
    }
    const engine = await this.#load();
    const isWhole = await engine.pull();
    if (this.#closed) return;
    if (isWhole) this.#view.set(engine.view);
    else await this.untilCurrent();
  }

  /** The engine, with every applied change. */
  async pulled(): Promise<CatalogEngine> {
    const engine = await this.#load();
    if (await engine.pull()) return engine;
    await this.untilCurrent();
    const reloaded = await this.#load();
    // Untranslated: an error for programs.
    if (!(await reloaded.pull())) throw new Error("The list of channels could not be read.");
    return reloaded;
  }

  async #editChannel(
    channel: DocumentId,
    fields: ChannelFields,
    gesture: CatalogEditFn,
  ): Promise<void> {
    const { rules, ready } = this.#core;
    await ready;
    if (!rules.isAnnouncementOnly(channel)) return this.#edit(gesture);
    // Untranslated: an error for programs.
    if (!rules.mayModerate) throw new Error("Only owners can change an announcement-only channel.");
    await this.#inTurn(async () => {
      await this.#edit(gesture);
      await rules.append(() => [encodeChannelFields(channel, fields, "new")]);
    });
  }

  /** Keeps `restoreChannel` from reverting an owner's edit that is not recorded yet. */
  #inTurn(work: () => Promise<void>): Promise<void> {
    this.#restrictedEdit = this.#restrictedEdit.then(work, work);
    return this.#restrictedEdit;
  }

  async #edit(gesture: CatalogEditFn): Promise<void> {
    this.#waitingEdits++;
    const engine = await this.#loadToEdit().finally(() => this.#waitingEdits--);
    const logged = engine.edit(gesture);
    if (logged === undefined) return;
    this.#view.set(engine.view);
    await logged;
  }

  async #loadToEdit(): Promise<CatalogEngine> {
    await this.#core.ready;
    // A message posted before this edit must not take its lifetime from it.
    await Promise.all([this.#catchingUp, this.#readingLifetimes]);
    return this.#load();
  }

  #load(): Promise<CatalogEngine> {
    if (this.#engine === undefined) {
      const loading = loadEngine().then(async ({ CatalogEngine: Engine }) =>
        Engine.load(this.#core, () => this.#counter++),
      );
      this.#engine = loading;
      loading.then(
        (engine) => {
          this.#hasLoaded = true;
          if (this.#closed) engine.close();
        },
        () => {
          // Let the next caller retry: the network or the disk may have recovered.
          if (this.#engine === loading) this.#engine = undefined;
        },
      );
    }
    return this.#engine;
  }

  async #run(): Promise<void> {
    if (this.#closed) return;
    const waiting = this.#waiting.splice(0);
    await this.#refreshNow(waiting.length > 0)
      .then(() => {
        this.#failures = 0;
        this.#core.device.troubles.storage(this.#subject, undefined);
      })
      .catch((error: unknown) => this.#failed(error));
    for (const resolve of waiting) resolve();
  }

  async #refreshNow(isAwaited: boolean): Promise<void> {
    if (this.#engine === undefined && !(await this.#mustLoad(isAwaited))) return this.#readRow();
    const engine = await this.#load();
    if (this.#closed) return;
    if (!(await engine.pull())) return this.#reload(engine);
    this.#view.set(engine.view);
    await this.#saveRow(engine);
  }

  /** The leader loads the engine if the stored row lacks some updates. */
  async #mustLoad(isAwaited: boolean): Promise<boolean> {
    const isLeader = this.#storeRow !== undefined;
    // Another tab only needs to know whether it has a first list to wait for.
    if (!isLeader && this.#view.get().heads.length > 0) return false;
    const isBehind = await this.#isRowBehind();
    return isLeader && isBehind && (isAwaited || this.#core.device.firstVisit.get() !== "messages");
  }

  async #isRowBehind(): Promise<boolean> {
    const { device, tag } = this.#core;
    const [row, { upTo, pending }] = await Promise.all([
      device.queries.catalog(tag),
      catalogProgress(this.#core),
    ]);
    const storedTo = viewInRow(row) === undefined ? 0 : (row?.upTo ?? 0);
    this.#hasStored.set(pending !== undefined || upTo > 0);
    return pending !== undefined || upTo > storedTo;
  }

  async #saveRow(engine: CatalogEngine): Promise<void> {
    const { upTo, view } = engine;
    if (this.#storeRow === undefined || upTo <= this.#storedTo) return;
    if (!(await this.#storeRow(upTo, { form: 5, view }))) return;
    this.#storedTo = upTo;
    this.#core.device.tabs.post({ kind: "catalog", space: this.#core.tag });
  }

  async #readRow(): Promise<void> {
    const row = await this.#core.device.queries.catalog(this.#core.tag);
    const view = viewInRow(row);
    if (row === undefined || view === undefined) return;
    if (this.#engine !== undefined || this.#closed) return;
    this.#storedTo = Math.max(this.#storedTo, row.upTo);
    this.#view.set(view);
  }

  /** Reloads the engine from the store, after it failed or a compaction overtook it. */
  async #reload(engine: CatalogEngine): Promise<void> {
    engine.close();
    this.#engine = undefined;
    const reloaded = await this.#load();
    if (reloaded.damage !== undefined)
      throw new Error(`the catalog cannot be read: ${reloaded.damage}`);
    this.#view.set(reloaded.view);
    await this.#saveRow(reloaded);
  }

  #failed(error: unknown): void {
    if (this.#closed) return;
    this.#core.device.troubles.storage(this.#subject, error);
    // Other tabs read the stored row, and only a successful refresh ends the warning.
    this.#retry.start(backoffMs(retryMs, this.#failures++), () => this.#refresh.request());
  }

  get #subject(): string {
    return `catalog ${this.#core.tag}`;
  }

  #newId(): DocumentId {
    return documentId(this.#core.device.env.random.bytes(idBytes.document));
  }
}

const channelIn = ({ channels }: CatalogView, channel: DocumentId): CatalogChannel | undefined =>
  channels.find(({ id }) => id === channel);

/** Uses this device's address for the relay, because one relay can have several addresses. */
const publishedNote = (relay: RelayOrigin, { room, token, by }: Published): PublishedNote => ({
  address: { server: roomServer(relay), room, token },
  by,
});

/** The engine needs Automerge, which the first paint does not wait for. */
const loadEngine = () => import("./catalog-engine.ts");
