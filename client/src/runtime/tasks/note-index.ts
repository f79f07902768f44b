/** Knows the tasks, event and properties of each note in a space, and rereads changed notes. */
import { updateKind } from "@skein/shared/device/placement.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Space } from "../../engine/space.ts";
import { Cell, Events, type Observable, sameValue } from "../../platform/observable.ts";
import type { TaskList } from "./api.ts";
import { readTasks } from "./read-tasks.ts";
import { type IndexedNote, saveTasks } from "./stored-tasks.ts";

/** The batch size. `prepare` leaves fewer changed notes than this until a view is opened. */
const batchNotes = 25;
const showEveryNotes = 250;
const refreshEveryMs = 300;
export const appliedWithinMs = 5_000;

interface IndexStatus {
  readonly state: TaskList["state"];
  /** Counts the changes to tasks and events. */
  readonly taskChanges: number;
  /** Counts the changes to what lists show. */
  readonly factChanges: number;
}

export class NoteIndex {
  /** A note's facts stay the same object while they are unchanged. */
  readonly indexed: Map<DocumentId, IndexedNote>;
  readonly status = new Cell<IndexStatus>({ state: "reading", taskChanges: 0, factChanges: 0 });
  /** Has no note if any may have changed. */
  readonly onChanged = new Events<DocumentId | undefined>();
  /** The notes in which concurrent ticks or imports have left something twice. */
  readonly withCopies = new Set<DocumentId>();
  readonly #space: Space;
  readonly #afterRefresh: () => Promise<void>;
  readonly #stale = new Set<DocumentId>();
  /** The latest read of each note that is being read. An earlier one must not overwrite it. */
  readonly #reading = new Map<DocumentId, Promise<void>>();
  readonly #incomplete = new Set<DocumentId>();
  readonly #unsaved = new Set<DocumentId>();
  readonly #changes = { taskChanges: 0, factChanges: 0 };
  #mustSave = false;
  /** Whether `#stale` is known to have every changed note. */
  #isCompared = false;
  #wasCompared = false;
  #preferred: DocumentId | undefined;
  #watchers = 0;
  /** Callers of `read`, who do not wait for a pause in typing. */
  #readers = 0;
  #queue: Promise<void> = Promise.resolve();

