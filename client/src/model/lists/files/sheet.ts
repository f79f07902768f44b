/** Turns a rectangle of text, from a CSV file or a table, into the columns and rows of a list. */
import { clipped } from "@skein/shared/catalog/catalog-view.ts";
import { t, withoutIsolates } from "../../../language/t.ts";
import type { Roster } from "../../chat/roster.ts";
import { readCell, splitItems, valueFromText } from "../cells.ts";
import { columnIdsFor } from "../definition.ts";
import { parseDate, parseSerialDate } from "../formats.ts";
import {
  type CellValue,
  type ColumnId,
  type NewColumn,
  titleColumn,
  type ViewSettings,
} from "../list.ts";
import type { Cells } from "./csv.ts";
import { endsWithTotals, startsWithUnits } from "./extra-rows.ts";
import { columnOf, type ColumnPlan, guessColumn } from "./guess-column.ts";

/** Whether such a row becomes text below the list instead of a row. Undefined if there is none. */
export interface ExtraRows {
  readonly units?: boolean | undefined;
  readonly totals?: boolean | undefined;
}

/** What the user sees and can change before a list is made. */
export interface ListPlan extends ExtraRows {
  /** The index of the row with the column names. Undefined if there is none. */
  readonly header: number | undefined;
  /** The index of the column with the titles. */
  readonly title: number;
  readonly columns: readonly ColumnPlan[];
}

export interface PlannedRow {
  readonly title: string;
  readonly cells: Readonly<Record<ColumnId, CellValue>>;
}

export interface PlannedList {
  readonly titleLabel: string;
  readonly columns: readonly NewColumn[];
  readonly views: readonly Partial<ViewSettings>[];
  readonly rowOf: (texts: readonly string[]) => PlannedRow;
}

/** The most lines above a header. */
export const captionLinesMax = 20;
const choicesMax = 200;
const choiceCharsMax = 100;
const shortTitleChars = 100;

/** The number of columns up to the last that is filled. */
const filledWidth = (row: readonly string[]): number =>
  row.findLastIndex((text) => text.trim() !== "") + 1;

export const widthOf = (cells: Cells): number =>
  cells.reduce((most, row) => Math.max(most, filledWidth(row)), 0);

export const rowsOf = (
  cells: Cells,
  { header = -1, units, totals }: Pick<ListPlan, "header" | keyof ExtraRows>,
): Cells => cells.slice(header + (units ? 2 : 1), totals ? -1 : undefined);

export const valuesOf = (rows: Cells, column: number): string[] =>
  rows.map((row) => row[column] ?? "");

/** The lines that are not rows: those above the header, such as a report's title, and `ExtraRows`. */
export function captionOf(cells: Cells, plan: ListPlan): string[] {
  const [labels, all] = [labelsOf(cells, plan), rowsOf(cells, { header: plan.header })];
  const above = cells.slice(0, plan.header ?? 0);
  const extra = [plan.units && all[0], plan.totals && all.at(-1)].flatMap((row) =>
    row ? [row] : [],
  );
  return [
    ...above.map((row) => row.filter((text) => text.trim()).join(" ")),
    ...extra.map((row) =>
      row.flatMap((text, at) => (text.trim() ? `${labels[at]}: ${text}` : [])).join("; "),
    ),
  ];
}

export const labelsOf = (cells: Cells, { header, columns }: ListPlan): string[] =>
  columns.map((_, at) =>
    header === undefined
      ? withoutIsolates(t("Column {number, number}", { number: at + 1 }))
      : (cells[header]?.[at] ?? ""),
  );

/** Skips the sparse lines above a table, such as a title or the names of groups of columns. */
export function headerIn(cells: Cells): number {
  const counts = cells.map((row) => row.filter((text) => text.trim()).length);
  const usual = counts.toSorted((a, b) => a - b)[counts.length >> 1] ?? 0;
  const first = counts.findIndex((count) => count * 2 > usual);
  // Before a row with numbers, a sparse line is a header with empty names.
  const hasNumbers = cells[first]?.some((text) => /^-?\d{1,3}(?:[.,]\d+)?$/u.test(text));
  return first > captionLinesMax ? 0 : Math.max(0, hasNumbers ? first - 1 : first);
}

