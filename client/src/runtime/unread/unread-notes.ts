/**
 * Lists the notes of a space that others added, changed or trashed since the user last looked. It
 * compares each note's edits and the catalog's history with the user's read marks and with what
 * they have dismissed. It also lists open suggestions. Events only say where to look again.
 */
import type { NoteTree } from "@skein/shared/catalog/note-tree.ts";
import { dominates, mergeVectors, type VersionVector } from "@skein/shared/clock/version-vector.ts";
import { updateKind } from "@skein/shared/device/placement.ts";
import type { DocumentId, MemberId } from "@skein/shared/id/id.ts";
import { shownMs } from "../../engine/core/shown-ms.ts";
import type { Space } from "../../engine/space.ts";
import {
  groupScope,
  isOwnCrossing,
  markedNotes,
  type NewsLine,
  newsLines,
  type NoteNews,
} from "../../model/history/news-lines.ts";
import { Cell, derived, type Observable, sameValue, until } from "../../platform/observable.ts";
import type { CoalescedTask } from "../../platform/scheduler.ts";
import type { TrashedEdit } from "../notes/api.ts";
import type { UnreadNoteList, UnseenChanges } from "./api.ts";
import { seenOnArrival } from "./arrival.ts";
import { checkNote, seenToIn } from "./check-note.ts";
import { readNoteEdits } from "./note-edits.ts";
import { everything, mutedKey, type SeenNotes, seenNotesIn, storeSeen } from "./seen-notes.ts";
import {
  blockedIn,
  loadUnreadNotes,
  saveUnreadNotes,
  type StoredUnreadNotes,
  type UnseenEdits,
} from "./stored-unread-notes.ts";
import { suggestionDigest, suggestionNews } from "./suggestion-news.ts";
import { treeChanges } from "./tree-changes.ts";
import { UserSight } from "./user-sight.ts";

const batchNotes = 25;
const showEveryNotes = 100;
const refreshEveryMs = 300;
/** Other members' receipts change the registers constantly. */
const marksEveryMs = 1_500;

export class UnreadNotes {
  readonly list = new Cell<UnreadNoteList>({ state: "reading", lines: [], marked: new Set() });
  /** The notes and folders that the user has muted, without those inside them. */
  readonly muted: Observable<ReadonlySet<DocumentId>>;
  /** False until this tab has first caught up with the space. */
  readonly hasCaughtUp: Cell<boolean>;
  readonly #space: Space;
  readonly #stored: StoredUnreadNotes;
  readonly #seen: Observable<SeenNotes>;
  readonly #soon: CoalescedTask;
  readonly #stale = new Set<DocumentId>();
  readonly #withMark = new Set<DocumentId>();
  /** The notes on screen, once for each view. They are checked after it closes. */
  readonly #viewed: DocumentId[] = [];
  /** The entries that `list` accounts for. */
  #checkedTo: VersionVector = new Map();
  #trashedEdits: readonly TrashedEdit[] = [];
  #watchesTrash = false;
  #blocked: string;
  /** Whether `#stale` is known to have every changed note. */
  #isCompared = false;
  #watchers = 0;
  #queue: Promise<void> = Promise.resolve();

  static async open(space: Space): Promise<UnreadNotes> {
    const { core, engine } = space;
    await Promise.all([core.ready, space.catalog.painted, core.device.privacy.known(core.tag)]);
    await until(engine.settings, () => engine.settings.get() !== undefined);
    return new UnreadNotes(space, await loadUnreadNotes(core));
  }

