/** A three-way merge of note content in which an edit follows a block that the other side moved. */
import type { OnConflict } from "./conflicts.ts";
import { type Content, Element, isLine, isSame, type Piece } from "./content.ts";
import { mergeAttributes } from "./merge-line.ts";
import { merge } from "./merge.ts";
import { likeness, lookupsMax, placesOf, wordsIn } from "./places.ts";

const likenessMin = 0.6;

/** The three versions must not share objects, because blocks are tracked by identity. */
export function mergeWithMoves(
  base: Content,
  mine: Content,
  theirs: Content,
  onConflict?: OnConflict,
): Content {
  if (isSame(base, mine) || isSame(mine, theirs)) return theirs;
  if (isSame(base, theirs)) return mine;
  const [own, others] = [finderOf(base, mine), finderOf(base, theirs)];
  const merged = new Map<Piece, Element>();
  const used = new Set<Piece>();
  const visit = (block: Element): void => {
    const [here, there] = [own(block, used), others(block, used)];
    if (!here || !there || !(here.isMoved || there.isMoved)) return blocksIn(block).forEach(visit);
    const all = [block, here.block, there.block];
    const result = new Element(
      here.block.name === block.name ? there.block.name : here.block.name,
      mergeAttributes(block.attributes, here.block.attributes, there.block.attributes),
      holdsBlocks(block) && block.name !== "table"
        ? mergeWithMoves(block.children, here.block.children, there.block.children, onConflict)
        : (merge([block], [here.block], [there.block], onConflict) as Element[]).flatMap(
            ({ children }) => children,
          ),
    );
    for (const each of all) merged.set(each, result);
    for (const each of all.flatMap(withDescendants)) used.add(each);
  };
  base.filter(isElement).forEach(visit);
  const update = (piece: Piece): Piece =>
    merged.get(piece) ??
    (isElement(piece) && holdsBlocks(piece)
      ? new Element(piece.name, piece.attributes, piece.children.map(update))
      : piece);
  return merge(base.map(update), mine.map(update), theirs.map(update), onConflict);
}

const isElement = (piece: Piece | undefined): piece is Element => piece instanceof Element;
const holdsBlocks = ({ name, children }: Element): boolean =>
  !["tableRow", "paragraph", "heading"].includes(name) && !isLine(children);
const blocksIn = (block: Element): Element[] =>
  holdsBlocks(block) ? block.children.filter(isElement) : [];
const withDescendants = (block: Element): Element[] => [
  block,
  ...blocksIn(block).flatMap(withDescendants),
];

const kindOf = ({ name, children }: Element): string =>
  name === "tableRow" ? `row of ${children.length}` : name.replace("heading", "paragraph");

type Finder = (
  block: Element,
  used: ReadonlySet<Piece>,
) => { readonly block: Element; readonly isMoved: boolean } | undefined;

/** Finds a block of `base` in `side`: in its place, unless a block elsewhere resembles it more. */
function finderOf(base: Content, side: Content): Finder {
  const partners = new Map<Element, Element>();
  const pair = (before: Content, after: Content): void => {
    for (const [at, place] of placesOf(before, after).entries()) {
      const [a, b] = [before[at], after[place ?? -1]];
      if (!isElement(a) || !isElement(b)) continue;
      partners.set(a, b).set(b, a);
      pair(blocksIn(a), blocksIn(b));
    }
  };
  pair(base, side);
  const scoreInPlace = (block: Element): number => {
    const partner = partners.get(block);
    return partner ? likeness(wordsIn(block), wordsIn(partner)) : 0;
  };
  const isChanged = (block: Element): boolean => partners.get(block)?.key !== block.key;
  const candidates = side
    .filter(isElement)
    .flatMap(withDescendants)
    .filter(isChanged)
    .map((block) => ({ block, words: wordsIn(block), scoreMin: scoreInPlace(block) }));
  let lookups = 0;
  return (block, used) => {
    const fits = (other: Element): boolean =>
      kindOf(other) === kindOf(block) && !withDescendants(other).some((each) => used.has(each));
    let best = partners.get(block);
    if (isChanged(block) && lookups < lookupsMax) {
      const words = wordsIn(block);
      lookups += words.size * candidates.length;
      let bestScore = Math.max(likenessMin, scoreInPlace(block));
      for (const other of candidates) {
        const score = likeness(words, other.words);
        if (score > Math.max(bestScore, other.scoreMin) && fits(other.block))
          [best, bestScore] = [other.block, score];
      }
    }
    return best && fits(best) ? { block: best, isMoved: best !== partners.get(block) } : undefined;
  };
}
