/** Merging when the version that a file was edited from is unknown or uncertain. Pure. */
import {
  type Content,
  Element,
  isLine,
  type Piece,
  plainText,
  Text,
} from "../../model/content/content.ts";
import { hunksOf } from "../../model/content/hunks.ts";
import { placesOf } from "../../model/content/places.ts";
import { type Word, wordsOf } from "../../model/content/words.ts";
import { comparable } from "./align.ts";
import type { Base } from "./records.ts";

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

/**
 * An editor may save over a change that it has not loaded yet. Its text is then closer to an older version.
 * @param replaced versions that the sync overwrote moments before the save, newest first.
 */
export function closestBase(text: string, base: Base, replaced: readonly Base[]): Base {
  const distanceTo = (other: Base): number =>
    hunksOf(wordsOf(other.text), wordsOf(text)).reduce(
      (sum, { from, to, at, until }) => sum + to - from + until - at,
      0,
    );
  // Going back to exactly an older version is an undo.
  if (replaced.some((other) => other.text === text)) return base;
  return replaced.reduce(
    (best, other) => (distanceTo(other) < distanceTo(best) ? other : best),
    base,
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
