/** Finds where two sides replaced the same words of a line, and chooses the value that stands. */
import { type Conflict, sentenceAround } from "../content/conflicts.ts";
import { startsOf, unitsOf } from "../content/word-edits.ts";
import { wordsOf } from "../content/words.ts";
import { nameOf } from "../history/cuts.ts";
import { type Crossing, precedence } from "./crossing.ts";
import type { Edit } from "./edits.ts";
import { isInVersion, textOf, type Unit } from "./replay.ts";
import type { Side, Sides } from "./sides.ts";

/** What one side made of a range of the line. */
interface Change {
  readonly side: Side;
  readonly units: readonly Unit[];
  readonly added: readonly Unit[];
  readonly removed: readonly Unit[];
  /** The edit that wrote the first new text. */
  readonly edit: Edit | undefined;
  /** How much that edit replaced. Later edits do not count, because a device may still lack them. */
  readonly size: number;
}

interface Contest {
  readonly sides: Sides;
  readonly range: readonly Unit[];
  readonly winner: Change;
  readonly loser: Change;
}

/** @param isMoved whether a line split has copied the character to another line. */
export function crossedWords(
  line: readonly Unit[],
  pairs: readonly Sides[],
  isMoved: (unit: Unit) => boolean,
): readonly Crossing[] {
  const characters = line.filter(({ text }) => text !== "");
  const contests = pairs
    .flatMap((sides) => rangesOf(characters, sides).flatMap((range) => contestIn(range, sides)))
    .filter(({ winner, loser }) => ![...winner.removed, ...loser.removed].some(isMoved))
    .toSorted((a, b) => compare(b.winner, a.winner));
  const removed = new Set<Unit>();
  const decided = contests.flatMap((contest) => {
    const lost = unitsToRemove(contest);
    const isRemoved = (unit: Unit): boolean => removed.has(unit);
    if (contest.winner.added.some(isRemoved) || (lost.length > 0 && lost.every(isRemoved)))
      return [];
    // A change can lose one part to one edit, and the rest to another.
    const added = contest.loser.added.filter((unit) => !isRemoved(unit));
    for (const unit of lost) removed.add(unit);
    return [{ ...contest, loser: { ...contest.loser, added } }];
  });
  const restorers = new Map(
    decided.flatMap((contest) => unitsToRestore(contest, decided).map((unit) => [unit, contest])),
  );
  const isKept = (unit: Unit): boolean =>
    restorers.has(unit) || (unit.isVisible && !removed.has(unit));
  return decided.map((contest) => ({
    name: nameFor(contest),
    conflict: conflictOf(contest, characters, isKept),
    removed: unitsToRemove(contest),
    restored: contest.range.filter((unit) => restorers.get(unit) === contest),
  }));
}

/** The runs of characters between those that neither side changed. */
function rangesOf(characters: readonly Unit[], sides: Sides): readonly (readonly Unit[])[] {
  const ranges: Unit[][] = [[]];
  for (const unit of characters) {
    const isUnchanged = isInVersion(unit, sides, 0) && isInVersion(unit, sides, 1);
    if (isUnchanged) ranges.push([]);
    else ranges.at(-1)?.push(unit);
  }
  return ranges.filter((range) => range.length > 0);
}

const hasText = (units: readonly Unit[]): boolean => textOf(units).trim() !== "";

function changeOf(range: readonly Unit[], sides: Sides, side: Side): Change {
  const isOwn = (edit: Edit | undefined): edit is Edit => sides.roleOf(edit) === side;
  const units = range.filter((unit) => isInVersion(unit, sides, side));
  const added = units.filter(({ inserter }) => isOwn(inserter));
  const removed = range.filter(
    (unit) => isInVersion(unit, sides, "base") && unit.deleters.some(isOwn),
  );
  const writers = hasText(added) ? range.map(({ inserter }) => inserter).filter(isOwn) : [];
  const [edit] = writers.toSorted((a, b) => a.number - b.number);
  const isUpToEdit = (each: Edit): boolean => isOwn(each) && each.number <= (edit?.number ?? 0);
  const size = removed.filter(({ deleters }) => deleters.some(isUpToEdit)).length;
  return { side, units, added, removed, edit, size };
}

