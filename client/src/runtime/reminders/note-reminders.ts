/** Reads the reminders for the events and due tasks in one audience's notes. */
import { t } from "../../language/t.ts";
import { addDays, instantOf } from "../../model/events/event-time.ts";
import { lineageOf } from "../../model/note/derived-ids.ts";
import { eventReminders } from "../../model/reminders/event-reminders.ts";
import { morningOf, type RemindersIn } from "../../model/reminders/reminder.ts";
import {
  aheadDays,
  type EventChoices,
  eventChoicesIn,
  eventReminderKey,
  taskRemindersKey,
  taskRemindersOff,
} from "../../model/reminders/reminder-settings.ts";
import { localDay } from "../../model/tasks/due-date.ts";
import { assigneesOf, type Task, taskText } from "../../model/tasks/task.ts";
import { taskSummary } from "../../model/tasks/task-summary.ts";
import { dateText, shownSummary } from "../../model/text/date-text.ts";
import { withAssignedRows } from "../api/row-tasks.ts";
import type { TaskList } from "../tasks/api.ts";
import type { Space } from "../../engine/space.ts";
import { rosterOf } from "../messages/member-roster.ts";

type Settings = ReadonlyMap<string, string>;

/** A notification has room for no more. */
const tasksShownMax = 5;

export async function readNoteReminders(
  space: Space,
  settings: Settings,
): Promise<{ readonly sources: RemindersIn[]; readonly isComplete: boolean }> {
  await space.catalog.untilCurrent();
  const { notes } = space.catalog.tree.get();
  const wantsTasks = settings.get(taskRemindersKey) !== taskRemindersOff;
  const chosen = eventChoicesIn(settings);
  const isNeeded = notes.some(({ id }) => wantsTasks || chosen.has(eventReminderKey(space, id)));
  const list = isNeeded ? await (await space.events()).read() : undefined;
  if (list === undefined) return { sources: [], isComplete: true };
  const tasks = wantsTasks ? await withAssignedRows(space, list) : undefined;
  return {
    sources: [...eventSources(space, list, chosen), ...(tasks ? taskSources(space, tasks) : [])],
    isComplete: (tasks ?? list).state === "current",
  };
}

function eventSources(
  space: Space,
  { eventsByNote }: TaskList,
  chosen: ReadonlyMap<string, EventChoices>,
): RemindersIn[] {
  const reminded = [...eventsByNote].flatMap(([note, event]) => {
    const choices = chosen.get(eventReminderKey(space, note));
    if (choices === undefined) return [];
    return {
      event,
      title: space.catalog.tree.get().get(note)?.title.trim() || t("Untitled"),
      place: { kind: "note", space: space.tag, note } as const,
      choices,
    };
  });
  if (reminded.length === 0) return [];
  const nowMs = space.core.device.env.clock.now();
  return reminded.map((each) => (zone) => eventReminders(each, nowMs, zone));
}

/** A note's tasks that are due on the same day share one reminder. */
function taskSources({ core, tag, members }: Space, { byNote }: TaskList): RemindersIn[] {
  const nowMs = core.device.env.clock.now();
  // It may still be yesterday on another of the user's devices.
  const [firstDay, lastDay] = [localDay(nowMs, -1), localDay(nowMs, aheadDays)];
  const roster = rosterOf(core);
  const isPrivate = members.get().every(({ isMe }) => isMe);
  const isUpcoming = ({ due = "" }: Task): boolean => firstDay <= due && due <= lastDay;
  const isMine = (task: Task): boolean => isPrivate || assigneesOf(task, roster).includes(core.me);
  const lineOf = (task: Task): string => shownSummary(taskSummary(taskText(task), roster));
  return [...byNote].flatMap(([note, all]) => {
    const byDay = Map.groupBy(all.filter(isUpcoming).filter(isMine), ({ due = "" }) => due);
    return [...byDay].map<RemindersIn>(([day, tasks]) => (zone) => [
      {
        subject: `tasks ${lineageOf(note)}`,
        place: { kind: "note", space: tag, note },
        dueMs: instantOf(morningOf(day), zone),
        expiresMs: instantOf(addDays(day, 1), zone),
        text: [...tasks.slice(0, tasksShownMax).map(lineOf), dateText("due", day)].join(" · "),
      },
    ]);
  });
}
