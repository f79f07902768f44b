/** The events and due tasks of several spaces, by the user's days. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { isAllDay, type Occurrence } from "../../model/events/event.ts";
import { addDays, dayOf, instantOf, wallTimeOf } from "../../model/events/event-time.ts";
import { occurrencesIn } from "../../model/events/occurrences.ts";
import { hasConflictAt } from "../../model/events/series-facts.ts";
import type { Task } from "../../model/tasks/task.ts";
import { derived, type Observable } from "../../platform/observable.ts";
import { watchTasksAndRows } from "../../runtime/api/row-tasks.ts";
import type { NoteAudience } from "../../runtime/audiences/api.ts";
import type { TaskList } from "../../runtime/tasks/api.ts";

export interface AgendaSource extends TaskList {
  readonly audience: NoteAudience;
}

export type AgendaRow = {
  readonly key: string;
  readonly audience: NoteAudience;
  readonly note: DocumentId;
} & (
  | { readonly occurrence: Occurrence; readonly hasConflict: boolean; readonly task?: undefined }
  | { readonly task: Task; readonly occurrence?: undefined }
);

export async function agendaSources(
  audiences: readonly NoteAudience[],
): Promise<Observable<readonly AgendaSource[]>> {
  const opening = audiences.map(async (audience) => {
    const tasks = await watchTasksAndRows(audience.space);
    return derived([tasks], (list) => ({ ...list, audience }));
  });
  return derived(await Promise.all(opening), (...sources) => sources);
}

/** Whole days come first, then times, then tasks. */
function rankOf({ occurrence }: AgendaRow): number {
  if (occurrence === undefined) return Number.MAX_SAFE_INTEGER;
  return isAllDay(occurrence.time) ? Number.MIN_SAFE_INTEGER : occurrence.startMs;
}

/** Has an entry for each of `count` days. An event of several days is listed on each of them. */
export function rowsByDay(
  sources: readonly AgendaSource[],
  first: string,
  count: number,
  zone: string,
): Map<string, AgendaRow[]> {
  const days = Array.from({ length: count }, (_, at) => addDays(first, at));
  const byDay = new Map(days.map((day): [string, AgendaRow[]] => [day, []]));
  const range = {
    fromMs: instantOf(first, zone),
    toMs: instantOf(addDays(first, count), zone),
    zone,
  };
  const dayAt = (atMs: number): string => dayOf(wallTimeOf(atMs, zone));
  for (const { audience, byNote, eventsByNote } of sources) {
    for (const [note, event] of eventsByNote) {
      for (const occurrence of occurrencesIn(event, range)) {
        const { key, startMs, endMs, isCancelled } = occurrence;
        if (isCancelled) continue;
        const hasConflict = hasConflictAt(event, key);
        const row = { key: `${note} ${key}`, audience, note, occurrence, hasConflict };
        const [from, to] = [dayAt(startMs), dayAt(Math.max(startMs, endMs - 1))];
        const covered = from === to ? [from] : days.filter((day) => from <= day && day <= to);
        for (const day of covered) byDay.get(day)?.push(row);
      }
    }
    for (const [note, tasks] of byNote)
      for (const task of tasks)
        byDay.get(task.due ?? "")?.push({ key: `${note} ${task.id}`, audience, note, task });
  }
  for (const rows of byDay.values())
    rows.sort((a, b) => rankOf(a) - rankOf(b) || (a.key < b.key ? -1 : 1));
  return byDay;
}

export const rowsAtOnce = 50;
const pageDaysMax = 92;
const pageRowsMax = 100;

/** The days from today on. A page of a busy calendar has fewer days. */
export function upcomingDays(
  sources: readonly AgendaSource[],
  today: string,
  pages: number,
  zone: string,
): [string, AgendaRow[]][] {
  const all = [...rowsByDay(sources, today, pages * pageDaysMax, zone)];
  let count = 0;
  for (const [at, [, rows]] of all.entries()) {
    count += Math.min(rows.length, rowsAtOnce);
    if (count >= pages * pageRowsMax) return all.slice(0, at + 1);
  }
  return all;
}