  private constructor(space: Space, stored: StoredUnreadNotes) {
    const { core, engine, catalog, tag } = space;
    const { scheduler, privacy } = core.device;
    this.#space = space;
    this.#stored = stored;
    this.#blocked = blockedIn(core);
    this.hasCaughtUp = new Cell(core.catchUp.isInSync.get());
    this.#seen = derived([engine.settings], (settings) => seenNotesIn(settings ?? new Map(), tag));
    this.muted = derived([this.#seen], ({ muted }) => muted);
    this.#soon = scheduler.coalesce(refreshEveryMs, () => this.#refresh(), "unread notes");
    const changed = (note?: DocumentId): void => {
      if (note === undefined) this.#isCompared = false;
      else this.#stale.add(note);
      if (note === undefined || !this.#viewed.includes(note)) this.#soon.request();
    };
    const afterMarks = scheduler.coalesce(marksEveryMs, () => this.#refresh());
    const marksChanged = (): void => {
      if (this.list.get().lines.length > 0 || !this.#seen.get().byScope.has(everything))
        afterMarks.request();
    };
    const stops = [
      core.onApplied.on((entries) => {
        for (const { document, operations } of entries)
          if (operations.some(({ kind }) => kind === updateKind)) changed(document);
      }),
      core.onFilled.on((document) => this.#stale.has(document) && changed(document)),
      core.onMissed.on(() => changed()),
      core.onAnew.on(() => {
        stored.tree = undefined;
        changed();
      }),
      core.catchUp.isInSync.subscribe(() => this.hasCaughtUp.set(true)),
      this.hasCaughtUp.subscribe(() => this.#soon.request()),
      catalog.tree.subscribe(() => this.#soon.request()),
      this.#seen.subscribe(() => this.#soon.request()),
      core.registersVersion.subscribe(marksChanged),
      privacy.version.subscribe(marksChanged),
    ];
    space.register({ close: () => stops.forEach((stop) => stop()) });
    void this.#refresh();
  }

  /** Keeps authors and sizes current, which is slower, until the returned function is called. */
  watch(): () => void {
    if (this.#watchers++ === 0) this.#soon.request();
    return () => void this.#watchers--;
  }

  /** Resolves with everything that this device has applied, including authors and sizes. */
  async read(): Promise<UnreadNoteList> {
    this.#watchers++;
    await this.#space.catalog.catchUp();
    await this.#refresh();
    this.#watchers--;
    return this.list.get();
  }

  /**
   * Call it while a note is on screen. It dismisses what a read mark cannot cover: that the note is
   * in the trash, that it is new but has no text, and the changes to its rows.
   */
  view(note: DocumentId): () => void {
    const { core } = this.#space;
    const dismiss = async (): Promise<void> => {
      await this.#refresh();
      const isUncovered = ({ kind, items: [item] }: NewsLine): boolean =>
        kind === "rows" ||
        item?.kind === "trashed" ||
        item?.kind === "edited in trash" ||
        !this.#stored.notes.get(note)?.[0];
      for (const line of this.list.get().lines)
        if (line.note === note && isUncovered(line)) await this.dismiss(line);
    };
    this.#viewed.push(note);
    // The line remains if this fails, and the settings report their own storage errors.
    dismiss().catch(() => {});
    return () => {
      this.#viewed.splice(this.#viewed.indexOf(note), 1);
      if (!core.isClosed) dismiss().catch(() => {});
    };
  }

  /** What others changed before the user last opened the note. Undefined if all of it was new. */
  async changesIn(note: DocumentId): Promise<UnseenChanges | undefined> {
    const { core, notes } = this.#space;
    const mark = notes.loaded.seenBefore(note);
    if (mark === undefined && !this.#seen.get().byScope.has(everything)) return undefined;
    const sight = this.#sight();
    const edits = await readNoteEdits(core, note, this.#stored.tree?.added.get(note));
    if (edits === undefined) return undefined;
    const seen = sight.seenOf(note, edits.vector.keys(), edits.imported, mark ?? new Map());
    if (dominates(seen, edits.vector)) return undefined;
    const changes = await (await import("./unseen-changes.ts")).unseenChanges(core, note, seen);
    return changes?.before?.length === 0 ? undefined : changes;
  }

  /** Marks a line as read on all of the user's devices. Other members are not told. */
  async dismiss({ scope, items }: NewsLine): Promise<void> {
    const { notes, tree } = this.#stored;
    const [first] = items;
    if (first?.suggestions !== undefined) {
      const { core } = this.#space;
      const dismissed = this.#seen.get().byScope.get(scope)?.heads ?? [];
      // The digests of decided suggestions are dropped.
      const open = (notes.get(first.note)?.[2] ?? []).map(({ name }) =>
        suggestionDigest(core, name),
      );
      const heads = [
        ...open.filter((digest) => dismissed.includes(digest)),
        ...first.suggestions.map((name) => suggestionDigest(core, name)),
      ];
      return this.#store(scope, new Map(), heads);
    }
    let vector = this.#seen.get().byScope.get(scope)?.vector ?? new Map();
    for (const { kind, note } of items) {
      const change = (kind === "trashed" ? tree?.trashed : tree?.added)?.get(note);
      if (change) vector = mergeVectors(vector, new Map([[change.actor, change.seq]]));
      const late = kind === "edited in trash" && this.#trashedEdits.find((of) => of.note === note);
      if (late) vector = mergeVectors(vector, new Map(late.positions));
      else if (kind !== "imported")
        vector = mergeVectors(vector, new Map(notes.get(note)?.[1]?.rows));
    }
    await this.#store(scope, vector, []);
  }

  /** Like `dismiss`, for every note. */
  async dismissAll(): Promise<void> {
    await this.#refresh();
    // These lines ignore the common mark, which can cover an edit before its note is trashed.
    for (const line of this.list.get().lines)
      if (line.items[0]?.kind === "edited in trash") await this.dismiss(line);
    const suggested = this.list.get().lines.filter(({ items }) => items[0]?.suggestions);
    await Promise.all(suggested.map((line) => this.dismiss(line)));
    const before = this.#seen.get().byScope.get(everything);
    const heads = this.#stored.tree?.to;
    if (before && heads)
      await this.#store(everything, mergeVectors(before.vector, this.#checkedTo), heads);
  }

  /** Muting a folder or list also mutes the notes in it. */
  async setMuted(note: DocumentId, isMuted: boolean): Promise<void> {
    const { engine, tag } = this.#space;
    await engine.setSetting(mutedKey(tag, note), isMuted ? "1" : "");
    this.#show(this.list.get().state);
  }

  async #store(scope: string, vector: VersionVector, heads: readonly string[]): Promise<void> {
    await storeSeen(this.#space, scope, { vector, heads }, this.#space.core.replica.slice(0, 8));
    await this.#refresh();
  }

  #sight(): UserSight {
    return new UserSight(this.#space, this.#seen.get(), this.#stored.tree);
  }

  #refresh(): Promise<void> {
    this.#queue = this.#queue
      .then(() => this.#update())
      .catch(() => {
        this.#isCompared = false;
        const shown = this.list.get();
        if (shown.state !== "failed") this.list.set({ ...shown, state: "failed" });
      });
    return this.#space.core.device.scheduler.track("unread notes", this.#queue);
  }

  async #update(): Promise<void> {
    const { core } = this.#space;
    if (core.isClosed) return;
    const stored = this.#stored;
    const start = this.#seen.get().byScope.get(everything);
    if (start === undefined) return this.#arrive();
    const checkedTo = core.vector.get();
    if (this.#blocked !== blockedIn(core)) {
      this.#blocked = blockedIn(core);
      stored.notes.clear();
      this.#isCompared = false;
    }
    // A note is checked only once it is known how it was added.
    const listed = this.#space.catalog.tree.get();
    const treeBefore = stored.tree;
    stored.tree = await treeChanges(this.#space, start.heads, treeBefore);
    const sight = this.#sight();
    await this.#loadMarks([
      ...[...stored.tree.added.keys()].filter((note) => sight.addition(note) !== undefined),
      ...this.#unseenEdits().map(([note]) => note),
    ]);
    // The cache is shown before it is checked.
    if (this.list.get().state === "reading") this.#show("reading");
    if (!this.#isCompared) await this.#compare();
    const isChanged = await this.#checkStale(sight, listed);
    await this.#readTrash(listed);
    this.#checkedTo = checkedTo;
    this.#show("current");
    if (core.isClosed) return;
    if (isChanged || !sameValue(stored.tree, treeBefore)) await saveUnreadNotes(core, stored);
  }

  /** Records what is not news, once for all of the user's devices. */
  async #arrive(): Promise<void> {
    this.#show("current");
    if (!this.hasCaughtUp.get() || this.#space.engine.isRevoked.get()) return;
    const seen = await seenOnArrival(this.#space);
    if (seen === undefined || this.#seen.get().byScope.has(everything)) return;
    await storeSeen(this.#space, everything, seen, "arrival");
    if (this.#seen.get().byScope.has(everything)) await this.#update();
  }

  async #readTrash(tree: NoteTree): Promise<void> {
    if (!tree.notes.some(({ trashSeen }) => trashSeen)) return;
    const edits = await this.#space.notes.trashedEdits();
    if (!this.#watchesTrash) edits.all.subscribe(() => this.#soon.request());
    this.#watchesTrash = true;
    this.#trashedEdits = await edits.read();
  }

  async #compare(): Promise<void> {
    const { device, tag } = this.#space.core;
    this.#isCompared = true;
    for (const { document, upTo } of await device.models.tails(tag))
      if (this.#stored.notes.get(document)?.[0] !== upTo) this.#stale.add(document);
  }

  /** Returns whether it checked any note. */
  async #checkStale(sight: UserSight, listed: NoteTree): Promise<boolean> {
    const { notes, tree } = this.#stored;
    for (const [note, unseen] of this.#unseenEdits()) {
      const wasRead = unseen.seenTo !== seenToIn(this.#space, sight, note, unseen.rows);
      // The text of a muted note is compared once it is unmuted.
      const needsText = unseen.isRough && (this.#watchers > 0 || unseen.by.length === 0);
      if ((wasRead || needsText) && !sight.isMuted(note)) this.#stale.add(note);
    }
    // An import writes a note before it lists it. The others stay stale until they matter.
    const due = [...this.#stale].filter((note) => listed.get(note) && !this.#viewed.includes(note));
    const check = async (note: DocumentId): Promise<void> => {
      this.#stale.delete(note);
      const checked = await checkNote(this.#space, note, {
        sight,
        added: tree?.added.get(note),
        known: notes.get(note)?.[1] ?? undefined,
        needsDetails: this.#watchers > 0,
        loadMark: () => this.#loadMarks([note]),
      });
      if (checked === undefined) this.#stale.add(note);
      else notes.set(note, checked);
    };
    for (let at = 0; at < due.length && !this.#space.core.isClosed; at += batchNotes) {
      if (at > 0) await this.#space.core.device.typing.shortPause();
      if (at > 0 && at % showEveryNotes === 0) this.#show("reading");
      await Promise.all(due.slice(at, at + batchNotes).map(check));
    }
    return due.some((note) => !this.#stale.has(note));
  }

  async #loadMarks(notes: readonly DocumentId[]): Promise<void> {
    const { core, tag } = this.#space;
    const missing = notes.filter((note) => !this.#withMark.has(note));
    if (missing.length > 0)
      await core.know(missing.map((document) => ({ kind: "read", document })));
    for (const note of missing) this.#withMark.add(note);
    // Private marks exist only once read receipts have been off, which can happen at any time.
    await core.device.privacy.know(tag, notes);
  }

  #unseenEdits(): [DocumentId, UnseenEdits][] {
    return [...this.#stored.notes].flatMap(([note, [, unseen]]) =>
      unseen ? [[note, unseen]] : [],
    );
  }

  #show(state: UnreadNoteList["state"]): void {
    const sight = this.#sight();
    const news = this.#news(sight).filter(
      ({ kind, note }) => kind === "edited in trash" || isOwnCrossing(kind) || !sight.isMuted(note),
    );
    const lines = newsLines(sight.tree, news);
    const marked = markedNotes(sight.tree, lines);
    const shown = this.list.get();
    const isSame = sameValue(
      [shown.state, shown.lines, [...shown.marked]],
      [state, lines, [...marked]],
    );
    if (!isSame) this.list.set({ state, lines, marked });
  }

  #news(sight: UserSight): NoteNews[] {
    const { core, reads } = this.#space;
    const { notes, tree: changes } = this.#stored;
    const { tree } = sight;
    const isLive = (note: DocumentId): boolean =>
      tree.get(note)?.kind === "page" && !tree.is("trashed", note);
    const news: NoteNews[] = [];
    const added = new Set<DocumentId>();
    for (const note of changes?.added.keys() ?? []) {
      const change = isLive(note) ? sight.unseenAddition(note) : undefined;
      if (change === undefined) continue;
      const [by, atMs] = [[change.by], shownMs(change.atMs)];
      if (change.isBulk) news.push({ kind: "imported", note, by, atMs });
      else {
        added.add(note);
        news.push({ kind: "added", note, by, atMs, size: notes.get(note)?.[1]?.size });
      }
    }
    for (const [note, { rows, by, atMs, size }] of this.#unseenEdits()) {
      if (by.length === 0 || added.has(note) || !isLive(note)) continue;
      const vector = new Map(rows);
      if (dominates(sight.seenOf(note, vector.keys(), reads.mark(note)), vector)) continue;
      news.push({ kind: "changed", note, by, atMs: shownMs(atMs), size });
    }
    for (const [note, [, , open]] of notes) {
      if (open !== undefined && isLive(note) && !this.#viewed.includes(note))
        news.push(...suggestionNews(core, note, open, this.#seen.get()));
    }
    const isUser = (member: MemberId | undefined): boolean =>
      member !== undefined && core.personOf(member) === core.me;
    const concerning = this.#trashedEdits.filter(
      ({ note, by, trashedBy }) => tree.is("trashed", note) && [trashedBy, ...by].some(isUser),
    );
    for (const { note, by, positions, atMs } of concerning) {
      const seen = this.#seen.get().byScope.get(groupScope("trash", note));
      if (seen === undefined || !dominates(seen.vector, new Map(positions)))
        news.push({ kind: "edited in trash", note, by, atMs: shownMs(atMs) });
    }
    // A note that moves to other readers leaves its original in the trash.
    const moves = core.rules.deletions.moves.get().filter(({ step }) => step !== "withdraw");
    const moved = new Set(moves.map(({ original }) => original));
    for (const note of changes?.trashed.keys() ?? []) {
      const change = tree.get(note)?.trashed ? sight.unseenTrashing(note) : undefined;
      if (change === undefined || moved.has(note)) continue;
      if (concerning.some((edit) => edit.note === note)) continue;
      news.push({ kind: "trashed", note, by: [change.by], atMs: shownMs(change.atMs) });
    }
    return news;
  }
}
