/**
 * A space's catalog: the Automerge document that lists its notes and channels and records the
 * history of that structure. Each user action is one change. This module is loaded only when the
 * catalog changes or its history is needed; the UI renders `catalog-view.ts`.
 *
 * Fields merge independently, so a concurrent rename and move both take effect. Of two concurrent
 * titles, the greater Lamport time wins, and then the greater actor. The other one is kept
 * (`other-titles.ts`). Archiving and trashing only set flags, so concurrent edits are not lost.
 */
import { Malformed } from "../bytes/malformed.ts";
import type { Applied } from "../crdt/engine/applied.ts";
import {
  type AuthoredChange,
  AutomergeDocument,
  type Fields,
  type Handle,
  type WritingActor,
} from "../crdt/engine/automerge-document.ts";
import { changeOperationsMax, readChange } from "../crdt/engine/automerge-change.ts";
import type { DocumentId, MemberId } from "../id/id.ts";
import { catalogGenesis } from "./catalog-genesis.ts";
import { type NoteGesture, noteGestures, undoFields } from "./catalog-history.ts";
import { CatalogItems, type Item, readBucketKey, type Written } from "./catalog-items.ts";
import {
  fieldWrites,
  type FormerRoom,
  formerValues,
  lifetimesIn,
  roomsIn,
} from "./catalog-replay.ts";
import {
  type CatalogChange,
  type CatalogChannel,
  type CatalogNote,
  type CatalogView,
  type ChannelStays,
  channelOf,
  clipped,
  compareChannels,
  compareOrder,
  generalChannel,
  type NoteKind,
  type Published,
  staysField,
  tagField,
} from "./catalog-view.ts";
import { noteOf } from "./note-view.ts";
import {
  catalogValues,
  type ChannelField,
  type ChannelFields,
  fieldText,
  isChannelField,
} from "./channel-fields.ts";
import { type ExternalFields, type ItemKind, noExternalFields } from "./field-store.ts";
import { isOrderKey, keyBetween } from "./fractional-index.ts";
import { isLockField, lockHolder, LockViolation, writeBlocker } from "./note-lock.ts";
import { NoteTree } from "./note-tree.ts";
import { keptTitles, otherTitlesField, otherTitlesOf, retitledBy } from "./other-titles.ts";

/** A local change that the caller still has to append to the log. */
export interface CatalogEdit<Actor extends WritingActor> {
  readonly actor: Actor;
  /** An Automerge change that is already applied. Changes must be appended to the log in order. */
  readonly change: Uint8Array<ArrayBuffer>;
}

/** A position among sibling notes, or among channels. */
export type Place = "first" | "last" | { readonly after: DocumentId };

export interface NewNote {
  readonly id: DocumentId;
  readonly title: string;
  readonly kind?: NoteKind;
  readonly icon?: string | undefined;
  readonly parent?: DocumentId | undefined;
  readonly place?: Place;
  readonly tags?: readonly string[];
  readonly template?: boolean | undefined;
  readonly archived?: boolean | undefined;
  readonly trashed?: boolean | undefined;
  /** Defaults to now. It is set for imported notes. */
  readonly createdMs?: number | undefined;
  readonly createdBy: MemberId;
}

/** Tags in neither list are unchanged. */
export interface TagChange {
  readonly add?: readonly string[];
  readonly remove?: readonly string[];
}

export interface NewChannel {
  readonly id: DocumentId;
  readonly name: string;
  readonly topic?: string | undefined;
  readonly createdBy: MemberId;
}

export interface ChannelDescription {
  readonly name?: string;
  /** An empty string removes the topic. */
  readonly topic?: string;
}

export interface CatalogOptions {
  /** The derived id of the general channel. */
  readonly general: DocumentId;
  /** An earlier `Catalog.snapshot`. `tail` lists the later changes, in order. */
  readonly snapshot?: Uint8Array | undefined;
  readonly tail?: readonly AuthoredChange[];
  readonly external?: ExternalFields;
  /** The cached view, for the same external fields. It is reused if its heads match the document's. */
  readonly view?: CatalogView | undefined;
}

/** The outcome of each applied change, and the items that changed in the view. */
export interface CatalogApplied {
  readonly outcomes: readonly Applied[];
  readonly changed: CatalogChange;
}

