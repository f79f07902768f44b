/** Lists: their columns, views, rows and cells (docs/protocol/lists.md). */
import type { DocumentId, MemberId } from "@skein/shared/id/id.ts";

/** The language of the code block that holds a definition. */
export const baseLanguage = "base";
export const rowsMax = 10_000;
export const columnsMax = 200;

/**
 * `note.KEY` for the property `KEY`, `file.name` for the title, and `file.…` or `formula.…` for a
 * computed column. It never changes.
 */
export type ColumnId = string;
export const titleColumn: ColumnId = "file.name";

export const columnTypes = [
  "text",
  "number",
  "date",
  "checkbox",
  "choice",
  "choices",
  "member",
  "link",
] as const;
export type ColumnType = (typeof columnTypes)[number];

/** The decimal separator: `1,234.50` or `1.234,50`. The default is `point`. */
export type NumberFormat = "point" | "comma";
/** The order in dates such as `03/04/2027`. `2027-04-03` fits every date column. */
export type DateFormat = "dmy" | "mdy";
export type ColumnFormat = NumberFormat | DateFormat;

export interface Choice {
  /** The text that cells store. It never changes. */
  readonly value: string;
  readonly label: string;
}

export interface Column {
  readonly id: ColumnId;
  readonly label: string;
  readonly type: ColumnType;
  readonly format?: ColumnFormat | undefined;
  /** In the order of a board's lanes. */
  readonly choices: readonly Choice[];
  /** A formula, or a fact such as the time of creation. Its cells cannot be set. */
  readonly isComputed: boolean;
  /** The definition states no type, so it follows from the values. */
  readonly isUntyped?: boolean;
}

export interface NewColumn {
  readonly label: string;
  readonly type: ColumnType;
  readonly format?: ColumnFormat | undefined;
  /** Each becomes both the value and the label of a choice. */
  readonly choices?: readonly string[] | undefined;
}

/** A value as it is spelled in the note. The empty string is an empty cell. */
export type CellValue = string | readonly string[];

/** The object stays the same while its note is unchanged. Read it with `cellOf` in cells.ts. */
export interface Row {
  readonly id: DocumentId;
  readonly title: string;
  readonly icon: string | undefined;
  readonly createdMs: number;
  readonly cells: ReadonlyMap<ColumnId, CellValue>;
  /** All values of each cell that members set concurrently. Setting the cell ends the conflict. */
  readonly conflicts: ReadonlyMap<ColumnId, readonly CellValue[]>;
  /** The note that each `[[name]]` in its cells refers to, where that is known. */
  readonly targets?: ReadonlyMap<string, string>;
}

/** One choice, member or link in a cell, or the whole value of another type. */
export interface CellItem {
  /** As it is stored. */
  readonly value: string;
  /** A choice's label, a member's current name, or else the value. */
  readonly text: string;
  readonly member?: MemberId;
  /** A web or mail address that is safe to open. */
  readonly href?: string;
  /** The title in a link such as `[[Bees]]`. */
  readonly noteTitle?: string;
  /** The id of that note, if the row records it. It stays valid after a rename. */
  readonly note?: string;
}

export interface Cell {
  readonly value: CellValue;
  /** The items' texts, separated by commas. `valueFromText` reads it back. */
  readonly text: string;
  readonly items: readonly CellItem[];
  /** False if the value is not of the column's type. It is kept, and shown with a mark. */
  readonly fits: boolean;
  readonly number?: number;
  /** `YYYY-MM-DD`, followed by `THH:mm:ss` if it has a time. */
  readonly date?: string;
  readonly isChecked?: boolean;
}

export type Operator =
  | "is"
  | "is not"
  | "contains"
  | "does not contain"
  | "<"
  | "<="
  | ">"
  | ">="
  | "is empty"
  | "is not empty";

/** A filter that a menu can show. */
export interface Condition {
  readonly column: ColumnId;
  readonly operator: Operator;
  /**
   * A choice's value, a member's id, `true` or `false`, a number with a decimal point, a
   * `YYYY-MM-DD` or `today`, or text. Empty for the operators that take none.
   */
  readonly value: string;
}

/** An expression as text, or a group. conditions.ts converts between a `Condition` and its text. */
export type Filter =
  | string
  | { readonly and: readonly Filter[] }
  | { readonly or: readonly Filter[] }
  | { readonly not: readonly Filter[] };

export interface Sort {
  readonly column: ColumnId;
  readonly isDescending: boolean;
}

// Untranslated: stored names.
export const totalKinds = [
  "Sum",
  "Average",
  "Median",
  "Min",
  "Max",
  "Range",
  "Stddev",
  "Earliest",
  "Latest",
  "Checked",
  "Unchecked",
  "Filled",
  "Empty",
  "Unique",
] as const;
export type TotalKind = (typeof totalKinds)[number];

