/** Sorts a note's edits by how they relate to two that were made apart. */
import { type Edit, follows, type Pair } from "./edits.ts";
import { isIn, type Unit } from "./replay.ts";

export type Side = 0 | 1;

/** `base`: both writers had it. `later`: its writer had both edits. `apart`: it crossed both. */
type Role = Side | "base" | "later" | "apart";

/** @param edit undefined for one that a snapshot has replaced. */
export function roleOf(sides: Pair, edit: Edit | undefined): Role {
  if (edit === undefined) return "base";
  const [inFirst, inSecond] = [follows(sides[0], edit), follows(sides[1], edit)];
  if (inFirst) return inSecond ? "base" : 0;
  if (inSecond) return 1;
  return sides.every((head) => follows(edit, head)) ? "later" : "apart";
}

/** Whether the line has this unit in the version of one side, or in the one that both started from. */
export const isInVersion = (unit: Unit, sides: Pair, version: Side | "base"): boolean =>
  isIn((edit) => ["base", version].includes(roleOf(sides, edit)), unit);
