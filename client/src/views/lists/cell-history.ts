/** Remembers a user's edits of a list's cells, so that they can be undone. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { type CellValue, type ColumnId, type Row, titleColumn } from "../../model/lists/list.ts";
import { sameValue } from "../../platform/observable.ts";
import type { CellEdit } from "../../runtime/lists/api.ts";

const stepsMax = 100;
/** Reading a row can cost as much as reading its list. The notice of a larger paste offers its undo. */
const rowsPerStepMax = 200;

interface Change {
  readonly row: DocumentId;
  readonly column: ColumnId;
  readonly before: CellValue;
  readonly after: CellValue;
}

export interface Undo {
  readonly edits: readonly CellEdit[];
  /** The rows that the step added. */
  readonly added: readonly DocumentId[];
}

const itemsIn = (value: CellValue): readonly string[] => [value].flat().filter(Boolean);

export class CellHistory {
  readonly #rowOf: (row: DocumentId) => Row | undefined;
  readonly #steps: { readonly changes: readonly Change[]; readonly added: Undo["added"] }[] = [];

  constructor(rowOf: (row: DocumentId) => Row | undefined) {
    this.#rowOf = rowOf;
  }

  /** Call it before the edits are written. */
  record(edits: readonly CellEdit[], added: Undo["added"] = []): void {
    if (edits.length > rowsPerStepMax) {
      this.#steps.length = 0;
      return;
    }
    const changes = edits.flatMap(({ row, cells }) => {
      const known = this.#rowOf(row);
      if (known === undefined) return [];
      return Object.entries(cells)
        .filter(([column, after]) => !holds(known, column, after))
        .map(([column, after]) => ({ row, column, before: valueIn(known, column), after }));
    });
    if (changes.length + added.length > 0) this.#steps.push({ changes, added });
    if (this.#steps.length > stepsMax) this.#steps.shift();
  }

  /** Removes the last step. It leaves alone a cell that has changed since. */
  pop(): Undo {
    const { changes = [], added = [] } = this.#steps.pop() ?? {};
    const edits = [...Map.groupBy(changes, ({ row }) => row)].flatMap(([row, all]) => {
      const known = this.#rowOf(row);
      const cells = all
        .filter(({ column, after }) => known && holds(known, column, after))
        .map(({ column, before }) => [column, before] as const);
      return cells.length > 0 ? [{ row, cells: Object.fromEntries(cells) }] : [];
    });
    return { edits, added };
  }
}

const valueIn = (row: Row, column: ColumnId): CellValue =>
  column === titleColumn ? row.title : (row.cells.get(column) ?? "");

const holds = (row: Row, column: ColumnId, value: CellValue): boolean =>
  !row.conflicts.has(column) && sameValue(itemsIn(valueIn(row, column)), itemsIn(value));
