/** Finds the rows of a list that have a member and a date, and the cells that finish or reschedule one. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { CellCache } from "./cell-cache.ts";
import { valueIn } from "./cells.ts";
import type { AssignedRow, CellValue, Column, ColumnId, Definition, Row } from "./list.ts";
import { doneMarksOf, dueColumnOf } from "./task-columns.ts";

export function assignedRowsOf(
  list: DocumentId,
  { columns }: Definition,
  rows: () => readonly Row[],
  cache: CellCache,
): AssignedRow[] {
  const people = columns
    .filter(({ type, isComputed }) => type === "member" && !isComputed)
    .map((column) => cache.of(column));
  const dueColumn = dueColumnOf(columns);
  if (people.length === 0 || dueColumn === undefined) return [];
  const date = cache.of(dueColumn);
  const marks = doneMarksOf(columns).map((mark) => ({ ...mark, cells: cache.of(mark.column) }));
  return rows().flatMap((row) => {
    const due = date.cell(row).date?.slice(0, 10);
    const items = people.flatMap((column) => column.cell(row).items);
    const members = [...new Set(items.flatMap(({ member }) => member ?? []))];
    if (due === undefined || members.length === 0) return [];
    const isDone = marks.some(({ cells, isSet }) => isSet(cells.cell(row)));
    const openValue = isDone || !marks[0] ? undefined : valueIn(row, marks[0].column.id);
    return { list, row: row.id, title: row.title, members, due, isDone, openValue };
  });
}

type Cells = Record<ColumnId, CellValue>;

/** Undefined if no column marks a row as done. */
export function finishingCells(columns: readonly Column[]): Cells | undefined {
  const [mark] = doneMarksOf(columns);
  return mark && { [mark.column.id]: mark.doneValue };
}

/** @param openValue the row's `openValue` before it was finished, if that is known. */
export function reopeningCells(
  columns: readonly Column[],
  row: Row,
  cache: CellCache,
  openValue: CellValue | undefined,
): Cells {
  return Object.fromEntries(
    doneMarksOf(columns).flatMap((mark, at) => {
      if (!mark.isSet(cache.of(mark.column).cell(row))) return [];
      return [[mark.column.id, (at === 0 ? openValue : undefined) ?? mark.openValue]];
    }),
  );
}

/** Keeps the time of day. Undefined if the list has no date column. */
export function reschedulingCells(
  columns: readonly Column[],
  row: Row,
  cache: CellCache,
  due: string | undefined,
): Cells | undefined {
  const column = dueColumnOf(columns);
  if (column === undefined) return undefined;
  const { text, date = "" } = cache.of(column).cell(row);
  const time = (text.startsWith(date.slice(0, 10)) && date !== "" ? text : date).slice(10);
  return { [column.id]: due === undefined ? "" : due + time };
}
