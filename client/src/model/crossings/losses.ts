/** Names the changes that lose, and tracks the ranges that they would replace. */
import { crc32 } from "@skein/shared/bytes/crc32.ts";
import { nameOf } from "../history/cuts.ts";
import { newestIn, onlyIn, originalsOf } from "./contests.ts";
import type { Edit, Version } from "./edits.ts";
import type { Family, Letter } from "./families.ts";
import type { Contest, Side } from "./merge-words.ts";
import { textOf, type Unit } from "./replay.ts";
import { Revision, Wording } from "./revision.ts";

/** One writer's version of a range of the merged text, in which another's stands. */
export interface Loss {
  readonly name: string;
  readonly by: Edit | undefined;
  readonly against: Edit | undefined;
  readonly lost: readonly Letter[];
  readonly from: number;
  readonly to: number;
}

export interface Merged {
  readonly letters: readonly Letter[];
  readonly losses: readonly Loss[];
}

/** The longest run of `letters` that belongs to `part`. */
export function rangeIn(
  letters: readonly Letter[],
  part: readonly Letter[],
): Pick<Loss, "from" | "to"> {
  const own = originalsOf(part);
  let [longest, from] = [{ from: 1, to: 1 }, 0];
  for (const [at, { original }] of letters.entries()) {
    if (!own.has(original)) from = at + 1;
    else if (at + 1 - from > longest.to - longest.from) longest = { from, to: at + 1 };
  }
  return longest;
}

/** When text that had won is replaced in turn, the changes that lost to it apply to its replacement. */
export function movedLosses({ letters, losses }: Merged, now: readonly Letter[]): readonly Loss[] {
  if (losses.length === 0) return [];
  const { changes } = new Revision(new Wording(letters), new Wording(now), { trims: false });
  return losses.map((loss) => {
    const inside = changes.filter(({ from, to }) => from < loss.to && to > loss.from);
    const from = Math.min(loss.from, ...inside.map((change) => change.from));
    const to = Math.max(loss.to, ...inside.map((change) => change.to));
    const lost = [...letters.slice(from, loss.from), ...loss.lost, ...letters.slice(loss.to, to)];
    return {
      ...loss,
      lost,
      ...rangeIn(now, [...letters.slice(from, to), ...inside.flatMap(({ added }) => added)]),
    };
  });
}

/** Its name has its text and its newest character. If it only deletes, its range takes that one's place. */
export function lossOf(
  family: Family,
  contest: Contest,
  winner: Side,
  versions: Readonly<Record<Side, Version>>,
): Omit<Loss, "from" | "to"> {
  const traceOf = (side: Side): { readonly added?: Unit; readonly edit: Edit | undefined } => {
    const added = newestIn(contest, side);
    if (added !== undefined) return { added, edit: added.inserter };
    const [unit] = onlyIn(contest.base, contest[side]);
    const deleters = unit ? family.copiesOf(unit).flatMap((each) => each.deleters) : [];
    return { edit: deleters.findLast(versions[side]) };
  };
  const loser = winner === "ours" ? "theirs" : "ours";
  const [own, other, lost] = [traceOf(loser), traceOf(winner), contest[loser]];
  const ends = own.added ? [own.added] : [other.added, contest.base[0]?.original];
  const texts = (own.added ? [lost] : [contest.base, lost]).map(textOf).join("\n");
  const name = [
    ...ends.map((unit) => unit && nameOf(unit)),
    crc32(new TextEncoder().encode(texts)),
  ].join("/");
  return { name, by: own.edit, against: other.edit, lost };
}
