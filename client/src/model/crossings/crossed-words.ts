/** Finds where two sides replaced the same words of a line, and chooses the value that stands. */
import type { Repair, UndoneDeletion } from "@skein/shared/note/repairs.ts";
import { type Conflict, sentenceAround } from "../content/conflicts.ts";
import { startsOf, unitsOf } from "../content/word-edits.ts";
import { wordsOf } from "../content/words.ts";
import { nameOf } from "../history/cuts.ts";
import { type Crossing, precedence } from "./crossing.ts";
import type { Edit } from "./edits.ts";
import { isInVersion, textOf, type Unit } from "./replay.ts";
import { deletionsOf, restorationOf } from "./restoration.ts";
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
  repairs: readonly Repair[],
  isMoved: (unit: Unit) => boolean,
): readonly Crossing[] {
  const characters = line.filter(({ text }) => text !== "");
  const contests = pairs
    .map((sides) => sides.withoutSettlements())
    .flatMap((sides) => rangesOf(characters, sides).flatMap((range) => contestIn(range, sides)))
    .filter(({ winner, loser }) => ![...winner.removed, ...loser.removed].some(isMoved))
    .toSorted((a, b) => compare(b.winner, a.winner));
  const removed = new Set(characters.filter(({ deleters }) => deleters.some(isSettlement)));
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
  const changes = decided.map((contest) => ({
    name: nameFor(contest),
    removed: unitsToRemove(contest),
    undone: undoneIn(contest),
  }));
  const { restored, dropped } = restorationOf(line, repairs, changes);
  const kept = new Set(characters.filter((unit) => unit.isVisible && !removed.has(unit)));
  for (const unit of restored) kept.add(unit);
  for (const unit of dropped) kept.delete(unit);
  return changes.map((change, at) => ({
    ...change,
    conflict: conflictOf(decided[at] as Contest, characters, (unit) => kept.has(unit)),
  }));
}

const isSettlement = (edit: Edit): boolean => edit.isSettlement;

/** The runs of characters between those that neither side changed. */
function rangesOf(characters: readonly Unit[], sides: Sides): readonly (readonly Unit[])[] {
  const ranges: Unit[][] = [[]];
  for (const unit of characters) {
    const isUnchanged = isInVersion(unit, sides, 0) && isInVersion(unit, sides, 1);
    if (isUnchanged || beginsWord(unit, ranges.at(-1) ?? [], sides)) ranges.push([]);
    if (!isUnchanged) ranges.at(-1)?.push(unit);
  }
  return ranges.filter((range) => range.length > 0);
}

/** Whether a program's change begins with this space, after a word that only the other side changed. */
function beginsWord(unit: Unit, before: readonly Unit[], sides: Sides): boolean {
  const side = isInVersion(unit, sides, 0) ? 1 : 0;
  return (
    unit.text === " " &&
    isInVersion(unit, sides, "base") &&
    isInVersion(unit, sides, side === 0 ? 1 : 0) &&
    unit.deleters.some((edit) => edit.isProgram && sides.roleOf(edit) === side) &&
    before.every((each) => isInVersion(each, sides, side) === isInVersion(each, sides, "base"))
  );
}

const hasText = (units: readonly Unit[]): boolean => textOf(units).trim() !== "";

function changeOf(range: readonly Unit[], sides: Sides, side: Side): Change {
  const isOwn = (edit: Edit | undefined): edit is Edit => sides.roleOf(edit) === side;
  const units = range.filter((unit) => isInVersion(unit, sides, side));
  const added = units.filter(({ inserter, source }) => isOwn(inserter) && source === undefined);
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
  const isFixed = [...winner.added, ...loser.added].some(
    ({ isVisible, deleters }) => !isVisible && !deleters.some(isSettlement),
  );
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

/** A deletion stands beside a program's words, which are whole and spaced. */
function undoneIn({ sides, winner, loser }: Contest): readonly UndoneDeletion[] {
  if (loser.edit === undefined && winner.edit?.isProgram !== false) return [];
  return deletionsOf(loser.removed, (edit) => sides.roleOf(edit) === loser.side);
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
