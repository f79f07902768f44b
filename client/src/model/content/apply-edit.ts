/** Applies an edit that was made to a lossy copy of a note, such as its Markdown, to the note. */
import { type Content, Element, isLine, keyOf, type Piece } from "./content.ts";
import { hunksOf } from "./hunks.ts";
import { placesOf } from "./places.ts";

/** Returns `edited` with what `copy` lacks of `original`, such as ids and column widths. */
export function applyEdit(original: Content, copy: Content, edited: Content): Content {
  if (keyOf(copy) === keyOf(edited)) return original;
  if (isLine(edited)) return edited;
  const sources = counterparts(original, copy);
  return counterparts(copy, edited).map(([piece, at]) => {
    const [before, sourceAt = -1] = sources[at] ?? [];
    const source = original[sourceAt];
    if (!(piece instanceof Element && before instanceof Element && source instanceof Element))
      return piece;
    if (piece.key === before.key) return source;
    if (piece.name !== source.name) return piece;
    const attributes = { ...source.attributes };
    for (const name of Object.keys({ ...before.attributes, ...piece.attributes })) {
      const value = piece.attributes[name] ?? null;
      if (JSON.stringify(value) !== JSON.stringify(before.attributes[name] ?? null))
        attributes[name] = value;
    }
    return new Element(
      piece.name,
      attributes,
      applyEdit(source.children, before.children, piece.children),
    );
  });
}

/** Each piece of `side` with the index of the piece in `base` that it stands for, or -1. */
function counterparts(base: Content, side: Content): (readonly [Piece, number])[] {
  const comparable = (piece: Piece): Pick<Piece, "key" | "isBlank"> => ({
    key: outline(piece),
    isBlank: piece.isBlank,
  });
  const indexes: number[] = [];
  let next = 0;
  for (const { from, to, at, until } of hunksOf(base.map(comparable), side.map(comparable))) {
    while (next < from) indexes.push(next++);
    while (indexes.length < until) indexes.push(-1);
    for (const [index, place] of placesOf(base.slice(from, to), side.slice(at, until)).entries()) {
      if (place !== undefined) indexes[at + place] = from + index;
    }
    next = to;
  }
  return side.map((piece, at) => [piece, indexes[at] ?? next++]);
}

/** Structure and text, without attributes and marks. */
const outline = (piece: Piece): string =>
  piece instanceof Element
    ? `${piece.name}(${piece.children.map(outline).join("")})`
    : piece.runs.map(({ text }) => text).join("");
