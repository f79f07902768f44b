/** The views' interface to the to-do items in all notes of one space. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { CalendarEvent } from "../../model/events/event.ts";
import type { Task } from "../../model/tasks/task.ts";

export interface TaskList {
  /** The open tasks. Without templates, and notes that are archived or in the trash. */
  readonly byNote: ReadonlyMap<DocumentId, readonly Task[]>;
  /** The ticked tasks of the same notes. */
  readonly finishedByNote: TaskList["byNote"];
  /** The events of the same notes. */
  readonly eventsByNote: ReadonlyMap<DocumentId, CalendarEvent>;
  /** `reading`: the list may be out of date. `syncing`: some notes have not arrived yet. */
  readonly state: "reading" | "syncing" | "current" | "failed";
}

export type TaskChange =
  | { readonly isDone: boolean }
  | {
      readonly due: string | undefined;
      /** A new rule such as `every week`, or empty to stop repeating. */
      readonly repeat?: string | undefined;
    };

/** `gone`: the task or note was deleted or reworded. `refused`: the note is read-only here. */
export type TaskResult = "saved" | "gone" | "refused";
