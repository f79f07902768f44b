/**
 * Which (row, column) each stored cell of a table belongs to, deleted ones included
 * (docs/design/concurrent-editing.md).
 *
 * The cells that a table was created with, and all that older versions wrote, are its base. They are
 * placed by position, and a base column is identified by the id of any of its cells. This version never
 * changes the shape of the base: its rows, columns and cells name their place by id. An old note
 * therefore needs no migration, and a late edit by an older version meets the positions it expects.
 */
import type * as Y from "yjs";
import { storedChildren } from "../crdt/engine/yjs-patches.ts";
import {
  addedAttribute,
  areaAttribute,
  attributeItem,
  attributeOf,
  type Child,
  columnPrefix,
  goneAttribute,
  idOf,
  isCell,
  isRow,
  replacedBy,
  shownPrefix,
  typeWithId,
} from "./elements.ts";
import { placeCells } from "./table-areas.ts";

type Cell = Y.XmlElement;
type Row = Y.XmlElement;

export interface Column {
  id: string;
  /** The position in the base, for a column of the base that no older version has deleted. */
  readonly baseIndex?: number;
  /** The table's `shown` attributes for this column, which may have several ids. */
  readonly flags: string[];
  /** The cells at one position are shown as one. */
  readonly cells: Map<Row, Cell[]>;
  next?: Column | undefined;
}

export interface Extent {
  readonly column: Column;
  readonly lastColumn?: Column | undefined;
  readonly lastRow?: unknown;
}

export const newColumn = (id: string): Column => ({ id, flags: [], cells: new Map() });

const isGone = (type: Child): boolean => attributeItem(type, goneAttribute) !== undefined;
export const isBaseCell = (cell: Child): boolean => !attributeItem(cell, areaAttribute);
export const isLiveBaseCell = (cell: Child): boolean => isBaseCell(cell) && !isGone(cell);
const cellsIn = (row: Row): Cell[] => storedChildren(row) as Cell[];
const baseCellsIn = (row: Row): Cell[] => cellsIn(row).filter(isBaseCell);

/** Whether an older version has deleted all cells of the row. */
export function isEmptied(row: Row): boolean {
  const cells = baseCellsIn(row);
  return cells.length > 0 && cells.every(isGone);
}

/** Of the cells at one position, the one whose name, span and attributes count. */
export const leadingCell = (cells: readonly Cell[] = []): Cell | undefined =>
  cells.findLast((cell) => !isGone(cell)) ?? cells[0];

export class TableGrid {
  readonly table: Y.XmlElement;
  readonly rows: readonly Row[];
  readonly columns: Column[] = [];
  readonly extents = new Map<unknown, Extent>();
  /** How many columns were ever added. */
  added = 0;
  readonly #start = newColumn("");
  readonly #base: Column[] = [];
  readonly #named = new Map<string, Column>();

  /** Undefined for a table that has too many gaps, or holds anything but rows of cells. */
  static of(table: Y.XmlElement): TableGrid | undefined {
    const rows = storedChildren(table);
    if (!rows.every(isRow) || !rows.every((row) => cellsIn(row).every(isCell))) return undefined;
    const grid = new TableGrid(table, rows);
    if (!grid.#readBase()) return undefined;
    grid.#readAdditions();
    return grid;
  }

  private constructor(table: Y.XmlElement, rows: readonly Row[]) {
    this.table = table;
    this.rows = rows;
  }

  columnWithId(id: unknown): Column | undefined {
    if (typeof id !== "string") return undefined;
    const named = this.#named.get(id);
    if (named !== undefined) return named;
    const [cell, offset] = id.split("+");
    const column = this.extents.get(typeWithId(this.table, cell))?.column;
    return offset ? this.#base[Number(column?.baseIndex) + Number(offset)] : column;
  }

  isDeleted({ flags, baseIndex }: Column): boolean {
    if (flags.length === 0) return baseIndex === undefined;
    return flags.some((flag) => attributeOf(this.table, flag) !== true);
  }

  /** The column under `key`, which is inserted after `left` if it is new. */
  #column(key: string, left: Column = this.#base.at(-1) ?? this.#start, id = key): Column {
    const column = this.#named.get(key) ?? (left.next = { ...newColumn(id), next: left.next });
    this.#named.set(key, column);
    return column;
  }

