/** Pairs reworded lines with their originals, so that a line that also moved is recognised. */
import { type Content, Element, type Piece } from "./content.ts";
import { holdsBlocks, leavesOf, lineOf } from "./moved-lines.ts";
import { likeness, lookupsMax, wordsIn } from "./places.ts";

/** Two of three words in common is a rewording. One of two is another line. */
const likenessMin = 0.6;

/** `before` with its blocks unchanged, and the text that its reworded lines have in `after`. */
export function rewordedInPlace(before: Content, after: Content): Content {
  const texts = rewordings(linesOnlyIn(before, after), linesOnlyIn(after, before));
  const reword = (piece: Piece): Piece => {
    if (!(piece instanceof Element)) return piece;
    const children = holdsBlocks(piece) ? piece.children.map(reword) : texts.get(piece);
    return children === undefined ? piece : new Element(piece.name, piece.attributes, children);
  };
  return texts.size === 0 ? before : before.map(reword);
}

function linesOnlyIn(content: Content, other: Content): Element[] {
  const shared = new Set([undefined, ...leavesOf(other).map(lineOf)]);
  return leavesOf(content).filter(
    (piece): piece is Element =>
      // Code and properties cannot hold the formatting of other lines.
      piece instanceof Element &&
      ["paragraph", "heading"].includes(piece.name) &&
      !shared.has(lineOf(piece)),
  );
}

/** Pairs lines that resemble each other more than any other line. */
function rewordings(removed: readonly Element[], added: readonly Element[]): Map<Piece, Content> {
  const texts = new Map<Piece, Content>();
  const [before, after] = [removed.map(wordsIn), added.map(wordsIn)];
  if (before.reduce((sum, { size }) => sum + size + 1, 0) * after.length > lookupsMax) return texts;
  const scores = before.map((old) => after.map((now) => likeness(old, now)));
  for (const [at, line] of removed.entries()) {
    const place = onlyBest(scores[at] ?? []);
    const match = added[place];
    if (match && onlyBest(scores.map((row) => row[place] ?? 0)) === at)
      texts.set(line, match.children);
  }
  return texts;
}

/** -1 for a tie, or if no score is high enough. */
function onlyBest(scores: readonly number[]): number {
  const best = scores.reduce((a, b) => Math.max(a, b), likenessMin);
  const at = scores.indexOf(best);
  return at === scores.lastIndexOf(best) ? at : -1;
}
