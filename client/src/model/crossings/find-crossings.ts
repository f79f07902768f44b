/** Works out what a note needs after edits that were made apart (docs/design/concurrent-editing.md). */
import type { ReplicaId } from "@skein/shared/id/id.ts";
import type { SuggestedRun } from "@skein/shared/note/suggestions.ts";
import type * as Y from "yjs";
import type { CharId } from "../history/cuts.ts";
import { crossedAttribute, crossedLinks } from "./crossed-links.ts";
import type { Crossing } from "./crossing.ts";
import { areApart, type Edit, follows, headsOf, type Pair, startsFrom } from "./edits.ts";
import { type Family, Layout } from "./layout.ts";
import { Formatting, type LineEdit, type Splice, splicesOf } from "./line-edit.ts";
import type { MergeInput } from "./merge-input.ts";
import { type Loss, mergeVersions } from "./merge-versions.ts";
import { type Replay, textOf, type Unit } from "./replay.ts";
import { isLine, Suspects } from "./suspects.ts";

/** A change that lost, with its range in the merged line. */
export interface LostChange {
  readonly name: string;
  readonly line: CharId;
  readonly from: number;
  readonly to: number;
  readonly replaced: string;
  readonly runs: readonly SuggestedRun[];
  readonly by: ReplicaId | undefined;
  readonly against: ReplicaId | undefined;
}

export interface Findings {
  /** Every line that is merged, whether or not its text changes. */
  readonly lines: readonly LineEdit[];
  readonly lost: readonly LostChange[];
  /** The links and attachments that both sides changed. */
  readonly values: readonly Crossing[];
  /** The devices whose edits crossed. */
  readonly writers: readonly ReplicaId[];
}

export function findCrossings(replay: Replay, { vector }: Pick<MergeInput, "vector">): Findings {
  const suspects = new Suspects(replay);
  const layout = new Layout(replay, suspects.lines);
  const formatting = new Formatting(replay);
  const canJudge = (pair: Pair): boolean => pair.every(({ run }) => startsFrom(run, vector));
  const values = suspects.pairs
    .filter(canJudge)
    .flatMap((pair) => suspects.attributes.flatMap((item) => crossedAttribute(item, replay, pair)));
  const [lines, lost, crossed]: [LineEdit[], LostChange[], Pair[]] = [[], [], []];
  for (const family of layout.families) {
    const stored = [...family.lines.keys()];
    const edits = editsIn(replay, stored);
    const pairs = suspects.openPairs(stored, edits);
    if (
      pairs.length === 0 ||
      !pairs.every(canJudge) ||
      !stored.every((line) => isPlain(replay, line))
    )
      continue;
    const links = stored.flatMap((line) => crossedLinks(replay.unitsOf(line), pairs));
    const merged = mergeFamily({ replay, layout, formatting }, family, pairs, edits);
    const isChanged =
      merged.lost.length > 0 || merged.lines.some(({ splices }) => splices.length > 0);
    if (isChanged) lines.push(...merged.lines);
    if (isChanged || links.length > 0) crossed.push(...pairs);
    lost.push(...merged.lost);
    values.push(...links);
  }
  const all = crossed.length > 0 || values.length === 0 ? crossed : suspects.pairs;
  return {
    lines,
    lost,
    values: [...new Map(values.map((each) => [each.name, each])).values()],
    writers: [...new Set(all.flat().flatMap(({ run }) => run.replica ?? []))],
  };
}

function editsIn(replay: Replay, lines: readonly Y.XmlText[]): readonly Edit[] {
  const edits = new Set<Edit>();
  for (const line of lines)
    for (let item = line._start; item !== null; item = item.right)
      for (const edit of replay.editsOf(item)) edits.add(edit);
  return [...edits].toSorted((a, b) => a.number - b.number);
}

const visibleIn = (replay: Replay, line: Y.XmlText): readonly Unit[] =>
  replay.unitsOf(line).filter(({ isVisible, text }) => isVisible && text !== "");

/** Other kinds of editors embed objects in a text. */
const isPlain = (replay: Replay, line: Y.XmlText): boolean =>
  isLine(line) && visibleIn(replay, line).length === line.length;

interface Readers {
  readonly replay: Replay;
  readonly layout: Layout;
  readonly formatting: Formatting;
}

function mergeFamily(
  { replay, layout, formatting }: Readers,
  family: Family,
  pairs: readonly Pair[],
  edits: readonly Edit[],
): Pick<Findings, "lines" | "lost"> {
  const heads = sidesOf(pairs);
  const later = edits.filter((edit) => !heads.some((head) => follows(head, edit)));
  const merged = Array.from(family.lines, ([text, all]) => {
    const { units, losses } = mergeVersions(layout, all, heads, later);
    const visible = visibleIn(replay, text);
    const line = (text._item as Y.Item).id;
    return { line, units, losses, visible, splices: splicesOf(visible, units) };
  });
  // Editors delete one of two visible copies, so only a character that shows nowhere else is a source.
  const shown = new Set(merged.flatMap(({ visible, splices }) => keptIn(visible, splices)));
  const sourceOf = (unit: Unit): CharId | undefined => {
    if (unit.client < 0 || layout.copiesOf(unit).some((each) => shown.has(each))) return undefined;
    shown.add(unit);
    return unit;
  };
  return {
    lines: merged.map(({ line, visible, splices }) => ({
      line,
      expected: visible,
      splices: splices.map(({ at, removed, added }) => ({
        at,
        removed,
        runs: formatting.runsOf(added),
        sources: added.map(sourceOf),
      })),
    })),
    lost: merged.flatMap(({ line, units, losses }) =>
      losses.flatMap((loss) => lostChange(loss, line, units, formatting)),
    ),
  };
}

/** Leaves out an edit that a later one continues, unless that one's writer saw it cross another. */
function sidesOf(pairs: readonly Pair[]): readonly Edit[] {
  const heads = headsOf(pairs.flat());
  const continues = (later: Edit, head: Edit): boolean =>
    later !== head &&
    follows(later, head) &&
    !heads.some((each) => areApart(each, head) && follows(later, each));
  return heads.filter((head) => !heads.some((later) => continues(later, head)));
}

function keptIn(visible: readonly Unit[], splices: readonly Splice[]): readonly Unit[] {
  const removed = new Set(
    splices.flatMap(({ at, removed: count }) => visible.slice(at, at + count)),
  );
  return visible.filter((unit) => !removed.has(unit));
}

/** Empty if the line has come to read as the losing side wrote it. */
function lostChange(
  { name, by, against, lost, from, to }: Loss,
  line: CharId,
  units: readonly Unit[],
  formatting: Formatting,
): readonly LostChange[] {
  const replaced = textOf(units.slice(from, to));
  if (replaced === textOf(lost)) return [];
  const runs = formatting.runsOf(lost);
  return [
    { name, line, from, to, replaced, runs, by: by?.run.replica, against: against?.run.replica },
  ];
}
