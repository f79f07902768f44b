/**
 * Merges two versions of a line. Where both changed the same words, one side's whole version of
 * them stands, so the result has no word that nobody wrote.
 */
import { needsSpace, wordBoundaries } from "../content/word-boundaries.ts";
import { textOf, type Unit } from "./replay.ts";
import { type Change, changesOf, LineText } from "./word-changes.ts";

export type Side = "ours" | "theirs";

/** A range that both sides changed, in each of the three versions. */
export interface Contest extends Readonly<Record<Side | "base", readonly Unit[]>> {
  /** The side whose version contains the other's changes, if there is one. */
  readonly container: Side | undefined;
  /** The side that wrote words, if the other only deleted. */
  readonly writer: Side | undefined;
}

export interface MergeRules {
  /** Returns the units that take the contested range's place. */
  readonly decide: (contest: Contest) => readonly Unit[];
  /** Sorts two additions at one place. */
  readonly order: (a: Unit, b: Unit) => number;
}

interface SideChange extends Change {
  /** Undefined for the outcome of a contest. */
  readonly side: Side | undefined;
}

export function mergeWords(
  baseUnits: readonly Unit[],
  ours: readonly Unit[],
  theirs: readonly Unit[],
  { decide, order }: MergeRules,
): readonly Unit[] {
  const base = new LineText(baseUnits);
  const ourChanges = changesOf(base, ours);
  if (ourChanges.length === 0) return theirs;
  const changes = [
    ...ourChanges.map((change): SideChange => ({ ...change, side: "ours" })),
    ...changesOf(base, theirs).map((change): SideChange => ({ ...change, side: "theirs" })),
  ];
  const byPlace = (a: Change, b: Change): number =>
    a.from - b.from ||
    a.to - b.to ||
    (a.added[0] && b.added[0] ? order(a.added[0], b.added[0]) : 0);
  const standing = collisionsIn(base, changes.toSorted(byPlace)).map((group): SideChange => {
    if (group.length === 1) return group[0] as SideChange;
    return { ...extentOf(group), added: decide(contestOf(base, group)), side: undefined };
  });
  return joined(baseUnits, standing.toSorted(byPlace));
}

const hasWords = (text: string): boolean => text.trim() !== "";
const adds = ({ added }: Change): boolean => hasWords(textOf(added));

const extentOf = (changes: readonly Change[]): Pick<Change, "from" | "to"> => ({
  from: changes.reduce((least, { from }) => Math.min(least, from), Infinity),
  to: changes.reduce((most, { to }) => Math.max(most, to), 0),
});

/** A range of the base with some of one side's changes. */
function applied(
  base: LineText,
  { from, to }: Pick<Change, "from" | "to">,
  changes: readonly Change[],
): readonly Unit[] {
  return [
    ...changes.flatMap((change, at) => [
      ...base.units.slice(changes[at - 1]?.to ?? from, change.from),
      ...change.added,
    ]),
    ...base.units.slice(changes.at(-1)?.to ?? from, to),
  ];
}

/** Groups the changes that collide, directly or through others. They are sorted by their start. */
function collisionsIn(base: LineText, changes: readonly SideChange[]): readonly SideChange[][] {
  const groups = new Map<SideChange, SideChange[]>();
  let near: readonly SideChange[] = [];
  for (const change of changes) {
    near = near.filter(({ to }) => !hasWords(base.text.slice(to, change.from)));
    const rivals = near.filter((each) => each.side !== change.side && collide(base, each, change));
    const group = [...new Set(rivals.flatMap((rival) => groups.get(rival) ?? [])), change];
    for (const each of group) groups.set(each, group);
    near = [...near, change];
  }
  return [...new Set(groups.values())].map((group) => group.toSorted((a, b) => a.from - b.from));
}

/** @param first does not start after `second`, and at most whitespace lies between them. */
function collide(base: LineText, first: Change, second: Change): boolean {
  const extent = extentOf([first, second]);
  const [one, other] = [first, second].map((each) => textOf(applied(base, extent, [each])));
  if (one === other) return true;
  const between = (from: number, to: number): boolean => hasWords(base.text.slice(from, to));
  if (second.from < second.to)
    return between(second.from, Math.min(first.to, second.to)) && (adds(first) || adds(second));
  if (first.from === first.to)
    return adds(first) && adds(second) && (contains(first, second) || contains(second, first));
  // A whole sentence still makes sense when the text around it is deleted.
  if (!adds(first) && /[.!?。！？]\s*$/u.test(textOf(second.added))) return false;
  return between(first.from, second.from) && between(second.to, first.to);
}

/** Whether `outer` adds all the words that `inner` adds. */
function contains(outer: Change, inner: Change): boolean {
  const [text, sought] = [textOf(outer.added), textOf(inner.added).trim()];
  const isBoundary = wordBoundaries(text);
  for (let at = text.indexOf(sought); at >= 0; at = text.indexOf(sought, at + 1))
    if (isBoundary(at) && isBoundary(at + sought.length)) return true;
  return false;
}

function contestOf(base: LineText, group: readonly SideChange[]): Contest {
  const extent = extentOf(group);
  const changes = (wanted: Side): readonly Change[] => group.filter(({ side }) => side === wanted);
  const [ours, theirs] = [changes("ours"), changes("theirs")];
  const [ourUnits, theirUnits] = [applied(base, extent, ours), applied(base, extent, theirs)];
  const removes = ({ from, to }: Change): boolean => hasWords(base.text.slice(from, to));
  const isPartOf = (inner: Change, outer: Change): boolean =>
    removes(inner)
      ? adds(inner) && outer.from <= inner.from && inner.to <= outer.to && contains(outer, inner)
      : contains(outer, inner);
  const includes = (outer: readonly Change[], inner: readonly Change[]): boolean =>
    inner.every((change) => outer.some((each) => isPartOf(change, each)));
  const sideIf = (isTheirs: boolean, isOurs: boolean): Side | undefined => {
    if (isTheirs) return "theirs";
    return isOurs ? "ours" : undefined;
  };
  const isSame = textOf(ourUnits) === textOf(theirUnits);
  return {
    base: base.units.slice(extent.from, extent.to),
    ours: ourUnits,
    theirs: theirUnits,
    container: sideIf(isSame || includes(theirs, ours), includes(ours, theirs)),
    writer: sideIf(!ours.some(adds), !theirs.some(adds)),
  };
}

/** Applies changes that do not collide. Where two meet, exactly one space separates their words. */
function joined(base: readonly Unit[], changes: readonly SideChange[]): readonly Unit[] {
  const units: Unit[] = [];
  let at = 0;
  /** Whether the end of `units` and what comes next were neighbours in no version. */
  let isNewJoint = false;
  const append = (piece: readonly Unit[]): void => {
    const [left, right] = [units.at(-1), piece[0]];
    if (right === undefined) return;
    if (isNewJoint && left?.text === " " && right.text === " ") units.pop();
    else if (isNewJoint && left && needsSpace(left.text, right.text)) units.push(spaceAfter(left));
    isNewJoint = false;
    for (const unit of piece) units.push(unit);
  };
  for (const [index, { from, to, added }] of changes.entries()) {
    append(base.slice(at, from));
    isNewJoint ||= index > 0 && from <= at;
    append(added);
    isNewJoint ||= to < at;
    at = Math.max(at, to);
  }
  append(base.slice(at));
  return units;
}

/** A character that no edit has written. */
const spaceAfter = ({ line }: Unit): Unit => ({
  client: -1,
  clock: -1,
  line,
  text: " ",
  marker: undefined,
  isVisible: false,
  inserter: undefined,
  deleters: [],
});
