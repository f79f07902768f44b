/**
 * Merges lines when some were split or joined. Line by line, moved words would count as deleted in
 * one line and added in another, and would be duplicated if both sides moved them. So these lines
 * are merged as one sequence, in which each line start is a token.
 */
import type { OnConflict } from "./conflicts.ts";
import { type Content, Element, isLine, type Piece, Text } from "./content.ts";
import { LineStart, mergeLine } from "./merge-line.ts";
import { placesOf, wordsIn } from "./places.ts";

/** Returns undefined if no words moved between lines, or if the content is not all lines. */
export function mergeBroken(
  base: Content,
  mine: Content,
  theirs: Content,
  onConflict?: OnConflict,
): Content | undefined {
  if (mine.length === 0 || theirs.length === 0) return undefined;
  if (base.length + mine.length + theirs.length === 3) return undefined;
  if (!isBroken(base, mine) && !isBroken(base, theirs)) return undefined;
  const [was, own, others] = [base, mine, theirs].map(asOneLine);
  if (was === undefined || own === undefined || others === undefined) return undefined;
  const lines: { readonly frame: Element; readonly text: Piece[] }[] = [];
  for (const piece of mergeLine(was, own, others, onConflict)) {
    if (piece instanceof LineStart) lines.push({ frame: piece.frame, text: [] });
    else lines.at(-1)?.text.push(piece);
  }
  return lines.map(({ frame, text }) => filled(frame, text));
}

/** Whether any word was removed from one line and added to another. */
function isBroken(base: Content, side: Content): boolean {
  const places = placesOf(base, side);
  const added = side.map(wordsIn);
  const gone = new Set<string>();
  for (const [index, piece] of base.entries()) {
    const now = added[places[index] ?? -1];
    for (const word of wordsIn(piece)) if (now?.delete(word) !== true) gone.add(word);
  }
  return added.some((words) => [...words].some((word) => gone.has(word)));
}

function asOneLine(content: Content): Content | undefined {
  const lines = content.map(lineIn);
  return lines.every((line) => line !== undefined)
    ? lines.flatMap(({ frame, text }) => [new LineStart(frame), ...text])
    : undefined;
}

interface Line {
  /** The elements around the text: a paragraph, or a list item with one paragraph. */
  readonly frame: Element;
  readonly text: Content;
}

/** Elements that count as lines even when they are empty. */
const linesByName: ReadonlySet<string> = new Set(["paragraph", "heading", "codeBlock"]);

function lineIn(piece: Piece): Line | undefined {
  if (piece instanceof Text) return undefined;
  const { name, attributes, children } = piece;
  const [only] = children;
  if (isLine(children) || (only === undefined && linesByName.has(name))) {
    return { frame: new Element(name, attributes, []), text: children };
  }
  const inner = only === undefined || children.length > 1 ? undefined : lineIn(only);
  return inner && { frame: new Element(name, attributes, [inner.frame]), text: inner.text };
}

function filled({ name, attributes, children }: Element, text: Content): Element {
  const [inner] = children;
  return new Element(name, attributes, inner instanceof Element ? [filled(inner, text)] : text);
}
