/** Orders and groups cells: in the reader's language, with misfits and then empty cells last. */
import { compareText } from "../../language/format.ts";
import { wallMsOf } from "./formats.ts";
import type { Cell, CellValue, Column } from "./list.ts";

export interface SortKey {
  /** 0 for a value that fits, 1 for one that does not, 2 for none. The direction does not change it. */
  readonly rank: number;
  readonly value: number | string;
}

export const noKey: SortKey = { rank: 2, value: 0 };

export function sortKeyOf(cell: Cell, { type, choices }: Column): SortKey {
  const { number, date, isChecked, items, text } = cell;
  if (isChecked !== undefined) return { rank: 0, value: Number(isChecked) };
  if (items.length === 0) return noKey;
  if (!cell.fits) return { rank: 1, value: text };
  if (type === "choice")
    return { rank: 0, value: choices.findIndex(({ value }) => value === items[0]?.value) };
  return { rank: 0, value: number ?? (date === undefined ? text : wallMsOf(date)) };
}

export function compareKeys(a: SortKey, b: SortKey, isDescending: boolean): number {
  if (a.rank !== b.rank || a.value === b.value) return a.rank - b.rank;
  const order =
    typeof a.value === "number" && typeof b.value === "number"
      ? a.value - b.value
      : compareText(String(a.value), String(b.value));
  return isDescending ? -order : order;
}

/** Equal for cells that mean the same, however they are spelled. */
export function groupKeyOf({ number, date, isChecked, items }: Cell): string {
  const meanings = items.map(({ member, value }) => member ?? value);
  return JSON.stringify(isChecked ?? number ?? date ?? meanings.toSorted());
}

/** The values for which a board has a lane even if no row has them. */
export function laneValuesOf({ type, choices }: Column): CellValue[] {
  if (type === "checkbox") return ["false", "true"];
  const values = type === "choice" || type === "choices" ? choices.map(({ value }) => value) : [];
  return [...values.map((value) => (type === "choices" ? [value] : value)), ""];
}