  constructor(
    space: Space,
    indexed: Map<DocumentId, IndexedNote>,
    afterRefresh: () => Promise<void>,
  ) {
    const { core, catalog } = space;
    this.#space = space;
    this.indexed = indexed;
    this.#afterRefresh = afterRefresh;
    const refresh = async (): Promise<void> => {
      if (this.#watchers > 0) await this.#refresh();
    };
    const soon = core.device.scheduler.coalesce(refreshEveryMs, refresh, "task list");
    const changed = (note?: DocumentId): void => {
      if (note === undefined) this.#isCompared = false;
      else this.#stale.add(note);
      this.onChanged.emit(note);
      if (this.#watchers > 0) soon.request();
      else this.#publish("reading");
    };
    // The index lives as long as the core, so these listeners need no removal.
    core.onApplied.on((entries) => {
      for (const { document, operations } of entries)
        if (!core.isCatalog(document) && operations.some(({ kind }) => kind === updateKind))
          changed(document);
    });
    core.onFilled.on((document) => {
      if (catalog.tree.get().get(document) || this.#incomplete.has(document)) changed(document);
    });
    core.onMissed.on(() => changed());
    core.onAnew.on(() => changed());
  }

  /** Keeps the index current while `view` has a subscriber. */
  keptCurrent<T>(view: Observable<T>): Observable<T> {
    return {
      get: () => view.get(),
      subscribe: (listener) => {
        const stop = view.subscribe(listener);
        if (this.#watchers++ === 0) void this.#refresh();
        return () => {
          this.#watchers--;
          stop();
        };
      },
    };
  }

  /** Reads this note and its children before the others of a backlog. */
  prefer(note: DocumentId): void {
    this.#preferred = note;
  }

  isStale(note: DocumentId): boolean {
    return this.#stale.has(note) || this.#reading.has(note);
  }

  /** Whether the note is indexed, or known to have no text. */
  knows(note: DocumentId): boolean {
    if (this.indexed.has(note)) return true;
    return this.#wasCompared && !this.isStale(note) && !this.#incomplete.has(note);
  }

  prepare(): Promise<void> {
    return this.#refresh(batchNotes);
  }

  async read(): Promise<void> {
    this.#readers++;
    await this.#refresh();
    this.#readers--;
  }

  /** Resolves once the views show what this tab has written to the notes, even during a backlog. */
  async showEdits(notes: readonly DocumentId[]): Promise<void> {
    const { core } = this.#space;
    await core.untilApplied(core.head.get(), appliedWithinMs);
    for (const note of notes) this.#stale.add(note);
    if (this.#watchers === 0) return;
    if (notes.length <= batchNotes) {
      // The refresh below reports a failure.
      await Promise.allSettled(notes.map((note) => this.#read(note)));
      this.#publish(this.status.get().state);
      void this.#refresh();
    } else await this.#refresh();
  }

  #publish(state: IndexStatus["state"]): void {
    const status = { state, ...this.#changes };
    if (!sameValue(status, this.status.get())) this.status.set(status);
  }

  #refresh(backlogMin = 0): Promise<void> {
    this.#queue = this.#queue
      .then(() => this.#readStale(backlogMin))
      .then(this.#afterRefresh)
      .catch(() => {
        this.#isCompared = false;
        this.#publish("failed");
      });
    return this.#space.core.device.scheduler.track("task list", this.#queue);
  }

  async #compare(): Promise<void> {
    const { device, tag, catalogDocuments } = this.#space.core;
    this.#isCompared = true;
    const tails = await device.models.tails(tag);
    const last = new Map(tails.map(({ document, upTo }) => [document, upTo]));
    for (const document of catalogDocuments) last.delete(document);
    for (const [note, update] of last)
      if (this.indexed.get(note)?.[0] !== update) this.#stale.add(note);
    for (const note of this.indexed.keys())
      if (!last.has(note) && this.#space.catalog.deleted.get().has(note)) this.indexed.delete(note);
    this.#wasCompared = true;
    this.#changes.factChanges++;
  }

  #staleInOrder(): DocumentId[] {
    const tree = this.#space.catalog.tree.get();
    const list = this.#preferred;
    if (list === undefined || this.#stale.size <= batchNotes) return [...this.#stale];
    const first = [list, ...tree.childrenOf(list).map(({ id }) => id)];
    return [...new Set([...first.filter((note) => this.#stale.has(note)), ...this.#stale])];
  }

  async #readStale(backlogMin: number): Promise<void> {
    if (!this.#isCompared) await this.#compare();
    let [stale, preferred] = [this.#staleInOrder(), this.#preferred];
    if (stale.length > 0 && stale.length < backlogMin) return;
    for (let at = 0; at < stale.length; at += batchNotes) {
      if (this.#watchers + this.#readers === 0) await this.#space.core.device.typing.longPause();
      if (preferred !== this.#preferred)
        [stale, preferred, at] = [this.#staleInOrder(), this.#preferred, 0];
      await Promise.all(stale.slice(at, at + batchNotes).map((note) => this.#read(note)));
      if (stale.length > batchNotes && at % showEveryNotes === 0) this.#publish("reading");
    }
    await Promise.all(this.#reading.values());
    this.#publish(this.#incomplete.size > 0 ? "syncing" : "current");
    if (!this.#mustSave && this.#unsaved.size < batchNotes) return;
    const changed = [...this.#unsaved];
    this.#unsaved.clear();
    this.#mustSave = false;
    await saveTasks(this.#space.core, this.indexed, changed);
  }

  #read(note: DocumentId): Promise<void> {
    this.#stale.delete(note);
    const reading: Promise<void> = readTasks(this.#space.core, note, () =>
      this.withCopies.add(note),
    ).then(
      (now) => {
        if (this.#reading.get(note) !== reading) return this.#reading.get(note);
        this.#reading.delete(note);
        return this.#store(note, now);
      },
      (error: unknown) => {
        if (this.#reading.get(note) === reading) this.#reading.delete(note);
        this.#stale.add(note);
        throw error;
      },
    );
    this.#reading.set(note, reading);
    return reading;
  }

  #store(note: DocumentId, now: IndexedNote | undefined): void {
    if (now === undefined) return void this.#incomplete.add(note);
    const before = this.indexed.get(note);
    const [, oldOpen = [], oldFinished = [], oldEvent, oldFacts] = before ?? [];
    const [update, open, finished = [], event, facts] = now;
    const areTasksSame = sameValue([oldOpen, oldFinished, oldEvent], [open, finished, event]);
    const areFactsSame = sameValue(oldFacts, facts);
    if (!areTasksSame) this.#changes.taskChanges++;
    if (!areFactsSame || before === undefined) this.#changes.factChanges++;
    this.#mustSave ||= !areTasksSame || !areFactsSame;
    this.#incomplete.delete(note);
    this.#unsaved.add(note);
    this.indexed.set(note, [update, open, finished, event, areFactsSame ? oldFacts : facts]);
  }
}
