/**
 * The rectangle that readers see of a table. A deleted row or column is visible while it holds text,
 * and cells are shown merged only while that hides no text. Reading never writes.
 */
import * as Y from "yjs";
import { insertStored } from "../crdt/engine/yjs-patches.ts";
import {
  areaAttribute,
  attributeItem,
  type Child,
  markOf,
  removedAttribute,
  setAttribute,
} from "./elements.ts";
import { type Area, gapsMax, spanMax } from "./table-areas.ts";
import { type Column, isEmptied, leadingCell, type TableGrid } from "./table-grid.ts";

type Cell = Y.XmlElement;
type Row = Y.XmlElement;

export interface TableLayout {
  readonly grid: TableGrid;
  readonly rows: readonly Row[];
  readonly columns: readonly Column[];
  /** By row. */
  readonly cells: ReadonlyMap<unknown, Cell[]>;
  /** In reading order. */
  readonly areas: ReadonlyMap<Cell, Area>;
}

/** Undefined if the table has more than `gapsMax` gaps. */
export function layOut(
  grid: TableGrid,
  hasText: (type: Child) => boolean,
  find: FindCell,
): TableLayout | undefined {
  const columns = grid.columns.filter(
    (column) => !grid.isDeleted(column) || [...column.cells.values()].flat().some(hasText),
  );
  const isLive = (row: Row): boolean =>
    !markOf(row) && (!!attributeItem(row, removedAttribute) || !isEmptied(row));
  const rows = grid.rows.filter((row) => columns.length > 0 && (isLive(row) || hasText(row)));
  if (rows.length * columns.length > grid.extents.size + gapsMax) return undefined;
  const areaOf = declaredAreas(grid, rows, columns);
  const cells = new Map<unknown, Cell[]>();
  const areas = new Map<Cell, Area>();
  const freeFrom = columns.map(() => 0);
  const fits = ({ row, column, rowspan, colspan }: Area): boolean =>
    columns
      .slice(column, column + colspan)
      .every(
        (each, offset) =>
          Number(freeFrom[column + offset]) <= row &&
          !rows
            .slice(offset === 0 ? row + 1 : row, row + rowspan)
            .some((covered) => each.cells.get(covered)?.some(hasText)),
      );
  for (const [y, row] of rows.entries()) {
    const shown: Cell[] = [];
    const isHeaderRow =
      y === 0 &&
      columns.every((each) => leadingCell(each.cells.get(row))?.nodeName !== "tableCell");
    for (const [x, column] of columns.entries()) {
      if (Number(freeFrom[x]) > y) continue;
      const cell =
        leadingCell(column.cells.get(row)) ?? missingCell(row, column, isHeaderRow, find);
      let area = areaOf(cell, y, x);
      if (area.rowspan * area.colspan > 1 && !fits(area))
        area = { ...area, rowspan: 1, colspan: 1 };
      freeFrom.fill(y + area.rowspan, x, x + area.colspan);
      areas.set(cell, area);
      shown.push(cell);
    }
    cells.set(row, shown);
  }
  return { grid, rows, columns, cells, areas };
}

/** Returns a function for the area that a cell at a position claims among these rows and columns. */
export function declaredAreas(
  grid: TableGrid,
  rows: readonly Row[],
  columns: readonly Column[],
): (cell: Cell, row: number, column: number) => Area {
  const [down, across] = [spansAmong(grid.rows, rows), spansAmong(grid.columns, columns)];
  return (cell, row, column) => {
    const { lastRow, lastColumn } = grid.extents.get(cell) ?? {};
    return { row, column, rowspan: down(row, lastRow), colspan: across(column, lastColumn) };
  };
}

function spansAmong(
  all: readonly unknown[],
  shown: readonly unknown[],
): (from: number, last: unknown) => number {
  const known = new Set(all);
  const ends = new Map(shown.map((each, index) => [each, index + 1]));
  let end = 0;
  for (const each of all) {
    // A new row or column directly follows its visible neighbour, before any hidden one.
    while (end < shown.length && !known.has(shown[end])) end++;
    end = ends.get(each) ?? end;
    ends.set(each, end);
  }
  return (from, last) => Math.max(1, Math.min(spanMax, (ends.get(last) ?? 0) - from));
}

/** Finds the stored cell at a position. */
type FindCell = (row: Row, columnId: string) => Cell | undefined;

/** Fills a position without a stored cell, as where a new row crosses a concurrently added column. */
export class MissingCell extends Y.XmlElement {
  readonly #row: Row;
  readonly #columnId: string;
  readonly #find: FindCell;

  constructor(row: Row, columnId: string, find: FindCell) {
    super();
    this.#row = row;
    this.#columnId = columnId;
    this.#find = find;
    this.doc = row.doc;
    // Never integrated: it only tells readers the parent.
    const { id } = row._item as Y.Item;
    this._item = new Y.Item(id, null, null, null, null, row, null, new Y.ContentType(this));
  }

  /** The cell at this position now. The y-tiptap patch keeps a caret in place with it. */
  current(): Cell {
    return this.#find(this.#row, this.#columnId) ?? this;
  }

  /** The cell at this position, stored first if necessary. */
  stored(): Cell {
    const cell = this.current();
    return cell === this ? storeCell(this.#row, null, this.nodeName, [this.#columnId]) : cell;
  }

  override setAttribute(name: string, value: string): void {
    this.stored().setAttribute(name, value);
  }
}

export function storeCell(row: Row, previous: Cell | null, name: string, area: string[]): Cell {
  const cell = new Y.XmlElement(name);
  setAttribute(cell, areaAttribute, area);
  insertStored(row, previous, [cell]);
  return cell;
}

/** Readers cache by element, so a position keeps its object. */
const missingCells = new WeakMap<Row, Map<string, MissingCell>>();

function missingCell(row: Row, { id }: Column, isHeader: boolean, find: FindCell): Cell {
  const inRow = missingCells.get(row) ?? new Map<string, MissingCell>();
  const cell = inRow.get(id) ?? new MissingCell(row, id, find);
  missingCells.set(row, inRow.set(id, cell));
  cell.nodeName = isHeader ? "tableHeader" : "tableCell";
  return cell;
}
