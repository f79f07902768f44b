/**
 * Chooses one side where two edits changed the same words, so that the merge writes no sentence
 * that nobody wrote. "Mine" wins, unless that would drop text that the other side only added.
 */
import type { Hunk } from "./hunks.ts";
import { changeOneValue } from "./values.ts";
import { textOfTokens, type Token, tokenBoundaries, widened } from "./whole-words.ts";
import type { IsBoundary } from "./word-boundaries.ts";
import { isInsideWord, wordHunks } from "./words.ts";

/** Two values that cannot be a suggestion, such as a link's addresses. */
export interface Conflict {
  readonly kept: string;
  readonly lost: string;
}

export type Side = "mine" | "theirs";

/** A place that both sides changed, and where only one side's version can stand. */
export interface Dispute {
  /** For a "block", one side deleted the block that the other edited. */
  readonly kind: "words" | "block";
  readonly winner: Side;
  /** The winner's text at that place, if it differs from the other's in several separate words. */
  readonly phrase?: string;
  /** Lets the other side's version stand instead. It must be called before the listener returns. */
  overrule(): void;
}

export type OnConflict = (dispute: Dispute) => void;

export const opposite = (side: Side): Side => (side === "mine" ? "theirs" : "mine");

/** Reports a dispute, and returns the side whose version stands. */
export function decide(dispute: Omit<Dispute, "overrule">, onConflict?: OnConflict): Side {
  let { winner } = dispute;
  onConflict?.({ ...dispute, overrule: () => void (winner = opposite(dispute.winner)) });
  return winner;
}

/** One hunk of one side, with its tokens. */
interface Change<T extends Token> extends Hunk {
  readonly side: readonly T[];
  readonly removed: readonly T[];
  readonly added: readonly T[];
  /** The hunk with the rest of each word that it changes in part. */
  readonly whole: Hunk;
  readonly isBoundary: IsBoundary;
}

/** Changes that stand or lose together, in the order of the text. */
type Group<T extends Token> = Readonly<Record<Side, readonly Change<T>[]>>;

/** How far a sentence reaches on each side of a change. */
const contextTokensMax = 60;

/** Returns both sides without the changes that lose a conflict. */
export function withoutConflicts<T extends Token>(
  base: readonly T[],
  mine: readonly T[],
  theirs: readonly T[],
  onConflict: OnConflict,
): readonly [mine: readonly T[], theirs: readonly T[]] {
  const inBase = tokenBoundaries(base);
  const all = { mine: changesOf(base, mine, inBase), theirs: changesOf(base, theirs, inBase) };
  const pairs = all.mine.flatMap((change) =>
    all.theirs
      .filter((other) => collide(base, change, other) || shareValue(base, change, other))
      .map((other) => [change, other]),
  );
  const rewrites = groupsOf(all, pairs)
    .filter((group) => includedSide(group) === undefined)
    .map((group) => partsOfRewrite(base, group, all));
  const losers = new Set(
    groupsOf(all, [...pairs, ...rewrites]).flatMap(
      (group) => group[includedSide(group) ?? opposite(winnerOf(base, group, onConflict))],
    ),
  );
  const without = (side: readonly T[], changes: readonly Change<T>[]): readonly T[] =>
    changes
      .filter((change) => losers.has(change))
      .reduceRight(
        (rest, change) => [
          ...rest.slice(0, change.at),
          ...undone(base, change),
          ...rest.slice(change.until),
        ],
        side,
      );
  return [without(mine, all.mine), without(theirs, all.theirs)];
}

function changesOf<T extends Token>(
  base: readonly T[],
  side: readonly T[],
  inBase: IsBoundary,
): Change<T>[] {
  const isBoundary = tokenBoundaries(side);
  return wordHunks(base, side).map((hunk) => ({
    ...hunk,
    side,
    removed: base.slice(hunk.from, hunk.to),
    added: side.slice(hunk.at, hunk.until),
    whole: widened(hunk, inBase, isBoundary),
    isBoundary,
  }));
}

/** Joins the lists that have a change in common. */
function groupsOf<T extends Token>(
  all: Group<T>,
  lists: readonly (readonly Change<T>[])[],
): Group<T>[] {
  const sets = new Map<Change<T>, ReadonlySet<Change<T>>>();
  for (const list of lists) {
    const joined = new Set(list.flatMap((change) => [...(sets.get(change) ?? [change])]));
    for (const change of joined) sets.set(change, joined);
  }
  return [...new Set(sets.values())].map((set) => ({
    mine: all.mine.filter((change) => set.has(change)),
    theirs: all.theirs.filter((change) => set.has(change)),
  }));
}

/** The side whose changes the other side has all made too. */
const includedSide = (group: Group<Token>): Side | undefined =>
  (["theirs", "mine"] as const).find((side) =>
    group[side].every((inner) => group[opposite(side)].some((outer) => includes(outer, inner))),
  );

function winnerOf(base: readonly Token[], group: Group<Token>, onConflict: OnConflict): Side {
  const onlyAdds = (other: Change<Token>): boolean =>
    !hasWords(other.removed) &&
    !group.mine.some((change) => includes(change, other) || shareValue(base, change, other));
  const winner = group.theirs.some(onlyAdds) ? "theirs" : "mine";
  return decide({ kind: "words", winner, phrase: phraseOf(group, winner) }, onConflict);
}

/** One side's text in the range that either side changed. */
function phraseOf(group: Group<Token>, side: Side): string {
  const [first, last] = [group[side][0], group[side].at(-1)];
  if (first === undefined || last === undefined) return "";
  const { from, to } = rangeOf(group);
  const start = Math.max(0, first.at - (first.from - from));
  return textOfTokens(first.side.slice(start, last.until + (to - last.to)));
}

