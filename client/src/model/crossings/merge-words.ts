/**
 * Merges two versions of a text. Where both changed the same words, one side's whole version of
 * them stands, so the result has no word that nobody wrote.
 */
import { needsSpace, wordBoundaries } from "../content/word-boundaries.ts";
import { arrange, spaceAfter } from "./arrange.ts";
import type { Letter } from "./families.ts";
import { textOf } from "./replay.ts";
import { type Change, Revision, Wording } from "./revision.ts";

export type Side = "ours" | "theirs";

/** A range that both sides changed, in each of the three versions. */
export interface Contest extends Readonly<Record<Side | "base", readonly Letter[]>> {
  /** The side whose version contains the other's changes, if there is one. */
  readonly container: Side | undefined;
  /** The side that wrote words, if the other only deleted. */
  readonly writer: Side | undefined;
}

interface SideChange extends Change {
  readonly side: Side;
}

type Range = Pick<Change, "from" | "to">;

/** @param decide returns the letters that take a contested range's place. */
export function mergeWords(
  versions: Readonly<Record<Side | "base", readonly Letter[]>>,
  decide: (contest: Contest) => readonly Letter[],
): readonly Letter[] {
  const [base, ours, theirs] = [
    new Wording(versions.base),
    new Wording(versions.ours),
    new Wording(versions.theirs),
  ];
  if (ours.text === theirs.text || ours.text === base.text) return theirs.letters;
  if (theirs.text === base.text) return ours.letters;
  const revisions = { ours: new Revision(base, ours), theirs: new Revision(base, theirs) };
  const changes = (["ours", "theirs"] as const).flatMap((side) =>
    revisions[side].changes.map((change): SideChange => ({ ...change, side })),
  );
  const standing = collisionsIn(base, changes.toSorted(inOrder)).map((group): Change => {
    const first = group[0] as Change;
    if (group.length === 1) return first;
    const { anchor } = group.find(({ from, to }) => base.hasWords(from, to)) ?? first;
    return { ...extentOf(group), added: decide(contestOf(base, group)), anchor };
  });
  const wereNeighbours = (left: Letter, right: Letter): boolean =>
    [base, ours, theirs].some(
      (each) => each.indexOf(left) >= 0 && each.indexOf(left) + 1 === each.indexOf(right),
    );
  return arrange(
    base,
    [revisions.theirs, revisions.ours],
    standing.toSorted(inOrder),
    wereNeighbours,
  );
}

/** Two additions at one place keep the order that Yjs gave them. */
const inOrder = (a: Change, b: Change): number =>
  a.from - b.from ||
  a.to - b.to ||
  a.anchor - b.anchor ||
  (a.added[0]?.place ?? 0) - (b.added[0]?.place ?? 0);

const adds = ({ added }: Change): boolean => textOf(added).trim() !== "";

const extentOf = (changes: readonly Change[]): Range => ({
  from: changes.reduce((least, { from }) => Math.min(least, from), Infinity),
  to: changes.reduce((most, { to }) => Math.max(most, to), 0),
});

/** A range of the base with some of one side's changes. That side may have them in separate places. */
function applied(
  base: Wording,
  { from, to }: Range,
  changes: readonly Change[],
): readonly Letter[] {
  const letters: Letter[] = [];
  const append = (part: readonly Letter[]): void => {
    const [left, right] = [letters.at(-1), part[0]];
    if (left && right && needsSpace(left.text, right.text)) letters.push(spaceAfter(left));
    for (const letter of part) letters.push(letter);
  };
  for (const [at, change] of changes.entries()) {
    const start = changes[at - 1]?.to ?? from;
    append(base.letters.slice(start, change.from));
    append(change.added);
  }
  append(base.letters.slice(changes.at(-1)?.to ?? from, to));
  return letters;
}

