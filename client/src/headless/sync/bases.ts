/** Merging when the version that a file was edited from is unknown or uncertain. Pure. */
import {
  type Content,
  Element,
  isLine,
  type Piece,
  plainText,
  Text,
} from "../../model/content/content.ts";
import { type Hunk, hunksOf } from "../../model/content/hunks.ts";
import { placesOf } from "../../model/content/places.ts";
import { type Word, wordsOf } from "../../model/content/words.ts";
import { comparable } from "./align.ts";
import type { Base, Earlier } from "./records.ts";

const earlierMax = { versions: 16, characters: 1_000_000 };
/** Two people rarely type this many words in a row alike. */
const phraseWords = 4;

/** For a file and a note that were never synced: everything of both, and what they share once. */
export function union(mine: Content, theirs: Content): Content {
  let next = 0;
  const places = placesOf(mine, theirs);
  const merged = mine.flatMap((piece, at) => {
    const place = places[at] ?? -1;
    const other = theirs[place];
    if (other === undefined) return [piece];
    const added = theirs.slice(next, place);
    next = place + 1;
    return [...added, ...both(piece, other)];
  });
  return [...merged, ...theirs.slice(next)];
}

function both(mine: Piece, theirs: Piece): Content {
  if (mine.key === theirs.key) return [theirs];
  if (!(mine instanceof Element && theirs instanceof Element)) return [theirs, mine];
  const { name, attributes, children } = theirs;
  if (
    name === "codeBlock" &&
    mine.name === name &&
    mine.attributes["language"] === attributes["language"]
  ) {
    const [own, lines] = [plainText([mine]).split("\n"), plainText([theirs]).split("\n")];
    for (const { to, at, until } of hunksOf(
      lines.map(comparable),
      own.map(comparable),
    ).toReversed())
      if (at < until) lines.splice(to, 0, own.slice(at, until).join("\n"));
    return [new Element(name, attributes, [new Text([{ text: lines.join("\n"), marks: {} }])])];
  }
  if (/List$|^blockquote$/u.test(name) && !isLine(children))
    return [new Element(name, attributes, union(mine.children, children))];
  const hunks = hunksOf(wordsOf(mine.key), wordsOf(theirs.key));
  if (hunks.every(({ from, to }) => from === to)) return [theirs];
  return hunks.every(({ at, until }) => at === until) ? [mine] : [theirs, mine];
}

/** Over the limit, drops the version in the older half that the file had most briefly. The last save stays. */
export function withEarlier(earlier: readonly Earlier[], newest: Earlier): Earlier[] {
  const all = [newest, ...earlier];
  const fitting = Math.max(3, earlierMax.characters / newest.base.text.length);
  if (all.length <= Math.min(earlierMax.versions, fitting)) return all;
  const half = Math.floor(all.length / 2);
  const spans = all.slice(half, -1).map(({ atMs }, at) => atMs - (all[half + at + 1]?.atMs ?? 0));
  return all.toSpliced(half + spans.indexOf(Math.min(...spans)), 1);
}

/**
 * The version that a save was probably edited from (docs/design/folder-sync.md#outdated-saves).
 * @param earlier newest first.
 * @param isUnseen whether the save came too soon after `base` to be a correction of it.
 */
export function closestBase(
  text: string,
  base: Base,
  earlier: readonly Base[],
  isUnseen = false,
): Base {
  // Going back to exactly an older version is an undo.
  if (earlier.length === 0 || [base, ...earlier].some((other) => other.text === text)) return base;
  const [words, own] = [wordsOf(text), phrasesOf(text)];
  const shared = [...phrasesOf(base.text)].filter((phrase) => own.has(phrase));
  const possible = earlier.filter((other) => {
    const phrases = phrasesOf(other.text);
    return shared.every((phrase) => phrases.has(phrase));
  });
  if (possible.length === 0) return base;
  const distances = [base, ...possible].map((other) => {
    const old = wordsOf(other.text);
    const changed = hunksOf(old, words).flatMap((hunk) => {
      const [removed, added] = [old.slice(hunk.from, hunk.to), words.slice(hunk.at, hunk.until)];
      if (isUnseen || !isCorrection(old, hunk, added)) return [...removed, ...added];
      // Counting both sides would always favour the version from before the corrected words.
      return countWords(removed) > countWords(added) ? removed : added;
    });
    // Spaces and punctuation match by chance, so they only break ties.
    return countWords(changed) + changed.length / (changed.length + 1);
  });
  return possible[distances.indexOf(Math.min(...distances)) - 1] ?? base;
}

const isWord = ({ key }: Word): boolean => /[\p{L}\p{N}]/u.test(key);
const isBreak = ({ key }: Word): boolean => key.includes("\n");
const countWords = (words: readonly Word[]): number => words.filter(isWord).length;

/** Whether a few words were replaced in their line. Two different lines at one place are more likely both new. */
function isCorrection(old: readonly Word[], { from, to }: Hunk, added: readonly Word[]): boolean {
  const removed = old.slice(from, to);
  const [before, after] = [countWords(removed), wordsInLine(added, 0, 1)];
  if (removed.some(isBreak) || before >= phraseWords || after === 0) return false;
  const isWholeLine = wordsInLine(old, from - 1, -1) + wordsInLine(old, to, 1) === 0;
  return !isWholeLine || (before === 1 && after < phraseWords);
}

/** Counts from `start` towards one end of the line, up to `phraseWords`. */
function wordsInLine(words: readonly Word[], start: number, step: 1 | -1): number {
  let count = 0;
  for (let at = start; count < phraseWords; at += step) {
    const word = words[at];
    if (word === undefined || isBreak(word)) break;
    if (isWord(word)) count++;
  }
  return count;
}

/** Every run of `phraseWords` words in a line, and shorter lines whole. */
function phrasesOf(text: string): Set<string> {
  return new Set(
    text.split("\n").flatMap((line) => {
      const words = wordsOf(line)
        .filter(isWord)
        .map(({ key }) => key);
      return words
        .slice(0, Math.max(1, words.length - phraseWords + 1))
        .map((_, at) => words.slice(at, at + phraseWords).join(" "));
    }),
  );
}

/** Whether `text` lacks something that was added between `saved` and `base`. */
export function removesReceived(saved: string, base: string, text: string): boolean {
  const words = wordsOf(base);
  const missingFrom = (other: string): Word[] =>
    hunksOf(words, wordsOf(other)).flatMap(({ from, to }) => words.slice(from, to));
  // By spelling, since two comparisons can pick different occurrences of a repeated word.
  const received = new Set(missingFrom(saved).map(({ key }) => key));
  return missingFrom(text).some(({ key, isBlank }) => !isBlank && received.has(key));
}
