/** Writes a table's new rows, columns, headers and merged cells, but not the cells' content. */
import * as Y from "yjs";
import {
  addedAttribute,
  attributeOf,
  type Child,
  columnPrefix,
  idOf,
  setAttribute,
  shownPrefix,
  unmark,
} from "./elements.ts";
import { tableLayoutOf } from "./lines.ts";
import { type Area, isSpan } from "./table-areas.ts";
import { type Column, leadingCell, newColumn } from "./table-grid.ts";
import { declaredAreas, storeCell, type TableLayout } from "./table-layout.ts";

/** For each row or column its index before the change, ascending, or undefined if it is new. */
export type Origins = readonly (number | undefined)[];

export interface Shape<Cell> {
  readonly rows: Origins;
  readonly columns: Origins;
  /** In reading order. */
  readonly areas: readonly (Area & { readonly cell: Cell })[];
  readonly nameOf: (cell: Cell) => string;
  readonly attributesOf: (cell: Cell) => Readonly<Record<string, unknown>>;
}

export interface Reshaped<Cell> {
  readonly rows: readonly Y.XmlElement[];
  readonly cells: readonly {
    readonly cell: Cell;
    readonly type: Y.XmlElement;
    /** What was shown at this position before. */
    readonly before: Y.XmlElement | undefined;
  }[];
  /** Call after content has been moved: deletes what is left in dropped rows and cells. */
  readonly drop: () => void;
  /** Call last: keeps rows and columns that were visible only for text that is now deleted. */
  readonly keep: () => void;
}

/** Must run in a transaction. @param layout The table before that transaction. */
export function reshapeTable<Cell>(layout: TableLayout, shape: Shape<Cell>): Reshaped<Cell> {
  const { grid } = layout;
  const { table } = grid;
  const rows = writeRows(layout, shape.rows);
  const columns = writeColumns(layout, shape.columns);
  const declared = declaredAreas(grid, rows, columns);
  const indexOf = (row = Number.NaN, column = Number.NaN): number =>
    row * layout.columns.length + column;
  const dropped = new Map<number, Y.XmlElement>();
  for (const [cell, { row, column }] of layout.areas) dropped.set(indexOf(row, column), cell);
  const uncovered: Y.XmlElement[] = [];
  const lastInRow: Y.XmlElement[] = [];

  const cells = shape.areas.map(({ cell, row: y, column: x, rowspan, colspan }) => {
    const [row, column] = [rows[y] as Y.XmlElement, columns[x] as Column];
    const index = indexOf(shape.rows[y], shape.columns[x]);
    const before = dropped.get(index);
    dropped.delete(index);
    const stored = column.cells.get(row);
    let type = leadingCell(stored);
    if (type && !before) uncovered.push(type);
    const area = type && declared(type, y, x);
    const name = shape.nameOf(cell);
    // A cell's name and area never change. A further cell at its position overrides them.
    if (type?.nodeName !== name || area?.rowspan !== rowspan || area.colspan !== colspan) {
      const ids = [column.id];
      if (rowspan * colspan > 1) {
        ids.push((columns[x + colspan - 1] as Column).id, idOf(rows[y + rowspan - 1] as Child));
      }
      type = storeCell(row, stored?.at(-1) ?? lastInRow[y] ?? null, name, ids);
      for (const [key, value] of Object.entries(shape.attributesOf(cell))) {
        if (value !== null) setAttribute(type, key, value);
      }
    }
    lastInRow[y] = type;
    return { cell, type, before };
  });
  // Concurrent edits can leave empty paragraphs under a merged cell.
  for (const cell of uncovered) cell.delete(0, cell.length);

  const drop = (): void =>
    table.doc?.transact((transaction) => {
      for (const cell of dropped.values()) cell.delete(0, cell.length);
      for (const row of without(layout.rows, rows)) row._item?.delete(transaction);
    });
  const keep = (): void => {
    unmark(table);
    const now = tableLayoutOf(table);
    if (now === undefined || now === layout) return;
    for (const row of without(rows, now.rows)) unmark(row);
    const shown = new Set(now.columns.map(({ id }) => id));
    for (const column of columns) if (!shown.has(column.id)) setShown(table, column, true);
  };
  return { rows, cells, drop, keep };
}

/** Sets the attributes of a reshaped cell, except its spans. Null removes one. */
export function writeCellAttributes(
  cell: Y.XmlElement,
  attributes: Readonly<Record<string, unknown>>,
): void {
  for (const [name, value] of Object.entries(attributes)) {
    if (isSpan(name) || value === attributeOf(cell, name)) continue;
    if (value === null) cell.removeAttribute(name);
    else setAttribute(cell, name, value);
  }
}

function writeRows({ grid, rows }: TableLayout, origins: Origins): Y.XmlElement[] {
  let previous: Y.XmlElement | null = null;
  return origins.map((origin) => {
    let row = rows[origin ?? -1];
    if (row === undefined) {
      row = new Y.XmlElement("tableRow");
      setAttribute(row, addedAttribute, true);
      grid.table.insertAfter(previous, [row]);
    }
    return (previous = row);
  });
}

function writeColumns({ grid, columns }: TableLayout, origins: Origins): Column[] {
  const { table } = grid;
  const { clientID, store } = table.doc as Y.Doc;
  let rank = grid.added;
  let left: string | null = null;
  const wanted = origins.map((origin) => {
    let column = columns[origin ?? -1];
    if (column === undefined) {
      column = newColumn(`${clientID}:${Y.getState(store, clientID)}`);
      setAttribute(table, columnPrefix + column.id, [left, rank++]);
      setShown(table, column, true);
    }
    left = column.id;
    return column;
  });
  for (const column of without(columns, wanted)) setShown(table, column, false);
  return wanted;
}

function setShown(table: Y.XmlElement, { id, flags }: Column, isShown: boolean): void {
  for (const flag of new Set([shownPrefix + id, ...flags])) setAttribute(table, flag, isShown);
}

function without<Item>(all: readonly Item[], some: readonly Item[]): Item[] {
  const excluded = new Set(some);
  return all.filter((each) => !excluded.has(each));
}
