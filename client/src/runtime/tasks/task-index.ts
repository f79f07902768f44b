/** Lists the tasks and events in a space's notes from its index, and changes tasks. */
import type { AttachedFile } from "@skein/shared/chat/file.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Content } from "../../model/content/content.ts";
import type { CalendarEvent } from "../../model/events/event.ts";
import { surplusTwins } from "../../model/events/imported-twins.ts";
import type { Task } from "../../model/tasks/task.ts";
import { Cell, derived, type Observable, sameValue } from "../../platform/observable.ts";
import type { TaskChange, TaskList, TaskResult } from "./api.ts";
import { NoteFiles } from "../files/note-files.ts";
import { appliedWithinMs, NoteIndex } from "./note-index.ts";
import { readTasks } from "./read-tasks.ts";
import { removeCopiesIn } from "./remove-copies.ts";
import { type IndexedNote, loadTasks } from "./stored-tasks.ts";
import { addTask, changeTask } from "./task-edits.ts";
import { trashTwins } from "./trash-twins.ts";
import type { Space } from "../../engine/space.ts";

export class TaskIndex {
  /** Kept current while it has a subscriber. */
  readonly list: Observable<TaskList>;
  readonly notes: NoteIndex;
  readonly #space: Space;
  /** The notes that `list` omits because they repeat an imported event, each with the listed one. */
  #twins: ReadonlyMap<DocumentId, DocumentId> = new Map();
  readonly #checkedTwins = new Set<DocumentId>();
  #writes: Promise<unknown> = Promise.resolve();

  static async open(space: Space): Promise<TaskIndex> {
    return new TaskIndex(space, await loadTasks(space.core));
  }

  private constructor(space: Space, indexed: Map<DocumentId, IndexedNote>) {
    this.#space = space;
    this.notes = new NoteIndex(space, indexed, async () => {
      await this.#trashTwins();
      await this.#removeCopies();
    });
    const status = derived(
      [this.notes.status],
      ({ state, taskChanges }) => ({ state, taskChanges }),
      sameValue,
    );
    const list = derived([space.catalog.tree, status], (notes, { state }): TaskList => {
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
    this.list = this.notes.keptCurrent(list);
  }

  /** Indexes a backlog of changed notes, so that the list opens quickly later. */
  prepare(): Promise<void> {
    return this.notes.prepare();
  }

  async read(): Promise<TaskList> {
    await this.notes.read();
    return this.list.get();
  }

  /** Includes notes that `list` omits. */
  async readEvents(): Promise<Map<DocumentId, CalendarEvent>> {
    // Untranslated: an error for programs.
    if ((await this.read()).state === "failed") throw new Error("The notes could not be read.");
    const tree = this.#space.catalog.tree.get();
    return new Map(
      [...this.notes.indexed].flatMap(([id, [, , , event]]) =>
        event && tree.get(id) ? [[id, event]] : [],
      ),
    );
  }

  /** It reads the note only if the index lacks it, or knows that it has changed. */
  async isEvent(note: DocumentId): Promise<boolean> {
    const known = this.notes.isStale(note) ? undefined : this.notes.indexed.get(note);
    const indexed = known ?? (await readTasks(this.#space.core, note));
    return indexed?.[3] !== undefined;
  }

  watchEvent(note: DocumentId): Observable<CalendarEvent | "reading" | "none" | "failed"> {
    const event = new Cell<CalendarEvent | "reading" | "none" | "failed">("reading");
    const read = async (): Promise<void> => {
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
          this.notes.onChanged.on((changed = note) => changed === note && soon.request()),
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
  change(note: DocumentId, task: Task, change: TaskChange): Promise<TaskResult> {
    const nowMs = this.#space.core.device.env.clock.now();
    return this.#edit(note, () => changeTask(this.#space.notes.loaded, note, task, change, nowMs));
  }

  /** Appends a task, with `files` below it. Queue their upload first, with `SpaceFiles.say`. */
  add(note: DocumentId, line: Content, files: readonly AttachedFile[] = []): Promise<TaskResult> {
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
    await this.notes.showEdits([note]);
    return result;
  }

  async #trashTwins(): Promise<void> {
    if (!this.#space.core.mayWrite || this.list.get().state !== "current") return;
    const twins = [...this.#twins].filter(([note]) => !this.#checkedTwins.has(note));
    if (twins.length === 0) return;
    for (const [note] of twins) this.#checkedTwins.add(note);
    await trashTwins(this.#space, twins);
  }

  async #removeCopies(): Promise<void> {
    for (const note of this.notes.withCopies) {
      this.notes.withCopies.delete(note);
      if (!this.#space.core.mayWrite || !this.#space.catalog.tree.get().isListed(note)) continue;
      await removeCopiesIn(this.#space.notes.loaded, note);
    }
  }
}
