/** A view as a rectangle of text, for a CSV file. */
import type { Roster } from "../../chat/roster.ts";
import { cellOf } from "../cells.ts";
import type { ViewResult } from "../list.ts";
import type { Cells } from "./csv.ts";

/** The header comes first, and the rows are in the order in which the view shows them. */
export function viewCells({ columns, rows, groups }: ViewResult, roster: Roster): Cells {
  // A row with several choices is in several groups.
  const shown = groups ? [...new Set(groups.flatMap((group) => group.rows))] : rows;
  return [
    columns.map(({ label }) => label),
    ...shown.map((row) => columns.map((column) => cellOf(row, column, roster).text)),
  ];
}
