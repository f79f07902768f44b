/** The rows of the Tasks view: tasks from every audience, by date. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Roster } from "../../model/chat/roster.ts";
import { localDay } from "../../model/tasks/due-date.ts";
import { assigneesOf, type Task } from "../../model/tasks/task.ts";
import { derived, type Observable } from "../../platform/observable.ts";
import type { NoteAudience } from "../../runtime/api/audiences.ts";
import type { TaskList } from "../../runtime/api/tasks.ts";

export interface TaskRow {
  readonly key: string;
  readonly audience: NoteAudience;
  readonly note: DocumentId;
  readonly task: Task;
}

export interface TaskRows {
  readonly rows: readonly TaskRow[];
  readonly state: TaskList["state"];
}

export async function taskRows(audiences: readonly NoteAudience[]): Promise<Observable<TaskRows>> {
  const opening = audiences.map(async (audience) => {
    const tasks = await audience.space.tasks?.();
    return tasks ? derived([tasks.list], (list) => ({ ...list, audience })) : [];
  });
  return derived((await Promise.all(opening)).flat(), (...lists) => ({
    rows: lists.flatMap(({ byNote, audience }) =>
      [...byNote].flatMap(([note, tasks]) =>
        tasks.map((task) => ({ key: `${note} ${task.id}`, audience, note, task })),
      ),
    ),
    state: lists.find(({ state }) => state !== "current")?.state ?? "current",
  }));
}

/** Nobody else can do an unassigned task in a note that only this user sees. */
export function isMine({ task, audience }: TaskRow, roster: Roster): boolean {
  const assignees = assigneesOf(task, roster);
  return assignees.length === 0
    ? audience.kind === "me"
    : assignees.some((id) => roster.get(id)?.isMe);
}

const compare = (a: string, b: string): number => Number(a > b) - Number(a < b);

/** Tasks without a date come last. */
export const byDate = (a: TaskRow, b: TaskRow): number =>
  compare(a.task.due ?? "none", b.task.due ?? "none") ||
  compare(a.note, b.note) ||
  a.task.position - b.task.position;

export function headingOf(due: string | undefined, nowMs: number): string {
  if (due === undefined) return "No date";
  const today = localDay(nowMs);
  if (due <= today) return due === today ? "Today" : "Overdue";
  return due <= localDay(nowMs, 7) ? "Next 7 days" : "Later";
}
