/** What a virtual list has to be told of new rows, so that those in view stay where they are. */
import { useState } from "react";
import type { Row } from "./rows.ts";

export interface Moves {
  /** Another one where the rows differ at both ends, as when somebody was led elsewhere. */
  readonly part: number;
  /** They differ by what stands above the view: the list keeps its distance from the end, not from the beginning. */
  readonly shift: boolean;
}

/** @param firstInView its index among the rows before; undefined for who is at the bottom. */
export function useMoves(rows: readonly Row[], firstInView: () => number | undefined): Moves {
  const [seen, setSeen] = useState({ rows, part: 0, shift: false });
  if (seen.rows === rows) return seen;
  const [first, last] = endsOf(rows);
  const ends = endsOf(seen.rows);
  const isShorter = ends.some((end) => !rows.some(({ key }) => key === end));
  const isOther = ends[0] !== first && ends[1] !== last && isShorter && seen.rows.length > 0;
  const added = rows.length - seen.rows.length;
  const above = addedAbove(seen.rows, rows, firstInView());
  // Late messages may come on both sides at once, and the list knows of one side only: the one with more.
  const isAbove =
    above === undefined ? last === ends[1] : Math.abs(added - above) < Math.abs(above);
  const now = { rows, part: isOther ? seen.part + 1 : seen.part, shift: added !== 0 && isAbove };
  setSeen(now);
  return now;
}

/** How many more rows stand above the first message from an index on; undefined if that is gone. */
function addedAbove(before: readonly Row[], now: readonly Row[], from: number | undefined) {
  if (from === undefined) return undefined;
  const was = before.findIndex(({ kind }, at) => at >= from && kind === "message");
  const is = now.findIndex(({ key }) => key === before[was]?.key);
  return is < 0 ? undefined : is - was;
}

/** Of the first message and the last. */
const endsOf = (rows: readonly Row[]) =>
  [rows.find(({ kind }) => kind === "message")?.key, rows.at(-1)?.key] as const;
