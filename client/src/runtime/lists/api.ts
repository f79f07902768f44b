/** The views' interface to the lists of one space: `await space.lists()`. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Roster } from "../../model/chat/roster.ts";
import type { Content } from "../../model/content/content.ts";
import type {
  AssignedRow,
  CellValue,
  ColumnId,
  Definition,
  DefinitionChange,
  NewColumn,
  Row,
  ViewResult,
  ViewSettings,
} from "../../model/lists/list.ts";
import type { Observable } from "../../platform/observable.ts";

/** A `base` block. For a list, this is `{ note: list }`. */
export interface ListSource {
  readonly note: DocumentId;
  /** The index among the note's `base` blocks. The default is a list's own block, or the first. */
  readonly block?: number | undefined;
}

export interface ViewOptions {
  /** A view's id. The default, also for an unknown id, is the embedded view or else the first. */
  readonly view?: string | undefined;
  /** Settings that are not saved, such as a reader's sort order. */
  readonly unsaved?: Partial<ViewSettings> | undefined;
  /** Shows only the rows that contain this text. */
  readonly search?: string | undefined;
}

export interface ShownView extends ViewResult {
  readonly kind: "shown";
  /** Pass this to `change`. For an embedded list it is the list's own block. */
  readonly source: ListSource;
  /** Undefined for a view of all notes, to which no row can be added. */
  readonly list: DocumentId | undefined;
  readonly definition: Definition;
  /** For `cellOf` and `valueFromText`. */
  readonly roster: Roster;
  /** False while some rows are being read or have not arrived. Counts and totals are then partial. */
  readonly isComplete: boolean;
}

export type ViewState =
  | ShownView
  | { readonly kind: "reading" | "failed" }
  /** The block or its list does not exist in this space, is embedded from the trash, or is not the user's to read. */
  | { readonly kind: "missing"; readonly embeds?: Definition["embeds"] }
  /** The YAML cannot be read. `reason` is a translated sentence. */
  | { readonly kind: "invalid"; readonly reason: string };

export interface RowForm {
  readonly list: DocumentId;
  readonly definition: Definition;
  readonly row: Row;
  readonly roster: Roster;
}

export interface NewRow {
  readonly title: string;
  readonly cells?: Readonly<Record<ColumnId, CellValue>> | undefined;
  /** The note's text below its properties. */
  readonly body?: Content | undefined;
}

export interface NewList {
  readonly title: string;
  readonly parent?: DocumentId | undefined;
  /** The label of the title column. */
  readonly titleLabel?: string | undefined;
  /** Without the title. `columnIdsFor` in definition.ts returns the ids that they get. */
  readonly columns: readonly NewColumn[];
  /** The default is one table with all columns. */
  readonly views?: readonly Partial<ViewSettings>[] | undefined;
  readonly rows?: readonly NewRow[] | undefined;
}

export interface CellEdit {
  readonly row: DocumentId;
  /** An empty value clears a cell. `titleColumn` renames the row. */
  readonly cells: Readonly<Record<ColumnId, CellValue>>;
}

/**
 * `gone`: the list, row, column or view no longer exists. `refused`: the note is read-only or locked
 * here. `invalid`: its YAML cannot be changed safely. `too large`: it would exceed a limit.
 */
export type ListRefusal = "gone" | "refused" | "invalid" | "too large";

export type Added<T> = ({ readonly kind: "saved" } & T) | { readonly kind: ListRefusal };

export interface Progress {
  readonly onProgress?: ((done: number, total: number) => void) | undefined;
}

export interface AssignedRows {
  /** Of lists that are neither archived nor in the trash. */
  readonly rows: readonly AssignedRow[];
  readonly state: "reading" | "syncing" | "current" | "failed";
}

/** Writes resolve once the views show them, and reject only if storage fails. */
export interface SpaceLists {
  /** Kept current while it has a subscriber. Cheap to create again with other options. */
  watch(source: ListSource, options?: ViewOptions): Observable<ViewState>;
  /** Like `watch`, once, after every stored row has been read. */
  read(source: ListSource, options?: ViewOptions): Promise<ViewState>;
  /** One row with its list's columns. `none` if the note is not in a list. */
  watchRow(row: DocumentId): Observable<RowForm | "reading" | "none">;
  /** Kept current while it has a subscriber. */
  readonly assigned: Observable<AssignedRows>;
  readAssigned(): Promise<AssignedRows>;
  /** Adds nothing if it has more than `rowsMax` rows or `columnsMax` columns. */
  create(list: NewList, options?: Progress): Promise<Added<{ readonly list: DocumentId }>>;
  /** Appends rows, or none if the list would exceed `rowsMax`. Trash a row like any note. */
  addRows(
    list: DocumentId,
    rows: readonly NewRow[],
    options?: Progress,
  ): Promise<Added<{ readonly rows: readonly DocumentId[] }>>;
  /**
   * Also resolves a cell with two values. A row that is refused does not stop the others, and the
   * result is the first refusal.
   */
  setCells(edits: readonly CellEdit[]): Promise<"saved" | ListRefusal>;
  /** `id` is the id of an added column or view, or the value of an added choice. */
  change(source: ListSource, change: DefinitionChange): Promise<Added<{ readonly id?: string }>>;
}