  #readBase(): boolean {
    const all = this.rows.filter((row) => !attributeItem(row, addedAttribute));
    const live = all.filter((row) => !isGone(row) && !isEmptied(row));
    const rows = live.length > 0 ? live : all;
    const placed = placeCells(rows.map(lastCellsIn), attributeOf);
    if (placed === undefined) return false;
    const base = this.#base;
    for (let left = this.#start; base.length < placed.width; left = left.next) {
      left.next = { ...newColumn(""), baseIndex: base.length };
      base.push(left.next);
    }
    for (const { cell, row, column, rowspan, colspan } of placed.areas) {
      const covered = base.slice(column, column + colspan) as [Column, ...Column[]];
      for (const [offset, each] of covered.entries()) {
        if (offset > 0) each.id ||= `${idOf(cell)}+${offset}`;
        else if (each.id === "" || each.id.includes("+")) each.id = idOf(cell);
      }
      const lastRow = rows[row + rowspan - 1];
      this.extents.set(cell, { column: covered[0], lastColumn: covered.at(-1), lastRow });
    }
    for (const row of rows) this.#placeDeletedCells(row);
    const others = new Set(all);
    for (const row of rows) others.delete(row);
    const samples = rows.slice(0, samplesMax).map(baseCellsIn);
    for (const row of others) this.#placeDeletedRow(row, samples);
    return true;
  }

  /** Cells that an older version replaced, merged into a neighbour or deleted with their column. */
  #placeDeletedCells(row: Row): void {
    const { extents } = this;
    const cells = baseCellsIn(row);
    if (cells.every((cell) => extents.has(cell))) return;
    const successors = new Map<unknown, Cell>();
    for (const cell of cells) {
      const old = replacedBy(cell);
      if (old?.nodeName !== cell.nodeName && !extents.has(old)) successors.set(old, cell);
    }
    const taken = new Set(cells.map((cell) => extents.get(cell)?.column));
    let left = this.#start;
    for (const cell of cells) {
      // A replacement is stored before the cell that it replaces.
      const replacement = extents.get(successors.get(cell));
      let extent = extents.get(cell) ?? replacement;
      if (extent === undefined) {
        const next = this.#base[left === this.#start ? 0 : Number(left.baseIndex) + 1];
        const isCovered = next !== undefined && !taken.has(next);
        extent = { column: isCovered ? next : this.#column(`>${left.id}`, left, idOf(cell)) };
      }
      extents.set(cell, extent);
      left = extent.column;
    }
  }

  /** A row that an older version deleted has missed the column changes that followed. */
  #placeDeletedRow(row: Row, samples: readonly (readonly Cell[])[]): void {
    const cells = lastCellsIn(row);
    const deleted = attributeItem(row, goneAttribute)?.id;
    const isLater = (item: Y.Item | null | undefined): boolean =>
      !!item && item.id.client === deleted?.client && item.id.clock > deleted.clock;
    const wasLive = (cell: Cell): boolean =>
      !isLater(cell._item) && (!isGone(cell) || isLater(attributeItem(cell, goneAttribute)));
    const then = samples
      .map((sample) => sample.filter(wasLive))
      .find(({ length }) => length === cells.length);
    for (const [index, cell] of cells.entries()) {
      const column = this.extents.get(then?.[index])?.column ?? this.#base[index];
      if (column !== undefined) this.extents.set(cell, { column });
    }
    this.#placeDeletedCells(row);
  }

  #readAdditions(): void {
    const { table, extents } = this;
    const keys = [...table._map.keys()].filter((key) => attributeItem(table, key)).toSorted();
    const added = keys
      .filter((key) => key.startsWith(columnPrefix))
      .map((key) => {
        const [left, rank] = listIn(table, key);
        return { key, left, rank: Number.isInteger(rank) ? Number(rank) : 0 };
      });
    this.added = added.length;
    for (const { key, left } of added.toSorted((a, b) => a.rank - b.rank)) {
      const after = left === null ? this.#start : this.columnWithId(left);
      this.#column(key.slice(columnPrefix.length), after);
    }
    for (const row of this.rows) {
      for (const cell of cellsIn(row)) {
        let extent = extents.get(cell);
        if (extent === undefined) {
          const [id, lastColumn, lastRow] = listIn(cell, areaAttribute);
          // Text in an unknown column is shown too.
          const column =
            this.columnWithId(id) ?? this.#column(typeof id === "string" ? id : idOf(cell));
          extent = isGone(cell)
            ? { column }
            : {
                column,
                lastColumn: this.columnWithId(lastColumn),
                lastRow: typeWithId(row, lastRow),
              };
          extents.set(cell, extent);
        }
        const { cells } = extent.column;
        if (cells.has(row)) cells.get(row)?.push(cell);
        else cells.set(row, [cell]);
      }
    }
    for (const key of keys.filter((each) => each.startsWith(shownPrefix))) {
      this.columnWithId(key.slice(shownPrefix.length))?.flags.push(key);
    }
    for (let column = this.#start.next; column; column = column.next) this.columns.push(column);
  }
}

/** Live rows that a deleted one is compared with. */
const samplesMax = 8;

/** The base cells that the row has, or last had. */
const lastCellsIn = (row: Row): Cell[] =>
  cellsIn(row).filter(isEmptied(row) ? isBaseCell : isLiveBaseCell);

function listIn(type: Y.XmlElement, name: string): readonly unknown[] {
  const value = attributeOf(type, name);
  return Array.isArray(value) ? value : [];
}