export type Layout = "table" | "board" | "calendar";

export interface ViewSettings {
  readonly name: string;
  /** Other apps' layouts are shown as tables. */
  readonly layout: Layout;
  /** The visible columns, in order. */
  readonly columns: readonly ColumnId[];
  /** A row must match all of them. */
  readonly filters: readonly Filter[];
  readonly sort: readonly Sort[];
  /** A table's groups, or a board's lanes. */
  readonly groupBy: Sort | undefined;
  /** The column that places rows in a calendar. */
  readonly dateColumn: ColumnId | undefined;
  /** A `TotalKind`, or the name of one of the definition's `summaries`. */
  readonly totals: Readonly<Record<ColumnId, string>>;
  /** In CSS pixels. */
  readonly widths: Readonly<Record<ColumnId, number>>;
  readonly limit: number | undefined;
}

export interface View extends ViewSettings {
  readonly id: string;
}

export interface Definition {
  /** All columns, including hidden ones. The title is first. */
  readonly columns: readonly Column[];
  /** Removed columns, whose values the rows keep but do not share (hidden-cells.ts). */
  readonly removed: readonly Column[];
  /** At least one. */
  readonly views: readonly View[];
  /** The filters of all views. */
  readonly filters: readonly Filter[];
  readonly formulas: ReadonlyMap<string, string>;
  readonly summaries: ReadonlyMap<string, string>;
  /** Whether its rows are the children of the note that holds it. */
  readonly isList: boolean;
  /** The title of the enclosing folder that paths start from, and that holds all its rows. */
  readonly root?: string | undefined;
  /** Set if the block only shows another note's list. */
  readonly embeds?: { readonly list: string; readonly view: string | undefined };
}

export type DefinitionChange =
  /** The column is also added to every table, and to `view`. */
  | { readonly kind: "add column"; readonly column: NewColumn; readonly view?: string }
  | { readonly kind: "rename column"; readonly column: ColumnId; readonly label: string }
  /** No cell changes. `choices` are added to the existing ones. */
  | ({ readonly kind: "retype column"; readonly column: ColumnId } & Omit<NewColumn, "label">)
  /** The rows keep their values, so `restore column` undoes it. */
  | { readonly kind: "remove column" | "restore column"; readonly column: ColumnId }
  | { readonly kind: "add choice"; readonly column: ColumnId; readonly label: string }
  | ({ readonly kind: "rename choice"; readonly column: ColumnId } & Choice)
  /** Reorders choices, and removes those that are missing. Cells keep their values. */
  | { readonly kind: "set choices"; readonly column: ColumnId; readonly values: readonly string[] }
  | { readonly kind: "add view"; readonly view: Partial<ViewSettings> }
  /** Only the given settings change. `undefined` clears one. */
  | { readonly kind: "change view"; readonly view: string; readonly set: Partial<ViewSettings> }
  | { readonly kind: "remove view" | "restore view"; readonly view: string };

export interface Total {
  readonly kind: string;
  /** A number, a date as in `Cell`, or a custom summary's text. Undefined without any value. */
  readonly value: number | string | undefined;
  /** The number of cells that were left out because they do not fit. */
  readonly skipped: number;
}

export interface Group {
  /** Set this in a row to move it to the group. Empty for the rows without a value. */
  readonly value: CellValue;
  readonly label: string;
  readonly rows: readonly Row[];
  readonly totals: ReadonlyMap<ColumnId, Total>;
}

/** A part of a view that could not be applied. */
export interface Problem {
  /** With a problem in a filter, the view has no rows. */
  readonly part: "filter" | "formula" | "total";
  /** The expression. */
  readonly source: string;
  /** A translated sentence. */
  readonly reason: string;
}

export interface ViewResult {
  readonly view: View;
  /** The visible columns, in order. */
  readonly columns: readonly Column[];
  /** Filtered and sorted. */
  readonly rows: readonly Row[];
  /** The number of rows before the view's own filters, search and limit. */
  readonly unfilteredCount: number;
  /** Undefined without `groupBy`. A board also has a group for each unused choice. */
  readonly groups: readonly Group[] | undefined;
  readonly totals: ReadonlyMap<ColumnId, Total>;
  readonly problems: readonly Problem[];
}

/** A row that has a member and a date. */
export interface AssignedRow {
  readonly list: DocumentId;
  readonly row: DocumentId;
  readonly title: string;
  /** From all member columns. */
  readonly members: readonly MemberId[];
  /** `YYYY-MM-DD`. task-columns.ts chooses the columns. */
  readonly due: string;
  readonly isDone: boolean;
  /** The value that finishing it would replace, such as "In progress". */
  readonly openValue: CellValue | undefined;
}
