/** Merges a Markdown file and a note without a common ancestor, for `skein sync`. Pure. */
import {
  type Content,
  Element,
  isLine,
  type Piece,
  plainText,
  Text,
} from "../../model/content/content.ts";
import { hunksOf } from "../../model/content/hunks.ts";
import { withMergedProperties } from "../../model/content/merge-properties.ts";
import { placesOf } from "../../model/content/places.ts";
import { wordsOf } from "../../model/content/words.ts";
import { comparable } from "./align.ts";

/** Keeps the content of both, and shared content once. */
export function union(file: Content, note: Content): Content {
  const [, mine, theirs] = withMergedProperties([], file, note);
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
