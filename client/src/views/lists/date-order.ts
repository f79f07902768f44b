/** Chooses between day first and month first for dates that are typed or pasted. */
import { isMonthFirst } from "../../language/date-order.ts";
import { parseDate } from "../../model/lists/formats.ts";
import type { Column, ColumnFormat, DateFormat } from "../../model/lists/list.ts";

/** The column's order, else the one in which more of the texts can be read, else the user's own. */
export function dateOrderOf(
  { format }: Pick<Column, "format">,
  texts: readonly string[],
): ColumnFormat {
  if (format !== undefined) return format;
  const count = (order: DateFormat): number =>
    texts.filter((text) => parseDate(text, order)).length;
  const lead = count("mdy") - count("dmy");
  return lead > 0 || (lead === 0 && isMonthFirst()) ? "mdy" : "dmy";
}
