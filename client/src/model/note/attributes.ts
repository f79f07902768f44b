/**
 * Which attributes are taken from a document. Whoever writes in it may put anything there, and some become
 * classes of the page or say where a link opens: with them a link could lie over the whole app.
 */

/** As a ProseMirror schema has them. */
type KnownAttributes = Readonly<Record<string, { readonly default?: unknown }>>;

export function isTaken(name: string, value: unknown, known: KnownAttributes): boolean {
  if (value === known[name]?.default) return true;
  if (name === "class" || name === "rel" || name === "target") return false;
  // A code block has it in its class.
  if (name === "language") return typeof value === "string" && /^\S*$/u.test(value);
  if (name === "align") return ["left", "center", "right"].includes(String(value));
  // A cell that claims a million columns would have everybody's page count them.
  if (name === "colspan" || name === "rowspan") return isWhole(value, 1, spanMax);
  if (name === "colwidth") {
    return (
      Array.isArray(value) && value.length <= spanMax && value.every((px) => isWhole(px, 0, 4_000))
    );
  }
  return value === null || ["string", "number", "boolean"].includes(typeof value);
}

/** Of columns or rows that one cell may cover. */
const spanMax = 100;

const isWhole = (value: unknown, min: number, max: number): boolean =>
  Number.isInteger(value) && Number(value) >= min && Number(value) <= max;

export interface Spans {
  readonly colspan?: number;
  readonly rowspan?: number;
}

/**
 * How many more places a table has than cells. An editor counts them all, and fills those that no cell covers: one
 * long row and many short ones make millions.
 */
export function gapsOf(rows: readonly (readonly Spans[])[]): number {
  /** By row the columns of the cells that end above it. */
  const ending = new Map<number, number>();
  let [covered, width, cells] = [0, 0, 0];
  for (const [at, row] of rows.entries()) {
    covered -= ending.get(at) ?? 0;
    for (const { colspan = 1, rowspan = 1 } of row) {
      covered += colspan;
      ending.set(at + rowspan, (ending.get(at + rowspan) ?? 0) + colspan);
    }
    width = Math.max(width, covered);
    cells += row.length;
  }
  return width * rows.length - cells;
}
