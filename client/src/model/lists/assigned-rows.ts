/** Finds the rows of a list that have a member and a date. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { CellCache } from "./cell-cache.ts";
import type { AssignedRow, ColumnType, Definition, Row } from "./list.ts";

/** The first date column has the due date, and the first checkbox marks a row as done. */
export function assignedRowsOf(
  list: DocumentId,
  { columns }: Definition,
  rows: () => readonly Row[],
  cache: CellCache,
): AssignedRow[] {
  const all = (wanted: ColumnType) =>
    columns
      .filter(({ type, isComputed }) => type === wanted && !isComputed)
      .map((column) => cache.of(column));
  const [people, [date], [done]] = [all("member"), all("date"), all("checkbox")];
  if (people.length === 0 || date === undefined) return [];
  return rows().flatMap((row) => {
    const due = date.cell(row).date?.slice(0, 10);
    const items = people.flatMap((column) => column.cell(row).items);
    const members = [...new Set(items.flatMap(({ member }) => member ?? []))];
    if (due === undefined || members.length === 0) return [];
    const isDone = done !== undefined && done.cell(row).isChecked === true;
    const { id, title } = row;
    return {
      list,
      row: id,
      title,
      members,
      due,
      dateColumn: date.column.id,
      doneColumn: done?.column.id,
      isDone,
    };
  });
}
