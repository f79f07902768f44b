/** Converts between a view's filters and the lines of the filter dialog. */
import type { Roster } from "../../model/chat/roster.ts";
import { memberValue } from "../../model/lists/cells.ts";
import { conditionOf, filterOf } from "../../model/lists/conditions.ts";
import type { CellValue, Column, Condition, Filter } from "../../model/lists/list.ts";

/** A filter that no menu can show is kept as it is. */
export type FilterLine = Condition | { readonly kept: Filter };

export interface FilterDraft {
  readonly match: "all" | "any";
  readonly lines: readonly FilterLine[];
}

export function draftOf(filters: readonly Filter[], columns: readonly Column[]): FilterDraft {
  const [only] = filters.length === 1 ? filters : [];
  const any = typeof only === "object" && "or" in only ? only.or : undefined;
  return {
    match: any ? "any" : "all",
    lines: (any ?? filters).map((filter) => conditionOf(filter, columns) ?? { kept: filter }),
  };
}

export function filtersOf(
  { match, lines }: FilterDraft,
  columns: readonly Column[],
): readonly Filter[] {
  const filters = lines.flatMap((line) =>
    "kept" in line
      ? [line.kept]
      : columns.filter(({ id }) => id === line.column).map((column) => filterOf(line, column)),
  );
  return match === "any" && filters.length > 1 ? [{ or: filters }] : filters;
}

export const filterText = (filter: Filter): string =>
  typeof filter === "string" ? filter : JSON.stringify(filter);

/** The cells with which a new row passes the filters that name one choice, member or tick. */
export function cellsMatching(
  filters: readonly Filter[],
  columns: readonly Column[],
  roster: Roster,
): Record<string, CellValue> {
  const cells: Record<string, CellValue> = {};
  for (const filter of filters) {
    const condition = conditionOf(filter, columns);
    const column = columns.find(({ id }) => id === condition?.column);
    if (condition === undefined || column === undefined || column.isComputed) continue;
    if (condition.operator !== "is" && condition.operator !== "contains") continue;
    const member = roster.get(condition.value);
    if (column.type === "choices") cells[column.id] = [condition.value];
    else if (column.type === "member" && member) cells[column.id] = memberValue(member);
    else if (column.type === "choice" || column.type === "checkbox")
      cells[column.id] = condition.value;
  }
  return cells;
}
