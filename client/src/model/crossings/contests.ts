/** Decides a range that two sides changed. */
import { type Edit, totalOrder } from "./edits.ts";
import type { Family, Letter } from "./families.ts";
import type { Contest, Side } from "./merge-words.ts";
import { textOf, type Unit } from "./replay.ts";

export const originalsOf = (letters: readonly Letter[]): ReadonlySet<Unit> =>
  new Set(letters.map(({ original }) => original));

/** The characters of `letters` that `others` lacks. */
export function onlyIn(letters: readonly Letter[], others: readonly Letter[]): readonly Unit[] {
  const excluded = originalsOf(others);
  return [...originalsOf(letters)].filter((unit) => !excluded.has(unit));
}

/** The newest character that a side has written in a contested range. */
export const newestIn = (contest: Contest, side: Side): Unit | undefined =>
  onlyIn(contest[side], contest.base)
    .filter(({ inserter, text }) => inserter !== undefined && text.trim() !== "")
    .toSorted((a, b) => totalOrder(b.inserter as Edit, a.inserter as Edit) || b.clock - a.clock)[0];

/**
 * The side that wrote last in the total order, unless one of them has gone on writing in the line.
 * It depends on who wrote the words and not on who merged them, so devices cannot take turns.
 */
export function laterSide(contest: Contest, later: Edit | undefined): Side {
  const [ours, theirs] = [
    newestIn(contest, "ours")?.inserter,
    newestIn(contest, "theirs")?.inserter,
  ];
  const rank = (edit: Edit | undefined): number =>
    edit ? 1 + Number(edit.run.prefix === later?.run.prefix) : 0;
  const byText = Number(textOf(contest.ours) > textOf(contest.theirs));
  return (rank(ours) - rank(theirs) || (ours && theirs && totalOrder(ours, theirs)) || byText) > 0
    ? "ours"
    : "theirs";
}

/**
 * A writer who changed the combined text has decided it. One who only went on typing their own
 * word, as the other's edit arrived, has not.
 */
export function continued({ base, ours, theirs }: Contest): readonly Letter[] {
  const [before, kept] = [originalsOf(base), originalsOf(ours)];
  const stands = ({ original }: Letter): boolean => kept.has(original) || !before.has(original);
  const continues = ({ original }: Letter, at: number): boolean => {
    const left = theirs[at - 1];
    return (
      left !== undefined &&
      stands(left) &&
      left.original.inserter?.run.prefix === original.inserter?.run.prefix
    );
  };
  const isTyping =
    onlyIn(base, theirs).length === 0 &&
    onlyIn(ours, base).length === 0 &&
    theirs.every((letter, at) => before.has(letter.original) || continues(letter, at));
  return isTyping ? theirs.filter(stands) : theirs;
}

/** Whether one side deletes words that a third writer deleted too, beside the other's addition. */
export function repeatsDeletion(family: Family, contest: Contest): boolean {
  const adder = contest.writer && newestIn(contest, contest.writer)?.inserter;
  if (contest.writer === undefined || adder === undefined) return false;
  const kept = originalsOf(contest[contest.writer]);
  const isDeletedByAdder = (unit: Unit): boolean =>
    family
      .copiesOf(unit)
      .some(({ deleters }) => deleters.some(({ run }) => run.prefix === adder.run.prefix));
  return contest.base.every(
    ({ text, original }) =>
      text.trim() === "" || !(kept.has(original) || isDeletedByAdder(original)),
  );
}
