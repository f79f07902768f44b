/**
 * Chooses one side where two edits changed the same words, so that the merge writes no sentence
 * that nobody wrote. "Mine" wins, unless that would drop text that the other side only added.
 */
import type { Hunk } from "./hunks.ts";
import { changeOneValue } from "./values.ts";
import { isInsideWord, type Word, wordHunks, wordsOf } from "./words.ts";

/** The sentence as each side wrote it. */
export interface Conflict {
  readonly kept: string;
  readonly lost: string;
}

export type OnConflict = (conflict: Conflict) => void;

/** A word, or an inline element with the text that it shows. */
interface Token extends Word {
  readonly label?: string;
}

/** One hunk of one side, with its tokens. */
interface Change<T extends Token> extends Hunk {
  readonly side: readonly T[];
  readonly removed: readonly T[];
  readonly added: readonly T[];
}

/** How far a quoted sentence reaches on each side of a change. */
const contextTokensMax = 60;

/** Returns both sides without the changes that lose a conflict. */
export function withoutConflicts<T extends Token>(
  base: readonly T[],
  mine: readonly T[],
  theirs: readonly T[],
  onConflict: OnConflict,
): readonly [mine: readonly T[], theirs: readonly T[]] {
  const [own, others] = [changesOf(base, mine), changesOf(base, theirs)];
  const losers = new Set<Change<T>>();
  const decide = (winner: Change<T>, loser: Change<T>): void => {
    losers.add(loser);
    if (includes(winner, loser)) return;
    onConflict({ kept: quoted(winner), lost: quoted(loser) });
    if (others.includes(loser))
      for (const change of partsOfRewrite(base, loser, own, others)) losers.add(change);
  };
  // A side that has made the other's change too has written the whole value.
  const shareValue = (change: Change<T>, other: Change<T>): boolean =>
    changeOneValue(base, change, other) &&
    !others.some((each) => includes(each, change)) &&
    !own.some((each) => includes(each, other));
  for (const change of own) {
    const rivals = others.filter(
      (other) => collide(base, change, other) || shareValue(change, other),
    );
    const onlyAdds = (other: Change<T>): boolean =>
      !hasWords(other.removed) && !shareValue(change, other);
    const winner = rivals.find(
      (other) => !includes(change, other) && (includes(other, change) || onlyAdds(other)),
    );
    if (winner) decide(winner, change);
    else for (const rival of rivals) decide(change, rival);
  }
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
  return [without(mine, own), without(theirs, others)];
}

const changesOf = <T extends Token>(base: readonly T[], side: readonly T[]): Change<T>[] =>
  wordHunks(base, side).map((hunk) => ({
    ...hunk,
    side,
    removed: base.slice(hunk.from, hunk.to),
    added: side.slice(hunk.at, hunk.until),
  }));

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
  const keysOf = ({ added }: Change<Token>): string =>
    added.flatMap(({ key, isBlank }) => (isBlank ? [] : `\0${key}\0`)).join("");
  const isCovered = outer.from <= inner.from && inner.to <= outer.to;
  return isCovered && hasWords(inner.added) && keysOf(outer).includes(keysOf(inner));
}

/**
 * Their changes to the sentence in which `loser` lost, if either side rewrote most of it. The few
 * words that the versions share would otherwise join the halves of two sentences.
 */
function partsOfRewrite<T extends Token>(
  base: readonly T[],
  loser: Hunk,
  ...sides: readonly [own: readonly Change<T>[], others: readonly Change<T>[]]
): readonly Change<T>[] {
  const [start, end] = [sentenceStart(base, loser.from), sentenceEnd(base, loser.from, loser.to)];
  const [own = [], others = []] = sides.map((changes) =>
    changes.filter(({ from, to }) => start <= from && to <= end),
  );
  const countOf = (tokens: readonly T[]): number => tokens.filter(({ isBlank }) => !isBlank).length;
  const isRewrite = (changes: readonly Change<T>[]): boolean =>
    2 * countOf(changes.flatMap(({ removed }) => removed)) > countOf(base.slice(start, end));
  if (!isRewrite(own) && !isRewrite(others)) return [];
  return others.filter(({ removed }) => hasWords(removed));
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

/** The sentence around a range of a text, in UTF-16 units. */
export function sentenceAround(text: string, from: number, to: number): string {
  const side = wordsOf(text);
  const start = from + Math.max(0, text.slice(from, to).search(/\S/u));
  const [at, until] = [wordsOf(text.slice(0, start)).length, wordsOf(text.slice(0, to)).length];
  return side
    .slice(sentenceStart(side, at), sentenceEnd(side, at, until) + 1)
    .map(({ key }) => key)
    .join("")
    .trim();
}

/** The sentence around a change, as its side wrote it. Empty if the side deleted it. */
function quoted({ side, at, until, removed, added }: Change<Token>): string {
  const start = sentenceStart(side, at);
  if (start === at && !hasWords(added) && sentenceEnds(removed).length > 0) return "";
  return side
    .slice(start, sentenceEnd(side, at, until) + 1)
    .map(({ key, label = key }) => label)
    .join("")
    .trim();
}
