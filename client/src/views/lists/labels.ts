/** The names of column types, layouts, operators and totals, and the text of values. */
import { locale, t } from "../../language/t.ts";
import { parseDate } from "../../model/lists/formats.ts";
import type {
  Column,
  ColumnType,
  Group,
  Layout,
  Operator,
  Total,
  TotalKind,
} from "../../model/lists/list.ts";
import { readableDay } from "../../model/text/date-text.ts";
import { clockTime } from "../../ui/time-text.ts";

export const typeLabels: Readonly<Record<ColumnType, string>> = {
  text: t("Text"),
  number: t("Number"),
  date: t("Date"),
  checkbox: t("Checkbox"),
  choice: t("One choice"),
  choices: t("Several choices"),
  member: t("Member"),
  link: t("Link"),
};

export const layoutLabels: Readonly<Record<Layout, string>> = {
  table: t("Table"),
  board: t("Board"),
  calendar: t("Calendar"),
};

export function operatorLabel(operator: Operator, type: ColumnType): string {
  const isDate = type === "date";
  return {
    is: t("is"),
    "is not": t("is not"),
    contains: t("contains"),
    "does not contain": t("does not contain"),
    "<": isDate ? t("is before") : "<",
    "<=": isDate ? t("is on or before") : "≤",
    ">": isDate ? t("is after") : ">",
    ">=": isDate ? t("is on or after") : "≥",
    "is empty": t("is empty"),
    "is not empty": t("is not empty"),
  }[operator];
}

const totalLabels = new Map<string, string>(
  Object.entries({
    Sum: t("Sum"),
    Average: t("Average"),
    Median: t("Median"),
    Min: t("Minimum"),
    Max: t("Maximum"),
    Range: t("Range", { context: "maximum minus minimum" }),
    Stddev: t("Standard deviation"),
    Earliest: t("Earliest"),
    Latest: t("Latest", { context: "of several dates" }),
    Checked: t("Checked"),
    Unchecked: t("Not checked"),
    Filled: t("Filled"),
    Empty: t("Empty", { context: "number of cells" }),
    Unique: t("Different values"),
  } satisfies Record<TotalKind, string>),
);

/** A custom summary keeps its own name. */
export const totalLabel = (kind: string): string => totalLabels.get(kind) ?? kind;

// Untranslated: stored names.
const ownTotals: Partial<Record<ColumnType, readonly TotalKind[]>> = {
  number: ["Sum", "Average", "Median", "Min", "Max", "Range", "Stddev"],
  date: ["Earliest", "Latest"],
  checkbox: ["Checked", "Unchecked"],
};

// Untranslated: stored names.
export const totalsFor = (type: ColumnType): readonly TotalKind[] => [
  ...(ownTotals[type] ?? []),
  "Filled",
  "Empty",
  "Unique",
];

export function totalText({ kind, value }: Total): string {
  if (value === undefined) return "–";
  if (typeof value === "string")
    return kind === "Earliest" || kind === "Latest" ? dateText(value) : value;
  return value.toLocaleString(locale, {
    maximumFractionDigits: 3,
    maximumSignificantDigits: 3,
    roundingPriority: "morePrecision",
  });
}

/** @param date as in `Cell`. */
export function dateText(date: string): string {
  const [day = "", time] = date.split("T");
  return time === undefined
    ? readableDay(day)
    : t("{day}, {time}", {
        day: readableDay(day),
        time: clockTime(Date.parse(`2001-01-15T${time}`)),
      });
}

export const columnLabel = ({ label }: Column): string => label.trim() || t("Untitled");

export function groupLabel({ label, value }: Group, column: Column | undefined): string {
  if (column?.type === "checkbox" && value === "true") return t("Checked");
  if (column?.type === "checkbox" && value === "false") return t("Not checked");
  const date = column?.type === "date" ? parseDate(label, column.format) : undefined;
  return date === undefined ? label || t("No value") : dateText(date);
}