function rangeOf({ mine, theirs }: Group<Token>): Pick<Hunk, "from" | "to"> {
  const hunks = [...mine, ...theirs].map(({ whole }) => whole);
  return {
    from: Math.min(...hunks.map(({ from }) => from)),
    to: Math.max(...hunks.map(({ to }) => to)),
  };
}

/** Whether two changes affect one word, number, date or name, and at least one only a part of it. */
function shareValue(base: readonly Token[], a: Change<Token>, b: Change<Token>): boolean {
  const isPart = ({ from, to, whole }: Change<Token>): boolean =>
    whole.from < from || to < whole.to;
  const overlap = Math.min(a.whole.to, b.whole.to) - Math.max(a.whole.from, b.whole.from);
  return (overlap > 0 && (isPart(a) || isPart(b))) || changeOneValue(base, a, b);
}

const hasWords = (tokens: readonly Token[]): boolean => tokens.some(({ isBlank }) => !isBlank);

/** Whether applying both changes would give words that neither side meant to stand together. */
function collide(base: readonly Token[], a: Change<Token>, b: Change<Token>): boolean {
  if (a.from > b.to || b.from > a.to) return false;
  if (!hasWords(a.added) && !hasWords(b.added)) return false;
  if (!hasWords(a.removed)) return dependsOn(base, a, b);
  if (!hasWords(b.removed)) return dependsOn(base, b, a);
  const [from, to] = [Math.max(a.from, b.from), Math.min(a.to, b.to)];
  return from === to ? isInsideWord(base, from) : hasWords(base.slice(from, to));
}

/** Whether an insertion is part of a sentence whose words on both sides of it are removed. */
const dependsOn = (base: readonly Token[], insertion: Change<Token>, removal: Hunk): boolean =>
  hasWords(insertion.added) &&
  sentenceEnds(insertion.added).length === 0 &&
  hasWords(base.slice(removal.from, insertion.from)) &&
  hasWords(base.slice(insertion.to, removal.to));

/** Whether one change makes the other too, as when an editor had the other side's text. */
function includes(outer: Change<Token>, inner: Change<Token>): boolean {
  if (inner.from < outer.from || outer.to < inner.to) return false;
  if (hasWords(inner.added)) return wordingOf(outer).includes(wordingOf(inner));
  return (
    outer.from === inner.from && outer.to === inner.to && wordingOf(outer) === wordingOf(inner)
  );
}

/** The whole words that a change writes, each between two separators. */
function wordingOf({ side, whole: { at, until }, isBoundary }: Change<Token>): string {
  const separator = (index: number): string => (isBoundary(at + index) ? "\0" : "");
  return side
    .slice(at, until)
    .map(({ key, isBlank }, index) =>
      isBlank ? "" : separator(index) + key + separator(index + 1),
    )
    .join("");
}

/**
 * Both sides' replacements in the sentence of a conflict, if either side rewrote most of it. The few
 * words that the versions share would otherwise join the halves of two sentences.
 */
function partsOfRewrite<T extends Token>(
  base: readonly T[],
  group: Group<T>,
  all: Group<T>,
): readonly Change<T>[] {
  const range = rangeOf(group);
  const [start, end] = [sentenceStart(base, range.from), sentenceEnd(base, range.from, range.to)];
  const sides = [all.mine, all.theirs].map((changes) =>
    changes.filter(({ from, to, removed }) => start <= from && to <= end && hasWords(removed)),
  );
  const countOf = (tokens: readonly T[]): number => tokens.filter(({ isBlank }) => !isBlank).length;
  const isRewrite = (changes: readonly Change<T>[]): boolean =>
    2 * countOf(changes.flatMap(({ removed }) => removed)) > countOf(base.slice(start, end));
  return sides.some(isRewrite) ? [...group.mine, ...sides.flat()] : [];
}

/** The old words, with any whole sentences or lines that the change added beside their replacement. */
function undone<T extends Token>(base: readonly T[], change: Change<T>): readonly T[] {
  const { from, to, removed, added } = change;
  const extra = sentenceEnds(added).slice(sentenceEnds(removed).length);
  const [first, last] = [extra[0], extra.at(-1)];
  if (first === undefined || last === undefined) return removed;
  const opensSentence = sentenceStart(base, from) === from && !endsSentence(base, to);
  if (!opensSentence || to === base.length) return [...removed, ...added.slice(first)];
  return [...added.slice(0, added[last + 1]?.isBlank ? last + 2 : last + 1), ...removed];
}

function endsSentence(tokens: readonly Token[], at: number): boolean {
  const { key = "", label = key } = tokens[at] ?? {};
  return /[\n。！？]/u.test(label) || (/^[.!?]$/u.test(key) && tokens[at + 1]?.isBlank !== false);
}

const sentenceEnds = (tokens: readonly Token[]): number[] =>
  [...tokens.keys()].filter((at) => endsSentence(tokens, at));

function sentenceStart(tokens: readonly Token[], place: number): number {
  let start = place;
  while (start > Math.max(0, place - contextTokensMax) && !endsSentence(tokens, start - 1)) start--;
  while (start < place && tokens[start]?.isBlank) start++;
  return start;
}

/** The index of the token that ends the last sentence of a range. */
function sentenceEnd(tokens: readonly Token[], from: number, to: number): number {
  let end = Math.max(from, to - 1);
  while (end < Math.min(tokens.length, to + contextTokensMax) && !endsSentence(tokens, end)) end++;
  return end;
}
