/** Finds the rows of a list that have a member and a date. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Roster } from "../chat/roster.ts";
import { cellOf } from "./cells.ts";
import type { AssignedRow, ColumnType, Definition, Row } from "./list.ts";

/** The first date column has the due date, and the first checkbox marks a row as done. */
export function assignedRowsOf(
  list: DocumentId,
  { columns }: Definition,
  rows: () => readonly Row[],
  roster: Roster,
): AssignedRow[] {
  const all = (wanted: ColumnType) =>
    columns.filter(({ type, isComputed }) => type === wanted && !isComputed);
  const [people, [date], [done]] = [all("member"), all("date"), all("checkbox")];
  if (people.length === 0 || date === undefined) return [];
  return rows().flatMap((row) => {
    const due = cellOf(row, date, roster).date?.slice(0, 10);
    const items = people.flatMap((column) => cellOf(row, column, roster).items);
    const members = [...new Set(items.flatMap(({ member }) => member ?? []))];
    if (due === undefined || members.length === 0) return [];
    const isDone = done !== undefined && cellOf(row, done, roster).isChecked === true;
    const { id, title } = row;
    return { list, row: id, title, members, due, dateColumn: date.id, doneColumn: done?.id, isDone };
  });
}
