/** The lines of a table, and where a key moves the selected cell. */
import type { Group, Row, ViewResult } from "../../model/lists/list.ts";

export type Line = { readonly key: string } & (
  | { readonly kind: "head" | "totals" }
  | { readonly kind: "group"; readonly group: Group }
  | { readonly kind: "row"; readonly row: Row }
);

export const headLine: Line = { kind: "head", key: "head" };
const totalsLine: Line = { kind: "totals", key: "totals" };

/** A row with several choices is in several groups, so its key includes the group. */
export function linesOf({ rows, groups }: Pick<ViewResult, "rows" | "groups">): readonly Line[] {
  const rowLines = (of: readonly Row[], prefix = ""): Line[] =>
    of.map((row) => ({ kind: "row", key: prefix + row.id, row }));
  const body =
    groups?.flatMap((group): Line[] => {
      const key = JSON.stringify(group.value);
      return [{ kind: "group", key, group }, ...rowLines(group.rows, key)];
    }) ?? rowLines(rows);
  return [headLine, ...body, totalsLine];
}

export const rowsIn = (lines: readonly Line[]): readonly Row[] =>
  lines.flatMap((line) => (line.kind === "row" ? [line.row] : []));

export interface Position {
  readonly line: number;
  readonly column: number;
}

const pageLines = 10;

/**
 * Undefined for a key that does not move.
 * @param forward -1 in a right-to-left layout.
 */
export function positionAfter(
  { key, hasMod }: { readonly key: string; readonly hasMod: boolean },
  { line, column }: Position,
  last: Position,
  forward: 1 | -1,
): Position | undefined {
  const far = hasMod ? Infinity : 1;
  const steps: Partial<Record<string, readonly [lines: number, columns: number]>> = {
    ArrowUp: [-far, 0],
    ArrowDown: [far, 0],
    ArrowLeft: [0, -forward * far],
    ArrowRight: [0, forward * far],
    PageUp: [-pageLines, 0],
    PageDown: [pageLines, 0],
    Home: [hasMod ? -Infinity : 0, -Infinity],
    End: [hasMod ? Infinity : 0, Infinity],
  };
  const step = steps[key];
  if (step === undefined) return undefined;
  // A long jump ends at the first or last row, not in the headings or totals.
  const margin = Math.abs(step[0]) > 1 && last.line > 1 ? 1 : 0;
  return {
    line: Math.max(margin, Math.min(line + step[0], last.line - margin)),
    column: Math.max(0, Math.min(column + step[1], last.column)),
  };
}
