/**
 * Finds lines that arrived in a file after a save's guessed base, and that the save has nearly
 * unchanged. They are corrections, which a merge would otherwise take for second additions. Pure.
 */
import type { Conflict } from "../../model/content/conflicts.ts";
import { hunksOf } from "../../model/content/hunks.ts";
import { likeness } from "../../model/content/places.ts";
import { type Word, wordsOf } from "../../model/content/words.ts";
import { align, type Alignment, comparable } from "./align.ts";
import { isWord, tokensOf } from "./sentences.ts";

export interface Corrections {
  /** The base, with the arrived text that the save has or replaces. Text that it lacks is left out. */
  readonly base: string;
  /** The lines in which the save replaces arrived words. */
  readonly conflicts: readonly Conflict[];
}

/** The share of its words that a corrected line keeps. Two items of a list often share two of three. */
const keptShareMin = { ofNewLine: 0.7, ofFirstText: 0.6, besideKeptLine: 0.5 };
const pairsMax = 50_000;

/** @param latest the text that the save replaced in the file. */
export function correctionsIn(
  base: string,
  saved: string,
  latest: string,
): Corrections | undefined {
  const [old, own, lines] = [linesOf(base), linesOf(saved), linesOf(latest)];
  const [inBase, inSave] = [counterparts(lines, old), counterparts(lines, own)];
  const keepsLine = lines.some((line, at) => isWord(line) && line === own[inSave[at] ?? -1]);
  const { ofNewLine, ofFirstText, besideKeptLine } = keptShareMin;
  const shareMin = old.length > 0 ? ofNewLine : keepsLine ? besideKeptLine : ofFirstText;
  const result: string[] = [];
  const conflicts: Conflict[] = [];
  let [next, isCorrected] = [0, false];
  for (const [at, line] of lines.entries()) {
    const [place, mine] = [inBase[at], own[inSave[at] ?? -1]];
    const before = old[place ?? -1];
    if (place !== undefined) {
      for (const deleted of old.slice(next, place)) result.push(deleted);
      next = place + 1;
    }
    const isEdited = mine !== undefined && mine !== line && before !== line;
    const seen = isEdited ? seenPart(before ?? "", mine, line, shareMin) : undefined;
    if (isEdited && seen?.isReplaced) conflicts.push({ kept: mine.trim(), lost: line.trim() });
    if (seen) isCorrected = true;
    const text = mine === line ? line : (seen?.text ?? before);
    if (text !== undefined) result.push(text);
  }
  if (!isCorrected) return undefined;
  const end = latest.endsWith("\n") ? "\n" : "";
  return { base: [...result, ...old.slice(next)].join("\n") + end, conflicts };
}

const linesOf = (text: string): string[] =>
  text.trim() === "" ? [] : text.replace(/\n$/u, "").split("\n");

/** For each line, the index of the same line in `others`, or of the most similar one in its place. */
function counterparts(lines: readonly string[], others: readonly string[]): Alignment {
  const keys = [...others];
  for (const { from, to, at, until } of hunksOf(lines.map(comparable), others.map(comparable))) {
    if ((to - from) * (until - at) > pairsMax) continue;
    const [here, there] = [lines.slice(from, to), others.slice(at, until)];
    const wordSets = there.map(wordsIn);
    const scores = here.map((line) => {
      const words = wordsIn(line);
      return there.map((other, index) => {
        const isHalfTyped = other.trim() !== "" && line.startsWith(other.trimEnd());
        return Math.max(likeness(words, wordSets[index]), isHalfTyped ? 0.5 : 0);
      });
    });
    for (const [index, row] of scores.entries()) {
      const best = Math.max(0.1, ...row);
      const partner = row.indexOf(best);
      if (partner >= 0 && scores.every((each) => (each[partner] ?? 0) <= best))
        keys[at + partner] = here[index] ?? "";
    }
  }
  return align(lines, keys);
}

const wordsIn = (line: string): Set<string> => new Set(tokensOf(line).filter(isWord));
const countOf = (words: readonly Word[]): number => words.filter(({ key }) => isWord(key)).length;
const textOf = (words: readonly Word[]): string => words.map(({ key }) => key).join("");

/** The base's line with each arrived passage that the save mostly has. Undefined if there is none. */
function seenPart(
  base: string,
  saved: string,
  latest: string,
  shareMin: number,
): { readonly text: string; readonly isReplaced: boolean } | undefined {
  const [old, own, words] = [wordsOf(base), wordsOf(saved), wordsOf(latest)];
  const fates = words.map((): "kept" | "replaced" | "lacking" => "kept");
  let changed = 0;
  for (const { from, to, at, until } of hunksOf(words, own)) {
    fates.fill(at === until ? "lacking" : "replaced", from, to);
    if (at < until && from < to)
      changed += Math.max(countOf(words.slice(from, to)), countOf(own.slice(at, until)));
  }
  const common = countOf(words.filter((_, at) => fates[at] === "kept"));
  if (common < shareMin * Math.max(common + changed, countOf(own))) return undefined;
  let [text, next, isReplaced] = ["", 0, false];
  for (const { from, to, at, until } of hunksOf(old, words)) {
    const having = (...wanted: string[]): Word[] =>
      words.slice(at, until).filter((_, index) => wanted.includes(fates[at + index] ?? ""));
    const [kept, replaced] = [having("kept"), having("replaced")];
    const endsAlike = /[.!?。！？]$/u.test(textOf(kept));
    if (countOf(kept) + Number(endsAlike) < Math.max(1, countOf(replaced))) continue;
    text += textOf([...old.slice(next, from), ...having("kept", "replaced")]);
    next = to;
    isReplaced ||= replaced.some(({ isBlank }) => !isBlank);
  }
  return text === "" ? undefined : { text: text + textOf(old.slice(next)), isReplaced };
}
