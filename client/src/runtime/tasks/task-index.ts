/** Lists the tasks and events in a space's notes from a stored index, rereading changed notes. */
import { stores } from "@skein/shared/device/stores.ts";
import type { AttachedFile } from "@skein/shared/chat/file.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Content } from "../../model/content/content.ts";
import type { CalendarEvent } from "../../model/events/event.ts";
import { surplusTwins } from "../../model/events/imported-twins.ts";
import type { Task } from "../../model/tasks/task.ts";
import { Cell, derived, Events, type Observable, sameValue } from "../../platform/observable.ts";
import type { TaskChange, TaskList, TaskResult } from "./api.ts";
import { updateKind } from "@skein/shared/device/placement.ts";
import { NoteFiles } from "../files/note-files.ts";
import { type IndexedNote, lastUpdates, loadTasks, saveTasks } from "./stored-tasks.ts";
import type { Space } from "../../engine/space.ts";

/** The batch size. `prepare` leaves fewer changed notes than this until the list is opened. */
const batchNotes = 25;
const showEveryNotes = 250;
const refreshEveryMs = 300;
const appliedWithinMs = 5_000;

export class TaskIndex {
  /** Kept current while it has a subscriber. */
  readonly list: Observable<TaskList>;
  readonly #space: Space;
  readonly #indexed: Map<DocumentId, IndexedNote>;
  readonly #stale = new Set<DocumentId>();
  readonly #incomplete = new Set<DocumentId>();
  readonly #status = new Cell<Pick<TaskList, "state">>({ state: "reading" });
  /** The notes that `list` omits because they repeat an imported event, each with the listed one. */
  #twins: ReadonlyMap<DocumentId, DocumentId> = new Map();
  /** The notes in which concurrent ticks or imports have left something twice. */
  readonly #withCopies = new Set<DocumentId>();
  readonly #checkedTwins = new Set<DocumentId>();
  /** Whether `#stale` is known to have every changed note. */
  #isCompared = false;
  #unsavedNotes = 0;
  #watchers = 0;
  /** Callers of `read`, who do not wait for a pause in typing. */
  #readers = 0;
  #queue: Promise<void> = Promise.resolve();
  #writes: Promise<unknown> = Promise.resolve();
  /** Has no note if any may have changed. */
  readonly #onChanged = new Events<DocumentId | undefined>();

  static async open(space: Space): Promise<TaskIndex> {
    return new TaskIndex(space, await loadTasks(space.core));
  }

