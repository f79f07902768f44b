/** Narrows the Tasks view to one person, note or list. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Roster } from "../../model/chat/roster.ts";
import { assigneesOf } from "../../model/tasks/task.ts";
import { listHolding } from "./list-holding.ts";
import { isMine, type TaskRow } from "./task-rows.ts";

export interface TaskFilter {
  /** `me`, `anyone`, or another member's id. */
  readonly person: string;
  readonly note?: DocumentId | undefined;
  readonly list?: DocumentId | undefined;
}

/** The list whose row the task is, or whose row has it as a to-do item. */
export const listOf = ({ audience, note }: TaskRow): DocumentId | undefined =>
  listHolding(audience.space.catalog.tree.get(), note);

export function passes(row: TaskRow, { person, note, list }: TaskFilter, roster: Roster): boolean {
  if (note !== undefined && row.note !== note) return false;
  if (list !== undefined && listOf(row) !== list) return false;
  if (person === "me") return isMine(row, roster);
  return person === "anyone" || assigneesOf(row.task, roster).includes(person);
}

/** Whether it does more than the *Mine* and *Everyone’s* buttons show. */
export const isNarrowed = ({ person, note, list }: TaskFilter): boolean =>
  (person !== "me" && person !== "anyone") || note !== undefined || list !== undefined;
