/**
 * Finds the changes that lose in a merge. It merges again with each dispute decided the other way, and
 * compares the results, so applying the differences gives the loser's version. Pure.
 */
import { type OnConflict, opposite, type Side } from "./conflicts.ts";
import { type Content, isLine, type Run, Text, textOf, textOfRuns } from "./content.ts";
import { type Hunk, hunksOf } from "./hunks.ts";
import { type MarkedWord, wordsOfLine } from "./merge-line.ts";
import { offsetsOf, textOfTokens, tokenBoundaries, widened } from "./whole-words.ts";
import { wordHunks } from "./words.ts";

/** The loser's text for a range of `Losses.text`, in UTF-16 units. */
export interface LostChange {
  readonly from: number;
  readonly to: number;
  readonly runs: readonly Run[];
  readonly loser: Side;
}

export interface Losses {
  /** The merged text, as a `FlatNote` has it. Empty if nothing was disputed. */
  readonly text: string;
  readonly changes: readonly LostChange[];
}

export const noLosses: Losses = { text: "", changes: [] };

/** @param merge has no side effects, because it runs up to three times. */
export function withLosses<Result extends { readonly content: Content }>(
  merge: (onConflict: OnConflict) => Result,
): Result & { readonly losses: Losses } {
  const phrases: Record<Side, string[]> = { mine: [], theirs: [] };
  const result = merge(({ winner, phrase = "" }) => phrases[opposite(winner)].push(phrase));
  const losers = (["theirs", "mine"] as const).filter((side) => phrases[side].length > 0);
  if (losers.length === 0) return { ...result, losses: noLosses };
  const standing = linesOf(result.content);
  const changes = losers.flatMap((loser) => {
    const { content } = merge((dispute) => dispute.winner === loser || dispute.overrule());
    return differences(standing, linesOf(content), phrases[loser], loser);
  });
  const texts = standing.flatMap(({ words }) =>
    words.map(({ key, element }) => (element ? " " : key)),
  );
  return { ...result, losses: { text: texts.slice(0, -1).join(""), changes } };
}

interface Line {
  readonly key: string;
  readonly isBlank: boolean;
  /** The names of the blocks around it. */
  readonly kind: string;
  /** Ends with `lineEnd`. */
  readonly words: readonly MarkedWord[];
}

const lineEnd: MarkedWord = { key: "\n", isBlank: true, runs: [{ text: "\n", marks: {} }] };
const textBlocks: ReadonlySet<string> = new Set([
  "paragraph",
  "heading",
  "codeBlock",
  "detailsSummary",
]);

function linesOf(content: Content, around = ""): Line[] {
  return content.flatMap((piece) => {
    if (piece instanceof Text) return [];
    const kind = `${around} ${piece.name}`;
    if (!textBlocks.has(piece.name) && !isLine(piece.children))
      return linesOf(piece.children, kind);
    const words = [...wordsOfLine(piece.children), lineEnd];
    const key = words.map((word) => word.key).join("");
    return [{ key, isBlank: key.trim() === "", kind, words }];
  });
}

function differences(
  standing: readonly Line[],
  other: readonly Line[],
  phrases: readonly string[],
  loser: Side,
): LostChange[] {
  const starts = [0];
  for (const { words } of standing) starts.push((starts.at(-1) ?? 0) + textOfTokens(words).length);
  return hunksOf(standing, other)
    .flatMap(lineByLine)
    .flatMap(({ from, to, at, until }) => {
      const [before, after] = [standing.slice(from, to), other.slice(at, until)];
      // Like Enter, a line feed continues the kind of block that it is in.
      const kind = after[0]?.kind;
      const suitsNext = kind === standing[to]?.kind && kind !== standing[from - 1]?.kind;
      const isWhole = before.length === 0 || after.length === 0;
      const startsAbove = isWhole && from > 0 && !(before.length === 0 && suitsNext);
      const wordsIn = (lines: readonly Line[]): MarkedWord[] => {
        const words = lines.flatMap((line) => line.words);
        if (startsAbove) return [lineEnd, ...words].slice(0, -1);
        return isWhole && to < standing.length ? words : words.slice(0, -1);
      };
      const start = (starts[from] ?? 0) - Number(startsAbove);
      return changedWords(wordsIn(before), wordsIn(after), phrases).map((change) => ({
        from: start + change.from,
        to: start + change.to,
        runs: change.runs,
        loser,
      }));
    });
}

/** Splits a hunk that replaces each of its lines, so that no change spans two cells or items. */
const lineByLine = (hunk: Hunk): Hunk[] =>
  hunk.to - hunk.from === hunk.until - hunk.at
    ? Array.from({ length: hunk.to - hunk.from }, (_, step) => ({
        from: hunk.from + step,
        to: hunk.from + step + 1,
        at: hunk.at + step,
        until: hunk.at + step + 1,
      }))
    : [hunk];

/** Whole words. Differences within one of the disputed `phrases` are one change. */
function changedWords(
  before: readonly MarkedWord[],
  after: readonly MarkedWord[],
  phrases: readonly string[],
): Omit<LostChange, "loser">[] {
  const [inBefore, inAfter] = [tokenBoundaries(before), tokenBoundaries(after)];
  const isOnePhrase = (from: number, to: number): boolean => {
    const letters = lettersOf(textOfTokens(before.slice(from, to)));
    return phrases.some((phrase) => lettersOf(phrase).includes(letters));
  };
  const hunks: Hunk[] = [];
  for (const narrow of wordHunks(before, after)) {
    const [hunk, last] = [widened(narrow, inBefore, inAfter), hunks.at(-1)];
    const continues = last && (hunk.from <= last.to || isOnePhrase(last.from, hunk.to));
    if (continues) hunks[hunks.length - 1] = { ...last, to: hunk.to, until: hunk.until };
    else hunks.push(hunk);
  }
  const offsets = offsetsOf(before);
  const offsetOf = (at: number): number => offsets[Math.min(at, before.length)] ?? 0;
  return hunks.flatMap(({ from, to, at, until }) => {
    const [old, runs] = [runsOf(before.slice(from, to)), runsOf(after.slice(at, until))];
    if (textOfRuns(old).trim() === textOfRuns(runs).trim()) return [];
    return [{ from: offsetOf(from), to: offsetOf(to), runs }];
  });
}

/** A phrase may be Markdown, whose symbols the note lacks. */
const lettersOf = (text: string): string => text.replaceAll(/[^\p{L}\p{N}]/gu, "");

const runsOf = (words: readonly MarkedWord[]): readonly Run[] =>
  textOf(words.flatMap(({ runs, label }) => (label ? [{ text: label, marks: {} }] : runs)))?.runs ??
  [];
