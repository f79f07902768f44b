/** The grids and layouts of one note's tables, cached until the note changes them. */
import type * as Y from "yjs";
import { storedChildren } from "../crdt/engine/yjs-patches.ts";
import { type Child, isCell, isRow, isTable, ofAttribute, storedParent } from "./elements.ts";
import { isLiveBaseCell, leadingCell, TableGrid } from "./table-grid.ts";
import { layOut, MissingCell, type TableLayout } from "./table-layout.ts";

export class Tables {
  readonly #hasText: (type: Child) => boolean;
  readonly #grids = new WeakMap<object, TableGrid | undefined>();
  #layouts: WeakMap<object, TableLayout | undefined> | undefined;

  constructor(hasText: (type: Child) => boolean) {
    this.#hasText = hasText;
  }

  /** `item` was added or deleted, and may change what is visible. */
  changed({ parent, parentSub }: Y.Item): void {
    this.#layouts = undefined;
    let at: unknown = parent;
    if (parentSub === ofAttribute) at = storedParent(storedParent(at));
    if (parentSub !== null && isCell(at)) at = storedParent(at);
    if (isRow(at)) at = storedParent(at);
    if (isTable(at)) this.#grids.delete(at);
  }

  layoutOf(table: unknown): TableLayout | undefined {
    if (!isTable(table)) return undefined;
    this.#layouts ??= new WeakMap();
    if (!this.#layouts.has(table)) {
      const grid = this.#gridOf(table);
      this.#layouts.set(table, grid && layOut(grid, this.#hasText, this.#find));
    }
    return this.#layouts.get(table);
  }

  /** For a cell, all stored cells at its position. Undefined means only itself. */
  cellsWith(cell: unknown): readonly Y.XmlElement[] | undefined {
    const row = isCell(cell) && storedParent(cell);
    if (!isRow(row)) return undefined;
    const table = storedParent(row) as object;
    // While a new table is written, its grid would be computed again for each cell.
    if (!this.#grids.has(table) && storedChildren(row).every(isLiveBaseCell)) return undefined;
    return this.#gridOf(table)?.extents.get(cell)?.column.cells.get(row);
  }

  /** A merged cell spans the rows and columns that are visible now. */
  showSpans(cell: Y.XmlElement, attributes: Record<string, unknown>): void {
    const area = this.layoutOf(storedParent(storedParent(cell)))?.areas.get(cell);
    if (area === undefined) return;
    for (const name of ["colspan", "rowspan"] as const) {
      if (area[name] > 1 || name in attributes || cell instanceof MissingCell)
        attributes[name] = area[name];
    }
    const { colwidth } = attributes;
    if (!Array.isArray(colwidth) || colwidth.length === area.colspan) return;
    attributes["colwidth"] = Array.from(
      { length: area.colspan },
      (_, at): unknown => colwidth[at] ?? 0,
    );
  }

  readonly #find = (row: Y.XmlElement, columnId: string): Y.XmlElement | undefined =>
    leadingCell(this.#gridOf(storedParent(row))?.columnWithId(columnId)?.cells.get(row));

  #gridOf(table: unknown): TableGrid | undefined {
    if (!isTable(table)) return undefined;
    if (!this.#grids.has(table)) this.#grids.set(table, TableGrid.of(table));
    return this.#grids.get(table);
  }
}
