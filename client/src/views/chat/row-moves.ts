/** Works out how the virtual list must treat changed rows so that the visible rows do not move. */
import { useState } from "react";
import type { Row } from "./rows.ts";

export interface Moves {
  /** A key for the list. It is incremented when the rows change at both ends, as after a jump. */
  readonly part: number;
  /** True if rows changed above the viewport. The list then keeps its distance from the end. */
  readonly shift: boolean;
}

/** @param firstInView the index of the first visible previous row, or undefined at the bottom. */
export function useMoves(rows: readonly Row[], firstInView: () => number | undefined): Moves {
  const [seen, setSeen] = useState({ rows, part: 0, shift: false });
  if (seen.rows === rows) return seen;
  const [first, last] = endsOf(rows);
  const ends = endsOf(seen.rows);
  const isShorter = ends.some((end) => !rows.some(({ key }) => key === end));
  const isOther = ends[0] !== first && ends[1] !== last && isShorter && seen.rows.length > 0;
  const added = rows.length - seen.rows.length;
  const above = addedAbove(seen.rows, rows, firstInView());
  // Late messages can arrive above and below at once. The list can compensate on one side only, so
  // pick the side with more.
  const isAbove =
    above === undefined ? last === ends[1] : Math.abs(added - above) < Math.abs(above);
  const now = { rows, part: isOther ? seen.part + 1 : seen.part, shift: added !== 0 && isAbove };
  setSeen(now);
  return now;
}

/** Counts the rows added above the first message from `from` on. Undefined if it is gone. */
function addedAbove(before: readonly Row[], now: readonly Row[], from: number | undefined) {
  if (from === undefined) return undefined;
  const was = before.findIndex(({ kind }, at) => at >= from && kind === "message");
  const is = now.findIndex(({ key }) => key === before[was]?.key);
  return is < 0 ? undefined : is - was;
}

/** Returns the keys of the first message and the last row. */
const endsOf = (rows: readonly Row[]) =>
  [rows.find(({ kind }) => kind === "message")?.key, rows.at(-1)?.key] as const;