export class Catalog<Actor extends WritingActor = WritingActor> {
  readonly #document: AutomergeDocument<Actor>;
  readonly #general: DocumentId;
  readonly #external: ExternalFields;
  readonly #items: CatalogItems;
  readonly #notes = new Map<DocumentId, CatalogNote>();
  readonly #channels = new Map<DocumentId, CatalogChannel>();
  #view: CatalogView;
  #ignoresLocks = false;

  constructor({ general, snapshot, tail, external = noExternalFields, view }: CatalogOptions) {
    this.#general = general;
    this.#external = external;
    this.#document = new AutomergeDocument<Actor>(catalogGenesis, snapshot);
    this.#items = new CatalogItems(this.#document, external, general);
    this.#document.apply(tail ?? []);
    const { heads } = this.#document;
    const isCurrent = view !== undefined && heads.join() === view.heads.join();
    this.#view = isCurrent ? view : this.#readAll();
    for (const note of this.#view.notes) this.#notes.set(note.id, note);
    for (const channel of this.#view.channels) this.#channels.set(channel.id, channel);
    this.#document.takePatches();
    this.#document.takeConcurrent();
  }

  /** A new object after every visible change. */
  get view(): CatalogView {
    return this.#view;
  }

  /** The error that made the catalog unusable, if any. Reload it from the log. */
  get damage(): string | undefined {
    return this.#document.damage;
  }

  /** The number of changes with missing dependencies. It is 0 if all members are honest. */
  get waiting(): number {
    return this.#document.waiting;
  }

  /** Enables editing, with the actors that `nextActor` returns. */
  write(nextActor: () => Actor): void {
    this.#document.write(nextActor);
  }

  /** Applies changes from the log, including own ones, in causal order. */
  apply(changes: readonly AuthoredChange[]): CatalogApplied {
    const outcomes = this.#document.apply(changes);
    return { outcomes, changed: this.#refresh() };
  }

  /** Updates the view after these items' external fields have changed. */
  reread(changed: CatalogChange): void {
    this.#refresh(changed);
  }

  /**
   * Serializes the catalog for local storage. Store it with the vector of applied entries. Returns
   * undefined while a local change has not come back from the log.
   */
  snapshot(): Uint8Array<ArrayBuffer> | undefined {
    const { damage, unlogged } = this.#document;
    return damage === undefined && unlogged === 0 ? this.#document.snapshot() : undefined;
  }

  close(): void {
    this.#document.close();
  }

  // User actions. Each returns one change, or undefined if nothing changed. Those that a lock
  // forbids throw a `LockViolation`.

  /** For repairs, and for changes that a member made before a lock arrived. */
  despiteLocks<Result>(edit: () => Result): Result {
    this.#ignoresLocks = true;
    try {
      return edit();
    } finally {
      this.#ignoresLocks = false;
    }
  }

  /** The caller checks that the member may change this lock. Omitted fields are not written. */
  setLock(
    id: DocumentId,
    lock: Pick<CatalogNote, "locked" | "lockSeen">,
    timeMs: number,
  ): CatalogEdit<Actor> | undefined {
    return this.#setNote(id, lock, timeMs);
  }

  createNote(note: NewNote, timeMs: number): CatalogEdit<Actor> | undefined {
    return this.createNotes([note], timeMs);
  }

  /**
   * Creates several notes in one change, which they must fit (`notesTogether`). Each parent must
   * exist already or come earlier in the list.
   */
  createNotes(notes: readonly NewNote[], timeMs: number): CatalogEdit<Actor> | undefined {
    const made = new Set<DocumentId>();
    const lastUnder = new Map<DocumentId | undefined, string>();
    const placed: { readonly note: NewNote; readonly order: string }[] = [];
    for (const note of notes) {
      if (this.#notes.has(note.id) || made.has(note.id)) continue;
      made.add(note.id);
      const { parent, place = "last" } = note;
      const last = lastUnder.get(parent);
      const order =
        place === "last" && last !== undefined ? keyBetween(last, undefined) : this.#orderIn(note);
      if (place === "last") lastUnder.set(parent, order);
      placed.push({ note, order });
    }
    if (placed.length === 0) return undefined;
    this.#checkLocks(
      (tree) => placed.flatMap(({ note }) => lockHolder(tree, note.parent) ?? [])[0],
    );
    return this.#edit(timeMs, (handle) => {
      for (const { note, order } of placed) {
        const { id, kind, title, icon, parent, tags = [], createdMs, createdBy } = note;
        this.#items.create(handle, "note", id, {
          kind: kind === "folder" ? "folder" : undefined,
          title: clipped(title),
          icon,
          parent,
          order,
          createdMs: Math.floor(createdMs ?? timeMs),
          createdBy,
          template: note.template,
          archived: note.archived,
          trashed: note.trashed,
          ...Object.fromEntries(tags.map((tag) => [tagField(tag), true])),
        });
      }
    });
  }

  /** Finds siblings by stored parent, as building the tree for thousands of notes is too slow. */
  #orderIn({ parent, place = "last" }: NewNote): string {
    const { notes } = this.#view;
    if (place === "last") {
      const last = notes.findLast((note) => note.parent === parent && isOrderKey(note.order));
      return keyBetween(last?.order, undefined);
    }
    return this.#orderAt(
      notes.filter((note) => note.parent === parent),
      place,
    );
  }

  renameNote(id: DocumentId, title: string, timeMs: number): CatalogEdit<Actor> | undefined {
    return this.#setNote(id, { title: clipped(title) }, timeMs);
  }

  /** Like `renameNote`, but discards the titles that lost to a concurrent rename. */
  chooseTitle(id: DocumentId, title: string, timeMs: number): CatalogEdit<Actor> | undefined {
    return this.#setNote(id, { title: clipped(title), [otherTitlesField]: undefined }, timeMs);
  }

  tagNote(
    id: DocumentId,
    { add = [], remove = [] }: TagChange,
    timeMs: number,
  ): CatalogEdit<Actor> | undefined {
    const fields = [
      ...remove.map((tag) => [tagField(tag), undefined] as const),
      ...add.map((tag) => [tagField(tag), true] as const),
    ];
    return this.#setNote(id, Object.fromEntries(fields), timeMs);
  }

  makeTemplate(id: DocumentId, template: boolean, timeMs: number): CatalogEdit<Actor> | undefined {
    return this.#setNote(id, { template }, timeMs);
  }

  /** An undefined `icon` removes it. */
  setNoteIcon(
    id: DocumentId,
    icon: string | undefined,
    timeMs: number,
  ): CatalogEdit<Actor> | undefined {
    return this.#setNote(id, { icon: icon === undefined ? undefined : clipped(icon) }, timeMs);
  }

  /**
   * Moves a note to `place` under `parent`, or to the top level if that is undefined. It never
   * moves a note under itself.
   */
  moveNote(
    id: DocumentId,
    parent: DocumentId | undefined,
    place: Place,
    timeMs: number,
  ): CatalogEdit<Actor> | undefined {
    const tree = this.#tree();
    if (parent !== undefined && (!tree.get(parent) || tree.isWithin(parent, id))) return undefined;
    return this.#moveNote(tree, id, { parent, place, fields: {} }, timeMs);
  }

  archiveNote(id: DocumentId, archived: boolean, timeMs: number): CatalogEdit<Actor> | undefined {
    return this.#flagNote(id, "archived", { archived }, timeMs);
  }

  /**
   * This also affects the note's descendants.
   * @param seen the value of `trashSeen`. Without it, no edit counts as late.
   */
  trashNote(
    id: DocumentId,
    trashed: boolean,
    timeMs: number,
    seen?: string,
  ): CatalogEdit<Actor> | undefined {
    // Trashing a note again must not hide its late edits.
    const trashSeen = trashed ? (this.#trashSeenOf(id) ?? seen) : undefined;
    return this.#flagNote(id, "trashed", { trashed, trashSeen }, timeMs);
  }

  #trashSeenOf(id: DocumentId): string | undefined {
    const note = this.#notes.get(id);
    return note?.trashed ? note.trashSeen : undefined;
  }

  /** The ids must fit in one change. */
  removeNotes(ids: readonly DocumentId[], timeMs: number): CatalogEdit<Actor> | undefined {
    return this.#edit(timeMs, (handle) => {
      for (const id of ids) this.#write(handle, this.#note(id), { removed: true });
    });
  }

  /** Returns a removed note to the trash, unpublished. */
  relistNote(id: DocumentId, trashed: boolean, timeMs: number): CatalogEdit<Actor> | undefined {
    const unpublished = { published: false, publishedToken: false, publishedBy: false };
    const fields = { removed: false, trashed, ...unpublished };
    return this.#notes.has(id)
      ? undefined
      : this.#set(this.#items.find("note", id), fields, timeMs);
  }

  /** A note restored from under an archived or trashed ancestor moves next to it, to be visible. */
  #flagNote(
    id: DocumentId,
    flag: "archived" | "trashed",
    fields: Written,
    timeMs: number,
  ): CatalogEdit<Actor> | undefined {
    const tree = this.#tree();
    const after = fields[flag] ? undefined : tree.highest(flag, id);
    if (after === undefined) return this.#setNote(id, fields, timeMs);
    const to = { parent: tree.parentOf(after), place: { after }, fields };
    return this.#moveNote(tree, id, to, timeMs);
  }

  #moveNote(
    tree: NoteTree,
    id: DocumentId,
    { parent, place, fields }: { parent: DocumentId | undefined; place: Place; fields: Written },
    timeMs: number,
  ): CatalogEdit<Actor> | undefined {
    const item = this.#note(id);
    if (item === undefined) return undefined;
    this.#checkLocks(() => writeBlocker(tree, id, { ...fields, parent }));
    const siblings = tree.childrenOf(parent).filter((note) => note.id !== id);
    const order = this.#orderAt(siblings, place);
    const held = tree.heldUpBy(id);
    const other = held && this.#note(held);
    return this.#edit(timeMs, (handle) => {
      this.#write(handle, item, { ...fields, parent, order });
      // A cycle shows that note at the top level. Store that, so it stays when the cycle breaks.
      this.#write(handle, other, { parent: undefined });
    });
  }

  /** Publishes a note to external editors, or changes its syncing device. Undefined unpublishes. */
  publishNote(
    id: DocumentId,
    published: Published | undefined,
    timeMs: number,
  ): CatalogEdit<Actor> | undefined {
    const { room, token, by } = published ?? {};
    const fields = { published: room, publishedToken: token, publishedBy: by };
    return this.#setNote(id, fields, timeMs);
  }

  createChannel(channel: NewChannel, timeMs: number): CatalogEdit<Actor> | undefined {
    if (this.#channels.has(channel.id)) return undefined;
    const order = this.#orderAt(this.#otherChannels(channel.id), "last");
    return this.#edit(timeMs, (handle) => {
      this.#items.create(handle, "channel", channel.id, {
        name: clipped(channel.name),
        topic: channel.topic === undefined ? undefined : clipped(channel.topic),
        order,
        createdMs: Math.floor(timeMs),
        createdBy: channel.createdBy,
      });
    });
  }

  /** Omitted fields are not written, so concurrent changes to name and topic both take effect. */
  describeChannel(
    id: DocumentId,
    { name, topic }: ChannelDescription,
    timeMs: number,
  ): CatalogEdit<Actor> | undefined {
    const fields = {
      ...(name !== undefined && { name: clipped(name) }),
      ...(topic !== undefined && { topic: clipped(topic) || undefined }),
    };
    return this.#setChannel(id, fields, timeMs);
  }

  pinChannel(id: DocumentId, pinned: boolean, timeMs: number): CatalogEdit<Actor> | undefined {
    return this.#setChannel(id, { pinned }, timeMs);
  }

  setStays(id: DocumentId, stays: ChannelStays): CatalogEdit<Actor> | undefined {
    return this.#setChannel(id, { stays: staysField(stays) }, stays.setMs);
  }

  moveChannel(id: DocumentId, place: Place, timeMs: number): CatalogEdit<Actor> | undefined {
    if (id === this.#general) return undefined;
    return this.#setChannel(id, { order: this.#orderAt(this.#otherChannels(id), place) }, timeMs);
  }

  /** The general channel cannot be archived. */
  archiveChannel(
    id: DocumentId,
    archived: boolean,
    timeMs: number,
  ): CatalogEdit<Actor> | undefined {
    if (id === this.#general) return undefined;
    return this.#setChannel(id, { archived }, timeMs);
  }

  /**
   * Reverts non-owners' changes to an announcement channel, or its deletion. The time 0 marks it as
   * nobody's action.
   */
  restoreChannel(id: DocumentId, fields: ChannelFields): CatalogEdit<Actor> | undefined {
    const item = this.#items.find("channel", id);
    return this.#edit(0, (handle) => {
      if (item === undefined) this.#items.create(handle, "channel", id, catalogValues(fields));
      else this.#write(handle, item, { ...catalogValues(fields), removed: false });
    });
  }

  /** The channel fields that a change sets or unsets. Empty if invalid or from `restoreChannel`. */
  channelWrites(id: DocumentId, change: Uint8Array): (readonly [ChannelField, string])[] {
    const read = readChange(change);
    const { object, prefix = "" } = this.#items.find("channel", id) ?? {};
    if (read instanceof Malformed || !read.operations.some((each) => each.object === object))
      return [];
    const applied = this.#document.handle.getDecodedChangeByHash(read.hash);
    if (applied === null || applied.time === 0) return [];
    return applied.ops.flatMap(({ obj, key, value }) => {
      const field = key.slice(prefix.length);
      return obj === object && key.startsWith(prefix) && isChannelField(field)
        ? [[field, clipped(fieldText(value))] as const]
        : [];
    });
  }

  /** Lists the user actions on notes after the heads `since`, newest first. */
  history(countMax: number, since: readonly string[] = []): readonly NoteGesture[] {
    const notes = [...this.#notes.keys()];
    return noteGestures(this.#document.handle, this.#items, notes, countMax, since);
  }

  hasChange(hash: string): boolean {
    return this.#document.handle.getChangeMetaByHash(hash) !== null;
  }

  /**
   * The longest message lifetime ever set in a channel, including settings that were replaced or lost
   * a conflict. Reads the whole history. Undefined if the catalog is damaged.
   */
  longestLifetimeDays(): number | undefined {
    if (this.damage !== undefined) return undefined;
    return Math.max(0, ...[...this.#formerValues("channel").values()].flatMap(lifetimesIn));
  }

  /** Every Yjs room in which these notes were ever published. Reads the whole history. */
  roomsOf(notes: ReadonlySet<DocumentId>): (FormerRoom & { readonly note: DocumentId })[] {
    const former = this.#formerValues("note");
    return [...notes].flatMap((note) =>
      roomsIn(former.get(note) ?? {}).map((room) => ({ ...room, note })),
    );
  }

  #formerValues(kind: ItemKind): Map<DocumentId, Fields> {
    const all = [...fieldWrites(this.#document.handle, this.#general)];
    const writes = Map.groupBy(
      all.filter((write) => write.kind === kind),
      ({ id }) => id,
    );
    return new Map(
      [...writes.keys(), ...this.#external.carriedIds(kind)].map((id) => [
        id,
        formerValues(writes.get(id) ?? [], this.#external.carried(kind, id)),
      ]),
    );
  }

  /** These notes as last written, even if they are removed. */
  lastStatesOf(notes: ReadonlySet<DocumentId>): Omit<CatalogNote, "published">[] {
    return [...notes]
      .flatMap((id) => this.#items.find("note", id) ?? [])
      .map((item) => noteOf(item.id, this.#items.read(item)))
      .sort(compareOrder);
  }

  /**
   * Undoes one change to notes, except for locks and for fields that have changed since.
   * @param trashSeen for the notes that this moves to the trash.
   */
  takeBack(hash: string, timeMs: number, trashSeen?: string): CatalogEdit<Actor> | undefined {
    const back = undoFields(this.#document.handle, this.#items, [...this.#notes.keys()], hash);
    this.#checkLocks(
      (tree) => [...back].flatMap(([id, fields]) => writeBlocker(tree, id, fields) ?? [])[0],
    );
    return this.#edit(timeMs, (handle) => {
      for (const [id, fields] of back) {
        const others = Object.entries(fields).filter(
          ([name]) => !isLockField(name) && name !== otherTitlesField,
        );
        const seen = fields["trashed"] === true && { trashSeen };
        this.#write(handle, this.#note(id), { ...Object.fromEntries(others), ...seen });
      }
    });
  }

  #setNote(id: DocumentId, fields: Written, timeMs: number): CatalogEdit<Actor> | undefined {
    this.#checkLocks((tree) => writeBlocker(tree, id, fields));
    return this.#set(this.#note(id), fields, timeMs);
  }

  #checkLocks(findBlocker: (tree: NoteTree) => CatalogNote | undefined): void {
    // Building the tree of thousands of notes is slow, and most spaces have no lock.
    if (this.#ignoresLocks || !this.#view.notes.some(({ locked }) => locked)) return;
    const holder = findBlocker(this.#tree());
    if (holder !== undefined) throw new LockViolation(holder);
  }

  #setChannel(id: DocumentId, fields: Written, timeMs: number): CatalogEdit<Actor> | undefined {
    return this.#set(this.#items.find("channel", id), fields, timeMs);
  }

  /** Undefined if the note is not listed. */
  #note(id: DocumentId): Item | undefined {
    return this.#notes.has(id) ? this.#items.find("note", id) : undefined;
  }

  #set(item: Item | undefined, fields: Written, timeMs: number): CatalogEdit<Actor> | undefined {
    return item && this.#edit(timeMs, (handle) => this.#write(handle, item, fields));
  }

  #write(handle: Handle, item: Item | undefined, fields: Written): void {
    if (item === undefined) return;
    const kept = "title" in fields && {
      [otherTitlesField]: keptTitles(otherTitlesOf(handle, this.#items, item), fields["title"]),
    };
    this.#items.write(handle, item, { ...kept, ...fields });
  }

  #edit(timeMs: number, edit: (handle: Handle) => void): CatalogEdit<Actor> | undefined {
    const change = this.#document.edit(timeMs, edit);
    const { actor } = this.#document;
    if (!change || !actor) return undefined;
    this.#refresh();
    return { actor, change };
  }

  // Positions

  #tree(): NoteTree {
    return new NoteTree(this.#view.notes);
  }

  #otherChannels(id: DocumentId): CatalogChannel[] {
    return this.#view.channels.filter((channel) => !channel.general && channel.id !== id);
  }

  #orderAt(siblings: readonly { id: DocumentId; order: string }[], place: Place): string {
    const valid = siblings.filter(({ order }) => isOrderKey(order));
    const isAt = typeof place === "object" ? valid.findIndex(({ id }) => id === place.after) : -1;
    const at = place === "first" ? 0 : isAt === -1 ? valid.length : isAt + 1;
    const below = valid[at - 1]?.order;
    // Concurrently inserted siblings may have equal keys, so take the next different one.
    const above = valid.slice(at).find(({ order }) => below === undefined || order > below);
    return keyBetween(below, above?.order);
  }

  // Reading the Automerge document

  #readAll(): CatalogView {
    const listed = (kind: ItemKind): [DocumentId, Fields][] =>
      [...this.#items.readAll(kind)].filter(([, fields]) => isListed(fields));
    const notes = listed("note").map(([id, fields]) => this.#noteOf(id, fields));
    const channels = listed("channel").map(([id, fields]) => channelOf(id, fields));
    channels.push(generalChannel(this.#general, this.#listedFields("channel", this.#general)));
    return {
      heads: this.#document.heads,
      notes: notes.sort(compareOrder),
      channels: channels.sort(compareChannels),
    };
  }

  /** Updates the view from Automerge's patches. */
  #refresh(more?: CatalogChange): CatalogChange {
    const notes = new Set(more?.notes);
    const channels = new Set(more?.channels);
    for (const { path } of this.#document.takePatches()) {
      const [root, , key] = path;
      const id = readBucketKey(key)?.id;
      if (root === "general") channels.add(this.#general);
      else if (root === "notes" && id !== undefined) notes.add(id);
      else if (root === "channels" && id !== undefined) channels.add(id);
    }
    for (const id of retitledBy(this.#document.handle, this.#document.takeConcurrent()))
      notes.add(id);
    this.#view = {
      heads: this.#document.heads,
      notes: this.#renew(this.#view.notes, notes, this.#notes, (id) => this.#readNote(id)),
      channels: this.#renew(this.#view.channels, channels, this.#channels, (id) =>
        this.#readChannel(id),
      ),
    };
    return { notes: [...notes], channels: [...channels] };
  }

  #readNote(id: DocumentId): CatalogNote | undefined {
    const fields = this.#listedFields("note", id);
    return fields && this.#noteOf(id, fields);
  }

  #noteOf(id: DocumentId, fields: Fields): CatalogNote {
    const item = this.#items.find("note", id);
    const others = item && otherTitlesOf(this.#document.handle, this.#items, item);
    return { ...noteOf(id, fields), ...(others?.size && { otherTitles: [...others.keys()] }) };
  }

  #readChannel(id: DocumentId): CatalogChannel | undefined {
    const fields = this.#listedFields("channel", id);
    return id === this.#general ? generalChannel(id, fields) : fields && channelOf(id, fields);
  }

  #listedFields(kind: ItemKind, id: DocumentId): Fields | undefined {
    const item = this.#items.find(kind, id);
    const fields = item && this.#items.read(item);
    return fields && isListed(fields) ? fields : undefined;
  }

  #renew<Row extends CatalogNote | CatalogChannel>(
    items: readonly Row[],
    changed: ReadonlySet<DocumentId>,
    byId: Map<DocumentId, Row>,
    read: (id: DocumentId) => Row | undefined,
  ): readonly Row[] {
    if (changed.size === 0) return items;
    const renewed = [...items];
    // Insert a few items individually. For many, sorting again is faster.
    const isFew = changed.size <= placedMax;
    for (const id of changed) {
      const before = byId.get(id);
      const item = read(id);
      if (before && isFew) renewed.splice(placeOf(renewed, before), 1);
      if (item && isFew) renewed.splice(placeOf(renewed, item), 0, item);
      if (item) byId.set(id, item);
      else byId.delete(id);
    }
    return isFew ? renewed : [...byId.values()].sort(compareItems);
  }
}

