/** Presents the rows of lists that have a member and a date as tasks, beside the to-do items. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Roster } from "../../model/chat/roster.ts";
import type { AssignedRow } from "../../model/lists/list.ts";
import { shownTitle } from "../../model/note/note-labels.ts";
import type { Task } from "../../model/tasks/task.ts";
import { derived, type Observable } from "../../platform/observable.ts";
import type { Space } from "../../engine/space.ts";
import type { AssignedRows } from "../lists/api.ts";
import type { TaskList } from "../tasks/api.ts";
import { rosterOf } from "./roster.ts";

/** Kept current while it has a subscriber. */
export async function watchTasksAndRows(space: Space): Promise<Observable<TaskList>> {
  const [tasks, lists] = await Promise.all([space.tasks(), space.lists()]);
  return derived([tasks.list, lists.assigned, space.members], (list, assigned) =>
    withRows(list, assigned, space),
  );
}

/** Reads the rows once, and adds them to `list`. */
export async function withAssignedRows(space: Space, list: TaskList): Promise<TaskList> {
  return withRows(list, await (await space.lists()).readAssigned(), space);
}

function withRows(list: TaskList, assigned: AssignedRows, space: Space): TaskList {
  const state = list.state === "current" ? assigned.state : list.state;
  if (assigned.rows.length === 0) return { ...list, state };
  const roster = rosterOf(space);
  const byNote = new Map<DocumentId, readonly Task[]>(list.byNote);
  const finishedByNote = new Map<DocumentId, readonly Task[]>(list.finishedByNote);
  for (const row of assigned.rows) {
    const tasks = row.isDone ? finishedByNote : byNote;
    tasks.set(row.row, [taskOf(row, roster), ...(tasks.get(row.row) ?? [])]);
  }
  return { ...list, byNote, finishedByNote, state };
}

function taskOf({ list, title, members, due, openValue }: AssignedRow, roster: Roster): Task {
  const mentions = members.flatMap((member) => [
    { text: " " },
    { text: `@${roster.get(member)?.label ?? ""}`, member },
  ]);
  const parts = [{ text: shownTitle(title), isLiteral: true } as const, ...mentions];
  return { id: "row", position: -1, parts, due, list, openValue };
}
