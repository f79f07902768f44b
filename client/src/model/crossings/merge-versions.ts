/** Merges all versions of one line that were written apart, and collects the changes that lose. */
import { type Edit, follows, totalOrder, type Version, versionAt } from "./edits.ts";
import type { Layout } from "./layout.ts";
import { type Contest, mergeWords, type Side } from "./merge-words.ts";
import { textOf, type Unit } from "./replay.ts";
import { type Change, changesOf, LineText } from "./word-changes.ts";

/** One writer's version of a range of the merged line, in which another's stands. */
export interface Loss {
  readonly name: string;
  readonly by: Edit | undefined;
  readonly against: Edit | undefined;
  readonly lost: readonly Unit[];
  readonly from: number;
  readonly to: number;
}

export interface MergedLine {
  readonly units: readonly Unit[];
  readonly losses: readonly Loss[];
}

/**
 * Merges one version after another in the total order, each from what it shares with those before.
 * @param heads the last edit of each side.
 * @param later the edits that no side includes. Their writers saw the text as Yjs combined it.
 */
export function mergeVersions(
  layout: Layout,
  line: readonly Unit[],
  heads: readonly Edit[],
  later: readonly Edit[],
): MergedLine {
  const merged: Edit[] = [];
  const isMerged: Version = (edit) => merged.some((head) => follows(head, edit));
  const isStillTyping = ({ run }: Edit): boolean => later.at(-1)?.run.prefix === run.prefix;
  let result: MergedLine = { units: [], losses: [] };

  /** @param tieWinner undefined if the version's writer had seen all that is merged. */
  const merge = (version: Version, tieWinner: Side | undefined): MergedLine => {
    const base = layout.inVersion(line, (edit) => version(edit) && isMerged(edit));
    const decided: (readonly [Contest, Side])[] = [];
    const units = mergeWords(base, result.units, layout.inVersion(line, version), {
      order: (a, b) => line.indexOf(a) - line.indexOf(b),
      decide(contest) {
        if (tieWinner === undefined) return continued(contest);
        const winner = contest.container ?? contest.writer ?? tieWinner;
        if (contest.container === undefined) decided.push([contest, winner]);
        return contest[winner];
      },
    });
    const versions = { ours: isMerged, theirs: version };
    const added = decided.map(([contest, winner]) => ({
      ...lossOf(layout, contest, winner, versions),
      ...rangeIn(units, contest[winner]),
    }));
    return { units, losses: [...movedLosses(result, units), ...added] };
  };
  for (const head of heads.toSorted(totalOrder)) {
    const version = versionAt(head);
    const tieWinner = merged.some(isStillTyping) && !isStillTyping(head) ? "ours" : "theirs";
    if (merged.length === 0) result = { units: layout.inVersion(line, version), losses: [] };
    else result = merge(version, merged.every(version) ? undefined : tieWinner);
    merged.push(head);
  }
  return later.length > 0 ? merge(() => true, undefined) : result;
}

function rangeIn(units: readonly Unit[], part: readonly Unit[]): Pick<Loss, "from" | "to"> {
  const own = new Set(part);
  const isOwn = (unit: Unit): boolean => own.has(unit);
  return { from: Math.max(0, units.findIndex(isOwn)), to: units.findLastIndex(isOwn) + 1 };
}

/**
 * A writer who changed the combined text has decided it. One who only went on typing their own
 * word, as the other's edit arrived, has not.
 */
function continued({ base, ours, theirs }: Contest): readonly Unit[] {
  const [before, kept, now] = [new Set(base), new Set(ours), new Set(theirs)];
  const continues = (unit: Unit, at: number): boolean => {
    const left = theirs[at - 1];
    const isOwn = left?.inserter?.run.prefix === unit.inserter?.run.prefix;
    return left !== undefined && isOwn && (kept.has(left) || !before.has(left));
  };
  const isTyping =
    base.every((unit) => now.has(unit)) &&
    ours.every((unit) => before.has(unit)) &&
    theirs.every((unit, at) => before.has(unit) || continues(unit, at));
  return isTyping ? theirs.filter((unit) => kept.has(unit) || !before.has(unit)) : theirs;
}

/** When text that had won is replaced in turn, the changes that lost to it apply to its replacement. */
function movedLosses({ units, losses }: MergedLine, now: readonly Unit[]): readonly Loss[] {
  const changes = losses.length > 0 ? changesOf(new LineText(units), now) : [];
  const growthOf = (some: readonly Change[]): number =>
    some.reduce((sum, { from, to, added }) => sum + added.length - (to - from), 0);
  return losses.map((loss) => {
    const inside = changes.filter(({ from, to }) => from < loss.to && to > loss.from);
    const from = Math.min(loss.from, inside[0]?.from ?? Infinity);
    const to = Math.max(loss.to, inside.at(-1)?.to ?? 0);
    const shift = growthOf(changes.filter((change) => change.to <= loss.from));
    const lost = [...units.slice(from, loss.from), ...loss.lost, ...units.slice(loss.to, to)];
    return { ...loss, lost, from: from + shift, to: to + shift + growthOf(inside) };
  });
}

/** It is named after its newest character, so a longer version of one change gets another name. */
function lossOf(
  layout: Layout,
  contest: Contest,
  winner: Side,
  versions: Readonly<Record<Side, Version>>,
): Omit<Loss, "from" | "to"> {
  const before = new Set(contest.base);
  const traceOf = (side: Side): { readonly unit?: Unit; readonly edit?: Edit | undefined } => {
    const has = new Set(contest[side]);
    const [unit] = contest[side]
      .filter((each) => !before.has(each))
      .flatMap((each) => layout.copiesOf(each).slice(0, 1))
      .filter(({ inserter }) => inserter !== undefined)
      .toSorted((a, b) => totalOrder(b.inserter as Edit, a.inserter as Edit) || b.clock - a.clock);
    if (unit !== undefined) return { unit, edit: unit.inserter };
    const copies = layout.copiesOf(
      contest.base.find((each) => !has.has(each)) ?? (contest.base[0] as Unit),
    );
    return {
      unit: copies[0] as Unit,
      edit: copies.flatMap((each) => each?.deleters ?? []).findLast(versions[side]),
    };
  };
  const loser = winner === "ours" ? "theirs" : "ours";
  const { unit, edit } = traceOf(loser);
  const lost = contest[loser];
  return {
    name: `${unit?.client}:${unit?.clock}/${edit?.run.replica?.slice(0, 8) ?? ""}/${textOf(lost).length}`,
    by: edit,
    against: traceOf(winner).edit,
    lost,
  };
}
