/** Names the changes that lose, and tracks the ranges that they would replace. */
import { crc32 } from "@skein/shared/bytes/crc32.ts";
import { nameOf } from "../history/cuts.ts";
import { newestIn, onlyIn, originalsOf } from "./contests.ts";
import type { Edit, Version } from "./edits.ts";
import type { Family, Letter } from "./families.ts";
import type { Contest, Side } from "./merge-words.ts";
import { textOf, type Unit } from "./replay.ts";
import { type Change, Revision, Wording } from "./revision.ts";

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

/**
 * Puts a loss on the text that stands. If a move has divided that text, the longest part gets it,
 * and each other part gets a deletion.
 */
export function placed(
  loss: Omit<Loss, "from" | "to">,
  letters: readonly Letter[],
  standing: readonly Letter[],
): readonly Loss[] {
  const isStanding = matching(standing, letters);
  const parts: { readonly from: number; to: number }[] = [];
  for (let at = 0; at < letters.length; at++) {
    if (!isStanding(letters[at] as Letter)) continue;
    const last = parts.at(-1);
    if (last?.to === at) last.to++;
    else parts.push({ from: at, to: at + 1 });
  }
  const [longest = { from: 1, to: 1 }, ...others] = parts
    .filter(({ from, to }) => parts.length === 1 || textOf(letters.slice(from, to)).trim() !== "")
    .toSorted((a, b) => b.to - b.from - (a.to - a.from));
  const deletions = others.map((part, at) => ({
    ...loss,
    ...part,
    name: `${loss.name}+${at}`,
    lost: [],
  }));
  return [{ ...loss, ...longest }, ...deletions];
}

/**
 * Finds `sought` among `letters`, or else their copies. A character is there twice if one side has
 * changed its word in place and the other has moved and changed it.
 */
function matching(
  sought: readonly Letter[],
  letters: readonly Letter[],
): (letter: Letter) => boolean {
  const units = new Set(sought.map(({ unit }) => unit));
  const found = originalsOf(letters.filter(({ unit }) => units.has(unit)));
  const copied = originalsOf(sought.filter(({ original }) => !found.has(original)));
  return ({ unit, original }) => units.has(unit) || copied.has(original);
}

/** When text that had won is replaced in turn, the changes that lost to it apply to its replacement. */
export function movedLosses({ letters, losses }: Merged, now: readonly Letter[]): readonly Loss[] {
  if (losses.length === 0) return [];
  const { changes } = new Revision(new Wording(letters), new Wording(now), { trims: false });
  return losses.flatMap((loss) => {
    const writerOf = (letter: Letter | undefined): unknown => letter?.original.inserter?.run.prefix;
    // Typing that goes on at the end of the text that stands is part of that version.
    const goesOn = ({ from, to, added }: Change): boolean =>
      from === loss.to &&
      to === from &&
      writerOf(added[0]) === loss.against?.run.prefix &&
      writerOf(letters[from - 1]) === writerOf(added[0]);
    const inside = changes.filter(
      (change) => (change.from < loss.to && change.to > loss.from) || goesOn(change),
    );
    const from = Math.min(loss.from, ...inside.map((change) => change.from));
    const to = Math.max(loss.to, ...inside.map((change) => change.to));
    const lost = [...letters.slice(from, loss.from), ...loss.lost, ...letters.slice(loss.to, to)];
    return placed({ ...loss, lost }, now, [
      ...letters.slice(from, to),
      ...inside.flatMap(({ added }) => added),
    ]);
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
