/** Quotes a conflict in a table cell with its row, since a cell alone does not show where it is. Pure. */
import type { Conflict } from "../../model/content/conflicts.ts";
import { likeness } from "../../model/content/places.ts";
import { wordSet } from "./align.ts";

/** A conflict whose text is not found in a changed row of both sides stays as it is. */
export function withWholeRows(
  conflicts: readonly Conflict[],
  base: string,
  [saved, arrived]: readonly [string, string],
): Conflict[] {
  const known = new Set(base.split("\n"));
  const changedRows = (text: string): Set<string> =>
    new Set(text.split("\n").filter((line) => /^[\s>]*\|/u.test(line) && !known.has(line)));
  const [own, others] = [changedRows(saved), changedRows(arrived)];
  const quoted = new Set<string>();
  return conflicts.map((conflict) => {
    const pairs = [...others].flatMap((lost) =>
      cellsOf(lost).flatMap((cell, column) => {
        const key = `${column} ${lost}`;
        if (!shows(cell, conflict.lost) || quoted.has(key)) return [];
        return [...own].flatMap((kept) => {
          const rival = cellsOf(kept)[column] ?? cell;
          if (rival === cell || !shows(rival, conflict.kept)) return [];
          return [{ kept, lost, key, score: likeness(wordSet(kept), wordSet(lost)) }];
        });
      }),
    );
    const [best] = pairs.toSorted((a, b) => b.score - a.score);
    if (!best) return conflict;
    quoted.add(best.key);
    return { kept: best.kept.trim(), lost: best.lost.trim() };
  });
}

const cellsOf = (row: string): string[] => row.split(/(?<!\\)\|/u).map((cell) => cell.trim());

const shows = (cell: string, text: string): boolean => cell.replaceAll(/[*_`~]/gu, "") === text;
