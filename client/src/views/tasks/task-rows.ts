/** The rows of the Tasks view: tasks from all shared and private notes, by date. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import type { Roster } from "../../model/chat/roster.ts";
import { localDay } from "../../model/tasks/due-date.ts";
import { assigneesOf, type Task } from "../../model/tasks/task.ts";
import { derived, type Observable } from "../../platform/observable.ts";
import { watchTasksAndRows } from "../../runtime/api/row-tasks.ts";
import type { NoteAudience } from "../../runtime/audiences/api.ts";
import type { TaskList } from "../../runtime/tasks/api.ts";

export interface TaskRow {
  readonly key: string;
  readonly audience: NoteAudience;
  readonly note: DocumentId;
  readonly task: Task;
  /** Whether no other member can read the task's note. */
  readonly isPrivate: boolean;
}

export interface TaskRows {
  readonly rows: readonly TaskRow[];
  readonly finished: readonly TaskRow[];
  readonly state: TaskList["state"];
}

export async function taskRows(audiences: readonly NoteAudience[]): Promise<Observable<TaskRows>> {
  const opening = audiences.map(async (audience) => {
    const tasks = await watchTasksAndRows(audience.space);
    const isAlone = derived([audience.space.members], (all) => all.every(({ isMe }) => isMe));
    return derived([tasks, isAlone], (list, isPrivate) => ({ ...list, audience, isPrivate }));
  });
  return derived(await Promise.all(opening), (...lists) => {
    const rowsOf = (part: "byNote" | "finishedByNote"): TaskRow[] =>
      lists.flatMap(({ [part]: byNote, audience, isPrivate }) =>
        [...byNote].flatMap(([note, tasks]) =>
          tasks.map((task) => ({ key: `${note} ${task.id}`, audience, note, task, isPrivate })),
        ),
      );
    const state = lists.find((list) => list.state !== "current")?.state ?? "current";
    return { rows: rowsOf("byNote"), finished: rowsOf("finishedByNote"), state };
  });
}

/** Whether the task is the user's. One in a private note always is, whoever it mentions. */
export const isMine = ({ task, isPrivate }: TaskRow, roster: Roster): boolean =>
  isPrivate || assigneesOf(task, roster).some((id) => roster.get(id)?.isMe);

const compare = (a: string, b: string): number => Number(a > b) - Number(a < b);

/** Tasks without a date come last. */
export const byDate = (a: TaskRow, b: TaskRow): number =>
  compare(a.task.due ?? "none", b.task.due ?? "none") ||
  compare(a.note, b.note) ||
  a.task.position - b.task.position;

/** Orders finished tasks, which record no time of completion. Those without a date come last. */
export const latestFirst = (a: TaskRow, b: TaskRow): number =>
  compare(b.task.due ?? "", a.task.due ?? "") || byDate(b, a);

export function headingOf(due: string | undefined, nowMs: number): string {
  if (due === undefined) return t("No date");
  const today = localDay(nowMs);
  if (due <= today) return due === today ? t("Today") : t("Overdue");
  return due <= localDay(nowMs, 7)
    ? t("Next 7 days")
    : t("Later", { context: "tasks due after next week" });
}