/** Positive if `a` wins. The larger replacement does, so that little has to be restored. */
function compare(a: Change, b: Change): number {
  if (a.edit && b.edit) return a.size - b.size || precedence(a.edit, b.edit);
  return Number(a.edit !== undefined) - Number(b.edit !== undefined);
}

function contestIn(range: readonly Unit[], sides: Sides): readonly Contest[] {
  const [one, other] = [changeOf(range, sides, 0), changeOf(range, sides, 1)];
  const [winner, loser] = compare(one, other) > 0 ? [one, other] : [other, one];
  // A program's words are whole and spaced, so they can stand where the text around them is deleted.
  if (winner.edit === undefined || (winner.edit.isProgram && !hasText(loser.units))) return [];
  const isByProgram = ({ removed }: Change): boolean =>
    removed.some(({ deleters }) => deleters.some(({ isProgram }) => isProgram));
  const isOneWord = ({ added }: Change): boolean => /^\S+$/u.test(textOf(added).trim());
  const isFixed = [...winner.added, ...loser.added].some(({ isVisible }) => !isVisible);
  const isShared = hasText(winner.removed.filter((unit) => loser.removed.includes(unit)));
  // Longer texts that two people typed in one place can both be read, so both stay.
  const isCrossed = [one, other].some(isByProgram)
    ? isShared || [...typedInto(one, other), ...typedInto(other, one)].length > 0
    : isShared && [one, other].every(isOneWord);
  return isCrossed && !isFixed ? [{ sides, range, winner, loser }] : [];
}

/** The characters that one side added to words that the other replaced. */
function typedInto({ units, added }: Change, { removed }: Change): readonly Unit[] {
  const starts = startsOf(unitsOf(textOf(units)), 0);
  return starts.flatMap((start, at) => {
    const word = units.slice(start, starts[at + 1]);
    const isReplaced = hasText(word.filter((unit) => removed.includes(unit)));
    return isReplaced ? word.filter((unit) => added.includes(unit)) : [];
  });
}

function unitsToRemove({ winner, loser }: Contest): readonly Unit[] {
  if (loser.edit === undefined) return [];
  return hasText(loser.removed) ? loser.added : typedInto(loser, winner);
}

/** The characters of the winner's version that only losers deleted. */
function unitsToRestore({ range, winner }: Contest, all: readonly Contest[]): readonly Unit[] {
  if (range.some(({ inserter, isVisible }) => isVisible && inserter?.isSettlement)) return [];
  const isUndone = (unit: Unit, edit: Edit): boolean =>
    all.some(
      ({ sides, winner: { edit: won }, loser }) =>
        (loser.edit !== undefined || won?.isProgram === false) &&
        sides.roleOf(edit) === loser.side &&
        loser.removed.includes(unit),
    );
  return winner.units.filter(
    (unit) => unit.deleters.length > 0 && unit.deleters.every((edit) => isUndone(unit, edit)),
  );
}

/** Names the losing change by its first new character, or by its first deleted one and its writer. */
function nameFor({ sides, loser }: Contest): string {
  const [first] = loser.edit ? loser.added : loser.removed;
  const name = nameOf(first as Unit);
  return loser.edit ? name : `${name}/${sides.edits[loser.side].client}`;
}

function conflictOf(
  { sides, range, winner, loser }: Contest,
  characters: readonly Unit[],
  isKept: (unit: Unit) => boolean,
): Conflict | undefined {
  const keysOf = ({ units }: Change): string =>
    wordsOf(textOf(units))
      .flatMap(({ key, isBlank }) => (isBlank ? [] : `\0${key}\0`))
      .join("");
  if (keysOf(winner).includes(keysOf(loser))) return undefined;
  const before = characters.slice(0, characters.indexOf(range[0] as Unit));
  const quote = (has: (unit: Unit) => boolean): string => {
    const from = before.filter(has).length;
    return sentenceAround(textOf(characters.filter(has)), from, from + range.filter(has).length);
  };
  return { kept: quote(isKept), lost: quote((unit) => isInVersion(unit, sides, loser.side)) };
}
