/** Works out what a note needs after edits that were made apart (docs/design/concurrent-editing.md). */
import type { ReplicaId } from "@skein/shared/id/id.ts";
import type { SuggestedRun } from "@skein/shared/note/suggestions.ts";
import type * as Y from "yjs";
import type { CharId } from "../history/cuts.ts";
import { crossedAttribute, crossedLinks } from "./crossed-links.ts";
import type { Crossing } from "./crossing.ts";
import { type Edit, follows, type Pair, startsFrom } from "./edits.ts";
import { familiesOf, type Family, type Letter } from "./families.ts";
import { Formatting } from "./formatting.ts";
import { type LineEdit, type Splice, splicesOf } from "./line-edit.ts";
import type { MergeInput } from "./merge-input.ts";
import type { Loss, Merged } from "./losses.ts";
import { VersionMerger } from "./merge-versions.ts";
import { standingAcceptances } from "./repeated-text.ts";
import { type Replay, textOf, type Unit } from "./replay.ts";
import { isLine, Suspects } from "./suspects.ts";

/** A change that lost, with its range in the merged line. */
export interface LostChange {
  readonly name: string;
  readonly line: CharId;
  readonly from: number;
  readonly to: number;
  /** The text that stands. Its formatting may have been deleted with the losing side's text. */
  readonly standing: readonly SuggestedRun[];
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
  /** The number of the last edit that was made in these lines after they crossed. */
  readonly lastLater?: number | undefined;
}

export function findCrossings(replay: Replay, { vector }: Pick<MergeInput, "vector">): Findings {
  const suspects = new Suspects(replay);
  const canJudge = (pair: Pair): boolean => pair.every(({ run }) => startsFrom(run, vector));
  const values = suspects.pairs
    .filter(canJudge)
    .flatMap((pair) => suspects.attributes.flatMap((item) => crossedAttribute(item, replay, pair)));
  const [lines, lost, crossed]: [LineEdit[], LostChange[], Pair[]] = [[], [], []];
  const standingFor = standingAcceptances(replay);
  let lastLater: number | undefined;
  for (const family of familiesOf(replay, suspects.lines)) {
    const stored = family.lines;
    const edits = suspects.editsIn(stored);
    const pairs = suspects.openPairs(edits, stored);
    if (
      pairs.length === 0 ||
      !pairs.every(canJudge) ||
      !stored.every((line) => isPlain(replay, line))
    )
      continue;
    if (suspects.isEndless(edits, stored)) continue;
    const links = stored.flatMap((line) => crossedLinks(replay.unitsOf(line), pairs));
    const merger = new VersionMerger(
      family,
      edits,
      (some) => suspects.openPairs(some, stored),
      standingFor,
    );
    const merged = findingsOf(
      replay,
      family,
      merger.merged(() => true),
    );
    lines.push(...merged.lines);
    if (merged.lines.length > 0 || links.length > 0) crossed.push(...pairs);
    const last = edits.at(-1) as Edit;
    if (merged.lines.length > 0 && pairs.some((pair) => pair.every((side) => follows(last, side))))
      lastLater = Math.max(lastLater ?? 0, last.number);
    lost.push(...merged.lost);
    values.push(...links);
  }
  const all = crossed.length > 0 || values.length === 0 ? crossed : suspects.pairs;
  return {
    lines,
    lost,
    lastLater,
    values: [...new Map(values.map((each) => [each.name, each])).values()],
    writers: [...new Set(all.flat().flatMap(({ run }) => run.replica ?? []))],
  };
}

/** Other kinds of editors embed objects in a text. */
const isPlain = (replay: Replay, line: Y.XmlText): boolean =>
  isLine(line) &&
  replay
    .unitsOf(line)
    .reduce((sum, { isVisible, text }) => sum + (isVisible ? text.length : 0), 0) === line.length;

function findingsOf(
  replay: Replay,
  family: Family,
  { letters, losses }: Merged,
): Pick<Findings, "lines" | "lost"> {
  const formatting = new Formatting(replay);
  const now = family.inVersion(() => true);
  const ranges = family.rangesIn(now);
  const merged = family.rangesIn(letters).map(([from, to], at) => {
    const text = family.lines[at] as Y.XmlText;
    const visible = now.slice(...(ranges[at] ?? []));
    const expected = visible.map(({ unit }) => unit);
    const splices = splicesOf(visible, letters.slice(from, to));
    return { line: (text._item as Y.Item).id, from, to, expected, splices };
  });
  if (losses.length === 0 && merged.every(({ splices }) => splices.length === 0))
    return { lines: [], lost: [] };
  // A version has each character once, so one that shows elsewhere cannot be a source.
  let shown: Set<Unit | undefined> | undefined;
  const sourceOf = ({ unit }: Letter): CharId | undefined => {
    const originalOf = (each: Unit): Unit | undefined => family.copiesOf(each)[0];
    shown ??= new Set(
      merged.flatMap(({ expected, splices }) => keptIn(expected, splices)).map(originalOf),
    );
    if (unit.client < 0 || shown.has(originalOf(unit))) return undefined;
    shown.add(originalOf(unit));
    return unit;
  };
  const lostChange = ({ name, by, against, lost, from, to }: Loss): readonly LostChange[] => {
    const within = merged.find((each) => from <= each.to);
    const replaced = textOf(letters.slice(from, to));
    if (within === undefined || replaced === textOf(lost)) return [];
    const range = { line: within.line, from: from - within.from, to: to - within.from };
    return [
      {
        name,
        ...range,
        standing: formatting.runsOf(letters.slice(from, to)),
        runs: formatting.runsOf(lost),
        by: by?.run.replica,
        against: against?.run.replica,
      },
    ];
  };
  return {
    lines: merged.map(({ line, expected, splices }) => ({
      line,
      expected,
      splices: splices.map(({ at, removed, added }) => ({
        at,
        removed,
        runs: formatting.runsOf(added),
        sources: added.map(sourceOf),
      })),
    })),
    lost: [...new Map(losses.map((loss) => [loss.name, loss])).values()].flatMap(lostChange),
  };
}

function keptIn<T>(visible: readonly T[], splices: readonly Splice[]): readonly T[] {
  const removed = new Set(
    splices.flatMap(({ at, removed: count }) => visible.slice(at, at + count)),
  );
  return visible.filter((each) => !removed.has(each));
}
