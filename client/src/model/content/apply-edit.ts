/** Applies an edit that was made to a lossy copy of a note, such as its Markdown, to the note. */
import {
  type Content,
  Element,
  isLine,
  keyOf,
  textOfRuns,
  normalized,
  type Piece,
  sliced,
  Text,
} from "./content.ts";
import { type Hunk, hunksOf } from "./hunks.ts";
import { placesOf } from "./places.ts";

/** Returns `edited` with what `copy` lacks of `original`, such as ids and column widths. */
export function applyEdit(original: Content, copy: Content, edited: Content): Content {
  if (keyOf(copy) === keyOf(edited)) return original;
  if (isLine(edited)) return withLineEnd(original, copy, edited);
  return editBlocks(...withOriginals(original, copy, edited));
}

/** Restores the original's unedited blocks where the copy represents them differently. */
function withOriginals(
  original: Content,
  copy: Content,
  edited: Content,
): readonly [original: Content, copy: Content, edited: Content] {
  const edits = hunksOf(copy, edited);
  let [before, after] = [copy, edited];
  for (const { from, to, at, until } of outlineHunks(original, copy).toReversed()) {
    const isEmptyEnd = to === original.length && to > from && isEmpty(original[to - 1]);
    const blocks = original.slice(from, isEmptyEnd ? to - 1 : to);
    const isEdited = edits.some((edit) => edit.from < until && edit.to > at);
    if (isEdited || blocks.every(isEmpty)) continue;
    const last = edits.findLast((edit) => edit.to <= at);
    before = before.toSpliced(at, until - at, ...blocks);
    after = after.toSpliced(at + (last ? last.until - last.to : 0), until - at, ...blocks);
  }
  return [original, before, after];
}

const isEmpty = (piece: Piece | undefined): boolean =>
  piece !== undefined && outline(piece) === "paragraph()";

function editBlocks(original: Content, copy: Content, edited: Content): Content {
  const sources = counterparts(original, copy);
  const places = counterparts(copy, edited);
  const stayed = new Set(
    places.flatMap(([piece, at]) => (piece.key === copy[at]?.key ? [at] : [])),
  );
  const moved = new Map(
    sources.flatMap(([{ key }, from], at) =>
      stayed.has(at) ? [] : [[key, original[from]] as const],
    ),
  );
  const copied = new Set(sources.map(([, from]) => from));
  let next = 0;
  /** Blocks without text that the copy omits. */
  const uncopiedBefore = (end: number): Content => {
    const from = next;
    next = Math.max(next, end);
    return original
      .slice(from, next)
      .filter((piece, at) => piece instanceof Element && piece.isBlank && !copied.has(from + at));
  };
  return places.flatMap(([piece, at]) => {
    const [before, from = -1] = sources[at] ?? [];
    const source = stayed.has(at) ? undefined : moved.get(piece.key);
    // One block of source text can be several in the copy, and must not be added to those.
    const isSplit = [at - 1, at + 1].some((beside) => sources[beside]?.[1] === -1);
    const isPart = isSplit && before && outline(before) !== outline(original[from] ?? before);
    return [
      ...uncopiedBefore(from),
      source ?? (isPart ? piece : editPiece(original[from], before, piece)),
    ];
  });
}

function editPiece(source: Piece | undefined, before: Piece | undefined, piece: Piece): Piece {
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
}

/** Markdown drops the space that someone has just typed at the end of a line. */
function withLineEnd(original: Content, copy: Content, edited: Content): Content {
  const last = original.at(-1);
  const lastWord = (line: Content): string | undefined =>
    line.map(outline).join("").split(" ").at(-1);
  if (!(last instanceof Text) || !lastWord(copy)?.trim() || lastWord(copy) !== lastWord(edited))
    return edited;
  const text = textOfRuns(last.runs);
  if (!text.endsWith(" ")) return edited;
  return normalized([...edited, new Text(sliced(last.runs, text.trimEnd().length, Infinity))]);
}

/** Returns each piece of `side` with the index of its counterpart in `base`, or -1. */
function counterparts(base: Content, side: Content): (readonly [Piece, number])[] {
  const indexes: number[] = [];
  let next = 0;
  for (const { from, to, at, until } of outlineHunks(base, side)) {
    while (next < from) indexes.push(next++);
    while (indexes.length < until) indexes.push(-1);
    for (const [index, place] of placesOf(base.slice(from, to), side.slice(at, until)).entries()) {
      if (place !== undefined) indexes[at + place] = from + index;
    }
    next = to;
  }
  return side.map((piece, at) => [piece, indexes[at] ?? next++]);
}

function outlineHunks(base: Content, side: Content): readonly Hunk[] {
  const comparable = (piece: Piece): Pick<Piece, "key" | "isBlank"> => ({
    key: outline(piece),
    isBlank: piece.isBlank,
  });
  return hunksOf(base.map(comparable), side.map(comparable));
}

/** Structure and text, without attributes and marks. */
const outline = (piece: Piece): string =>
  piece instanceof Element
    ? `${piece.name}(${piece.children.map(outline).join("")})`
    : piece.runs.map(({ text }) => text).join("");
