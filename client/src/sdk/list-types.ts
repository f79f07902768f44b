/** The public types of lists (docs/sdk.md). */

export type ListColumnType =
  | "text"
  | "number"
  | "date"
  | "checkbox"
  | "choice"
  | "choices"
  | "member"
  | "link";

export interface NewListColumn {
  readonly name: string;
  readonly type: ListColumnType;
}

export interface ListColumn extends NewListColumn {
  /** Addresses the column even if it is renamed, or shares its name with another. */
  readonly id: string;
}

/**
 * Text is stored as it is. Choices and members are given by name, and dates as `2027-04-03`. Null
 * and the empty string clear a cell.
 */
export type CellInput = string | number | boolean | readonly string[] | null;

/** Null for an empty cell. A value that does not fit its column is a string. */
export type CellOutput = string | number | boolean | readonly string[] | null;

export interface RowInput {
  readonly title?: string;
  /** By the name or id of the column. */
  readonly cells?: Readonly<Record<string, CellInput>>;
}

export interface ListRow {
  /** The id of the row's note. */
  readonly id: string;
  readonly title: string;
  /** By column name, or by id if the name is empty or repeated. Of two concurrent values, one. */
  readonly cells: Readonly<Record<string, CellOutput>>;
}

export interface ListContent {
  /** Without the title. */
  readonly columns: readonly ListColumn[];
  /** The names of the saved views. */
  readonly views: readonly string[];
  readonly rows: readonly ListRow[];
}

/** Lists and rows are notes, and are addressed by id or title. */
export interface SpaceListMethods {
  createList(title: string, columns: readonly NewListColumn[]): Promise<{ readonly id: string }>;
  /** All rows, or those of a saved view in its order. */
  readList(list: string, options?: { readonly view?: string }): Promise<ListContent>;
  /** Adds all rows or none, and returns their ids. */
  addRows(list: string, rows: readonly RowInput[]): Promise<readonly string[]>;
  /** Changes only the title and cells that are given. */
  updateRow(row: string, change: RowInput): Promise<void>;
}