/** A row that has a date or a decimal number where the next has one too is no header. */
export function guessHeader(cells: Cells): number | undefined {
  const header = headerIn(cells);
  const isData = (text = ""): boolean =>
    /^-?\d+[.,]\d+$/u.test(text) ||
    (parseDate(text, "dmy") ?? parseDate(text, "mdy")) !== undefined;
  const [names = [], next = []] = cells.slice(header);
  return names.some((name, at) => isData(name) && isData(next[at])) ? undefined : header;
}

export function guessExtraRows(cells: Cells, header: number | undefined): ExtraRows {
  const rows = rowsOf(cells, { header });
  return {
    ...(header !== undefined && startsWithUnits(rows) && { units: true }),
    ...(endsWithTotals(rows) && { totals: true }),
  };
}

export function guessPlan(
  cells: Cells,
  header: number | undefined,
  roster: Roster,
  extra: ExtraRows = {},
): ListPlan {
  const rows = rowsOf(cells, { header, ...extra });
  const columns = Array.from({ length: widthOf(cells.slice(header)) }, (_, at) =>
    guessColumn(valuesOf(rows, at), roster),
  );
  const title = columns.findIndex(
    ({ type }, at) =>
      type === "text" && valuesOf(rows, at).filter(Boolean).length * 2 >= rows.length,
  );
  return { header, title: Math.max(0, title), columns, ...extra };
}

/** Whether the column may hold dates that a spreadsheet saved as numbers. As dates, they are converted. */
export const hasSerialDates = (texts: readonly string[]): boolean =>
  texts.every((text) => text.trim() === "" || parseSerialDate(text) !== undefined);

/** The number of values that would be marked as not fitting the column. */
export function misfitCount(texts: readonly string[], plan: ColumnPlan, roster: Roster): number {
  // Each value becomes a choice.
  if (plan.type === "text" || plan.type.startsWith("choice")) return 0;
  const column = columnOf(plan);
  return texts.filter((text) => !readCell(valueOf(text, plan, roster), column, roster).fits).length;
}

const fitsTitle = (text: string): boolean => clipped(text) === text && !/[\n\r]/u.test(text);

const shortened = (text: string): string =>
  `${Array.from(text.replaceAll(/\s+/gu, " ").trim()).slice(0, shortTitleChars).join("")}…`;

/** If a title has to be shortened, the titles' column also stays as an ordinary one. */
export function plannedList(cells: Cells, plan: ListPlan, roster: Roster): PlannedList {
  const rows = rowsOf(cells, plan);
  const labels = labelsOf(cells, plan);
  const keepsTitles = !valuesOf(rows, plan.title).every(fitsTitle);
  const sources = [...plan.columns.keys()].filter((at) => at !== plan.title || keepsTitles);
  const columns = sources.map((at): NewColumn => {
    const { type = "text", format, ambiguous } = plan.columns[at] ?? {};
    const label = labels[at] ?? "";
    // Without an answer, either reading could be wrong.
    if (ambiguous !== undefined) return { label, type: "text" };
    if (type !== "choice" && type !== "choices") return { label, type, format };
    const values = valuesOf(rows, at).filter((text) => text.trim());
    const choices = new Set(type === "choice" ? values : values.flatMap(splitItems));
    const short = [...choices].filter(({ length }) => length <= choiceCharsMax);
    return { label, type, choices: short.slice(0, choicesMax) };
  });
  const ids = columnIdsFor(columns);
  const converted = sources.filter(
    (at) => plan.columns[at]?.type === "date" && hasSerialDates(valuesOf(rows, at)),
  );
  return {
    titleLabel: labels[plan.title] ?? "",
    columns,
    views: [{ columns: ids.toSpliced(plan.title, 0, titleColumn) }],
    rowOf(spelled) {
      const texts = spelled.map(
        (text, at) => (converted.includes(at) && parseSerialDate(text)) || text,
      );
      const title = texts[plan.title] ?? "";
      const values = columns.map((column, at): [ColumnId, CellValue] => [
        ids[at] as ColumnId,
        valueOf(texts[sources[at] as number] ?? "", column, roster),
      ]);
      return {
        title: fitsTitle(title) ? title : shortened(title),
        cells: Object.fromEntries(values.filter(([, value]) => value.length > 0)),
      };
    },
  };
}

function valueOf(text: string, column: ColumnPlan, roster: Roster): CellValue {
  const links = column.type === "link" ? text.split(/(?<=\]\]), (?=\[\[)/u) : [];
  return links.length > 1 ? links : valueFromText(text, columnOf(column), roster);
}
