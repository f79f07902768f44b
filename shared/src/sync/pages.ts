/** Splits long sorted lists across frames, and tracks the key range that each frame covers. */
import { limits } from "../protocol/limits.ts";

/** Sorts the rows into pages of `rowsMax`. A shorter page, possibly empty, marks the end. */
export function pages<Row>(rows: readonly Row[], keyOf: (row: Row) => string): Row[][] {
  const sorted = [...rows].sort((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
  const split: Row[][] = [];
  for (let at = 0; at <= sorted.length; at += limits.rowsMax) {
    split.push(sorted.slice(at, at + limits.rowsMax));
  }
  return split;
}

/** Follows a received list. `next` returns a test for whether a key is in that page's range. */
export class Pages {
  #after = "";
  complete = true;

  next<Row>(rows: readonly Row[], keyOf: (row: Row) => string): (key: string) => boolean {
    const after = this.#after;
    const last = rows[rows.length - 1];
    this.complete = rows.length < limits.rowsMax;
    this.#after = this.complete || last === undefined ? "" : keyOf(last);
    const upTo = this.#after;
    return (key) => key > after && (upTo === "" || key <= upTo);
  }
}
