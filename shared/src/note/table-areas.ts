/** Computes the grid positions of a table's cells from their order and spans, as HTML does. */

export interface Area {
  readonly row: number;
  readonly column: number;
  readonly rowspan: number;
  readonly colspan: number;
}

export interface Placed<Cell> {
  readonly width: number;
  /** In reading order. */
  readonly areas: readonly (Area & { readonly cell: Cell })[];
}

/** Limits positions without a cell. One long row and many short ones would create millions. */
export const gapsMax = 20_000;
export const spanMax = 100;

export const isSpan = (name: string): boolean => name === "colspan" || name === "rowspan";

const validSpan = (value: unknown): number =>
  Number.isInteger(value) && Number(value) >= 1 && Number(value) <= spanMax ? Number(value) : 1;

/** Undefined if the table has more than `gapsMax` gaps. */
export function placeCells<Cell>(
  rows: readonly (readonly Cell[])[],
  attribute: (cell: Cell, name: string) => unknown,
): Placed<Cell> | undefined {
  const positionsMax = rows.reduce((sum, { length }) => sum + length, gapsMax);
  /** By column, the first row that is not covered yet. */
  const freeFrom: number[] = [];
  const areas: (Area & { readonly cell: Cell })[] = [];
  for (const [row, cells] of rows.entries()) {
    let column = 0;
    for (const cell of cells) {
      while ((freeFrom[column] ?? 0) > row) column++;
      const colspan = validSpan(attribute(cell, "colspan"));
      const rowspan = Math.min(validSpan(attribute(cell, "rowspan")), rows.length - row);
      areas.push({ cell, row, column, rowspan, colspan });
      for (let left = colspan; left > 0; left--) freeFrom[column++] = row + rowspan;
      if (freeFrom.length * rows.length > positionsMax) return undefined;
    }
  }
  return { width: freeFrom.length, areas };
}