/** Groups the changes that collide, directly or through others. They are sorted by their start. */
function collisionsIn(base: Wording, changes: readonly SideChange[]): readonly SideChange[][] {
  const groups = new Map<SideChange, SideChange[]>();
  let near: readonly SideChange[] = [];
  for (const change of changes) {
    near = near.filter(({ to }) => /^ *$/u.test(base.text.slice(to, change.from)));
    const rivals = near.filter((each) => each.side !== change.side && collide(base, each, change));
    const group = [...new Set(rivals.flatMap((rival) => groups.get(rival) ?? [])), change];
    for (const each of group) groups.set(each, group);
    near = [...near, change];
  }
  return [...new Set(groups.values())].map((group) => group.toSorted(inOrder));
}

/** @param first does not start after `second`, and at most spaces lie between them. */
function collide(base: Wording, first: Change, second: Change): boolean {
  const extent = extentOf([first, second]);
  const [one, other] = [first, second].map((each) => textOf(applied(base, extent, [each])));
  if (one === other) return true;
  // Two merges can each have brought back the same deleted words.
  const ids = new Set(first.added.flatMap(({ id, text }) => (text.trim() === "" ? [] : id)));
  if (
    first.to >= second.from &&
    second.added.some((letter) => ids.has(letter.id) && base.indexOf(letter) < 0)
  )
    return true;
  if (second.from < second.to)
    return (
      base.hasWords(second.from, Math.min(first.to, second.to)) && (adds(first) || adds(second))
    );
  if (first.from === first.to)
    return adds(first) && adds(second) && (contains(first, second) || contains(second, first));
  // A whole sentence still makes sense when the text around it is deleted.
  if (!adds(first) && /[.!?。！？]\s*$/u.test(textOf(second.added))) return false;
  return base.hasWords(first.from, second.from) && base.hasWords(second.to, first.to);
}

/** Whether `outer` adds all the words that `inner` adds. */
function contains(outer: Change, inner: Change): boolean {
  const [text, sought] = [textOf(outer.added), textOf(inner.added).trim()];
  const isBoundary = wordBoundaries(text);
  for (let at = text.indexOf(sought); at >= 0; at = text.indexOf(sought, at + 1))
    if (isBoundary(at) && isBoundary(at + sought.length)) return true;
  return false;
}

function contestOf(base: Wording, group: readonly SideChange[]): Contest {
  const extent = extentOf(group);
  const changes = (wanted: Side): readonly Change[] => group.filter(({ side }) => side === wanted);
  const [ours, theirs] = [changes("ours"), changes("theirs")];
  const [ourLetters, theirLetters] = [applied(base, extent, ours), applied(base, extent, theirs)];
  const isPartOf = (inner: Change, outer: Change): boolean => {
    if (!base.hasWords(inner.from, inner.to)) return contains(outer, inner);
    const isCovered = !base.hasWords(inner.from, outer.from) && !base.hasWords(outer.to, inner.to);
    // Deleting exactly what the other side replaced is a different opinion on it.
    const isLess = base.hasWords(outer.from, inner.from) || base.hasWords(inner.to, outer.to);
    return isCovered && (adds(inner) ? contains(outer, inner) : isLess);
  };
  const includes = (outer: readonly Change[], inner: readonly Change[]): boolean =>
    inner.every((change) => outer.some((each) => isPartOf(change, each)));
  const sideIf = (isTheirs: boolean, isOurs: boolean): Side | undefined => {
    if (isTheirs) return "theirs";
    return isOurs ? "ours" : undefined;
  };
  // A merge can have kept the start of a word that its writer was still typing.
  const isStartOf = (start: readonly Letter[], whole: readonly Letter[]): boolean =>
    start.some((letter) => letter.id >= 0 && base.indexOf(letter) < 0) &&
    start.every(({ id }, at) => id === whole[at]?.id);
  const isSame = textOf(ourLetters) === textOf(theirLetters);
  return {
    base: base.letters.slice(extent.from, extent.to),
    ours: ourLetters,
    theirs: theirLetters,
    container: sideIf(
      isSame || includes(theirs, ours) || isStartOf(ourLetters, theirLetters),
      includes(ours, theirs) || isStartOf(theirLetters, ourLetters),
    ),
    writer: sideIf(!ours.some(adds), !theirs.some(adds)),
  };
}