const placedMax = 64;

/** Splits `notes` into batches that each fit in one change, and so in one entry. */
export function* notesTogether<Note extends Pick<NewNote, "title" | "icon" | "tags">>(
  notes: readonly Note[],
): Generator<readonly Note[]> {
  let batch: Note[] = [];
  let [bytes, operations] = [0, 0];
  for (const note of notes) {
    const { title, icon = "", tags = [] } = note;
    const textBytes = [clipped(title), icon, ...tags].map(
      (text) => new TextEncoder().encode(text).length,
    );
    const needed = textBytes.reduce(
      (sum, length) => sum + length,
      noteBytes + tags.length * tagBytes,
    );
    const made = noteOperations + tags.length;
    const isFull =
      batch.length === batchNotesMax ||
      bytes + needed > batchBytesMax ||
      operations + made > changeOperationsMax;
    if (isFull && batch.length > 0) {
      yield batch;
      batch = [];
      [bytes, operations] = [0, 0];
    }
    batch.push(note);
    bytes += needed;
    operations += made;
  }
  if (batch.length > 0) yield batch;
}

/** The limit on notes per batch, so that applying one causes no noticeable pause. */
const batchNotesMax = 128;
/** The size of a note without any text in a change, rounded up. */
const noteBytes = 220;
const noteOperations = 11;
const tagBytes = 40;
/** Leaves room within an entry's 64 KiB. */
const batchBytesMax = 56_000;

const compareItems = (a: CatalogNote | CatalogChannel, b: CatalogNote | CatalogChannel): number =>
  "general" in a && "general" in b ? compareChannels(a, b) : compareOrder(a, b);

/** Returns the index of `item` in a sorted list, or its insertion point. */
function placeOf<Row extends CatalogNote | CatalogChannel>(
  items: readonly Row[],
  item: Row,
): number {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    const at = items[middle];
    if (at && compareItems(at, item) < 0) low = middle + 1;
    else high = middle;
  }
  return low;
}

const isListed = (fields: Fields): boolean => fields["removed"] !== true;
