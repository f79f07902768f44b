/** Remembers how cells read, so that another sort order, filter or search does not read them again. */
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import type { Roster } from "../chat/roster.ts";
import { cellOf, cellText } from "./cells.ts";
import type { Cell, Column, Row } from "./list.ts";

const columnsKeptMax = 500;

/** Ignores case and accents. */
export const searchTextOf = (text: string): string =>
  (/^[ -~]*$/u.test(text)
    ? text
    : text.normalize("NFD").replaceAll(/[\u0300-\u036F]/gu, "")
  ).toLowerCase();

export class ColumnCells {
  readonly column: Column;
  readonly #roster: Roster;
  readonly #cells = new WeakMap<Row, Cell>();
  readonly #searchTexts = new WeakMap<Row, string>();

  constructor(column: Column, roster: Roster) {
    this.column = column;
    this.#roster = roster;
  }

  cell(row: Row): Cell {
    let cell = this.#cells.get(row);
    if (cell === undefined) this.#cells.set(row, (cell = cellOf(row, this.column, this.#roster)));
    return cell;
  }

  searchText(row: Row): string {
    let text = this.#searchTexts.get(row);
    if (text === undefined)
      this.#searchTexts.set(row, (text = searchTextOf(cellText(row, this.column, this.#roster))));
    return text;
  }
}

export class CellCache {
  readonly roster: Roster;
  readonly #columns = new Map<string, ColumnCells>();

  constructor(roster: Roster) {
    this.roster = roster;
  }

  /** Returns the same object for equal columns. */
  of(column: Column): ColumnCells {
    if (this.#columns.size > columnsKeptMax) this.#columns.clear();
    return getOrInsert(
      this.#columns,
      JSON.stringify(column),
      () => new ColumnCells(column, this.roster),
    );
  }
}