  private constructor(space: Space, indexed: Map<DocumentId, IndexedNote>) {
    const { core, catalog } = space;
    this.#space = space;
    this.#indexed = indexed;
    const refresh = async (): Promise<void> => {
      if (this.#watchers > 0) await this.#refresh();
    };
    const soon = core.device.scheduler.coalesce(refreshEveryMs, refresh, "task list");
    const changed = (note?: DocumentId): void => {
      if (note === undefined) this.#isCompared = false;
      else this.#stale.add(note);
      this.#onChanged.emit(note);
      if (this.#watchers > 0) soon.request();
      else this.#status.set({ state: "reading" });
    };
    // The index lives as long as the core, so these listeners need no removal.
    core.onApplied.on((entries) => {
      for (const { document, operations } of entries)
        if (operations.some(({ kind }) => kind === updateKind)) changed(document);
    });
    core.onFilled.on((document) => {
      if (this.#space.catalog.tree.get().get(document) || this.#incomplete.has(document))
        changed(document);
    });
    core.onMissed.on(() => changed());
    core.onAnew.on(() => changed());
    const list = derived([catalog.tree, this.#status], (notes, { state }): TaskList => {
      const byNote = new Map<DocumentId, readonly Task[]>();
      const finishedByNote = new Map<DocumentId, readonly Task[]>();
      const eventsByNote = new Map<DocumentId, CalendarEvent>();
      for (const [id, [, tasks, finished = [], event]] of indexed) {
        if (tasks.length + finished.length === 0 && event === undefined) continue;
        if (notes.get(id)?.template !== false || !notes.isListed(id)) continue;
        if (tasks.length > 0) byNote.set(id, tasks);
        if (finished.length > 0) finishedByNote.set(id, finished);
        if (event !== undefined) eventsByNote.set(id, event);
      }
      this.#twins = surplusTwins(eventsByNote);
      for (const id of this.#twins.keys()) eventsByNote.delete(id);
      return { byNote, finishedByNote, eventsByNote, state };
    });
    this.list = {
      get: () => list.get(),
      subscribe: (listener) => {
        const stop = list.subscribe(listener);
        if (this.#watchers++ === 0) void this.#refresh();
        return () => {
          this.#watchers--;
          stop();
        };
      },
    };
  }

  /** Indexes a backlog of changed notes, so that the list opens quickly later. */
  prepare(): Promise<void> {
    return this.#refresh(batchNotes);
  }

  async read(): Promise<TaskList> {
    this.#readers++;
    await this.#refresh();
    this.#readers--;
    return this.list.get();
  }

  /** Includes notes that `list` omits. */
  async readEvents(): Promise<Map<DocumentId, CalendarEvent>> {
    // Untranslated: an error for programs.
    if ((await this.read()).state === "failed") throw new Error("The notes could not be read.");
    const tree = this.#space.catalog.tree.get();
    return new Map(
      [...this.#indexed].flatMap(([id, [, , , event]]) =>
        event && tree.get(id) ? [[id, event]] : [],
      ),
    );
  }

  /** It reads the note only if the index lacks it, or knows that it has changed. */
  async isEvent(note: DocumentId): Promise<boolean> {
    const known = this.#stale.has(note) ? undefined : this.#indexed.get(note);
    const indexed =
      known ?? (await (await import("./read-tasks.ts")).readTasks(this.#space.core, note));
    return indexed?.[3] !== undefined;
  }

  watchEvent(note: DocumentId): Observable<CalendarEvent | "reading" | "none" | "failed"> {
    const event = new Cell<CalendarEvent | "reading" | "none" | "failed">("reading");
    const read = async (): Promise<void> => {
      const { readTasks } = await import("./read-tasks.ts");
      const indexed = await readTasks(this.#space.core, note);
      const now = indexed === undefined ? "reading" : (indexed[3] ?? "none");
      if (!sameValue(now, event.get())) event.set(now);
    };
    const tryRead = (): Promise<void> => read().catch(() => event.set("failed"));
    const soon = this.#space.core.device.scheduler.coalesce(0, tryRead, "task list");
    return {
      get: () => event.get(),
      subscribe: (listener) => {
        const stops = [
          event.subscribe(listener),
          this.#onChanged.on((changed = note) => changed === note && soon.request()),
        ];
        soon.request();
        return () => stops.forEach((stop) => stop());
      },
    };
  }

  /** Runs writes one at a time, each until the index can see it, so that none is done twice. */
  write<T>(work: () => Promise<T>): Promise<T> {
    const result = this.#writes.then(async () => {
      // An earlier write may have been interrupted, or made by another tab.
      await this.#space.core.untilApplied(this.#space.core.head.get(), appliedWithinMs);
      const value = await work();
      await this.#space.core.untilApplied(this.#space.core.head.get(), appliedWithinMs);
      return value;
    });
    // The caller gets the error.
    this.#writes = Promise.allSettled([result]);
    return result;
  }

  /** Resolves once `list` shows the change. */
  async change(note: DocumentId, task: Task, change: TaskChange): Promise<TaskResult> {
    const { changeTask } = await import("./task-edits.ts");
    const nowMs = this.#space.core.device.env.clock.now();
    return this.#edit(note, () => changeTask(this.#space.notes.loaded, note, task, change, nowMs));
  }

  /** Appends a task, with `files` below it. Queue their upload first, with `SpaceFiles.say`. */
  async add(
    note: DocumentId,
    line: Content,
    files: readonly AttachedFile[] = [],
  ): Promise<TaskResult> {
    const { addTask } = await import("./task-edits.ts");
    return this.#edit(note, async () => {
      if (files.length > 0) await new NoteFiles(this.#space.core, note).attach(files);
      return addTask(
        { core: this.#space.core, notes: this.#space.notes.loaded, note },
        line,
        files,
      );
    });
  }

  async #edit(note: DocumentId, edit: () => Promise<TaskResult>): Promise<TaskResult> {
    const [core, tree] = [this.#space.core, this.#space.catalog.tree.get()];
    if (!core.mayWrite) return "refused";
    if (tree.get(note) === undefined || tree.is("trashed", note)) return "gone";
    const result = await edit();
    await core.untilApplied(core.head.get(), appliedWithinMs);
    this.#stale.add(note);
    if (this.#watchers > 0) await this.#refresh();
    return result;
  }

  #refresh(backlogMin = 0): Promise<void> {
    this.#queue = this.#queue
      .then(() => this.#readStale(backlogMin))
      .then(() => this.#trashTwins())
      .then(() => this.#removeCopies())
      .catch(() => {
        this.#isCompared = false;
        this.#status.set({ state: "failed" });
      });
    return this.#space.core.device.scheduler.track("task list", this.#queue);
  }

  async #trashTwins(): Promise<void> {
    if (!this.#space.core.mayWrite || this.list.get().state !== "current") return;
    const twins = [...this.#twins].filter(([note]) => !this.#checkedTwins.has(note));
    if (twins.length === 0) return;
    for (const [note] of twins) this.#checkedTwins.add(note);
    const { trashTwins } = await import("./trash-twins.ts");
    await trashTwins(this.#space, twins);
  }

  async #removeCopies(): Promise<void> {
    for (const note of this.#withCopies) {
      this.#withCopies.delete(note);
      if (!this.#space.core.mayWrite || !this.#space.catalog.tree.get().isListed(note)) continue;
      await (await import("./remove-copies.ts")).removeCopiesIn(this.#space.notes.loaded, note);
    }
  }

  async #compare(): Promise<void> {
    const { device, tag, catalogDocuments } = this.#space.core;
    this.#isCompared = true;
    const last = await device.kv.read([stores.documents], (tx) => lastUpdates(tx, tag));
    for (const document of catalogDocuments) last.delete(document);
    for (const [note, update] of last)
      if (this.#indexed.get(note)?.[0] !== update) this.#stale.add(note);
  }

  async #readStale(backlogMin: number): Promise<void> {
    if (!this.#isCompared) await this.#compare();
    const stale = [...this.#stale];
    if (stale.length > 0 && stale.length < backlogMin) return;
    let isChanged = false;
    for (let at = 0; at < stale.length; at += batchNotes) {
      if (this.#watchers + this.#readers === 0) await this.#space.core.device.typing.longPause();
      const batch = stale.slice(at, at + batchNotes).map((note) => this.#read(note));
      isChanged = (await Promise.all(batch)).includes(true) || isChanged;
      if (stale.length > batchNotes && at % showEveryNotes === 0)
        this.#status.set({ state: "reading" });
    }
    const state = this.#incomplete.size > 0 ? "syncing" : "current";
    if (isChanged || state !== this.#status.get().state) this.#status.set({ state });
    this.#unsavedNotes += stale.length;
    if (!isChanged && this.#unsavedNotes < batchNotes) return;
    this.#unsavedNotes = 0;
    await saveTasks(this.#space.core, this.#indexed);
  }

  /** Reads a note's tasks and event. Returns true if they have changed. */
  async #read(note: DocumentId): Promise<boolean> {
    const { readTasks } = await import("./read-tasks.ts");
    this.#stale.delete(note);
    const now = await readTasks(this.#space.core, note, () => this.#withCopies.add(note));
    if (now === undefined) {
      this.#incomplete.add(note);
      return false;
    }
    const [, open = [], finished = [], event] = this.#indexed.get(note) ?? [];
    this.#incomplete.delete(note);
    this.#indexed.set(note, now);
    return !sameValue([open, finished, event], [now[1], now[2] ?? [], now[3]]);
  }
}
