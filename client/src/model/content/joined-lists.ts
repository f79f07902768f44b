/** Joins two lists into one where both sides of a merge inserted a list in the same place. */
import { type Content, Element, isLine, type Piece } from "./content.ts";
import { hunksOf } from "./hunks.ts";

/** @param sides The merged versions. Lists that are adjacent in one of them stay separate. */
export function withJoinedLists(merged: Content, sides: readonly Content[]): Content {
  const apart = new Set(sides.flatMap(seamsIn));
  const join = (content: Content): Content => {
    const joined: Piece[] = [];
    for (const [at, piece] of content.entries()) {
      const [last, seams] = [joined.at(-1), seamsAt(content, at)];
      if (!(piece instanceof Element) || isLine(piece.children)) joined.push(piece);
      else if (
        last instanceof Element &&
        seams.length > 0 &&
        !seams.some((each) => apart.has(each))
      )
        joined.splice(-1, 1, combined(last, join(piece.children)));
      else joined.push(new Element(piece.name, piece.attributes, join(piece.children)));
    }
    return joined;
  };
  return join(merged);
}

/** Items that both lists have are kept once. */
function combined({ name, attributes, children }: Element, added: Content): Element {
  const items = [...children];
  for (const { to, at, until } of hunksOf(children, added).toReversed())
    items.splice(to, 0, ...added.slice(at, until));
  return new Element(name, attributes, items);
}

/** Names the boundary between two lists of one kind before `at`, if any, by its adjacent items. */
function seamsAt(content: Content, at: number): string[] {
  const [a, b] = [content[at - 1], content[at]];
  // Untranslated: a node name.
  const isSeam =
    a instanceof Element && b instanceof Element && a.name === b.name && a.name.endsWith("List");
  return isSeam ? [`after ${a.children.at(-1)?.key}`, `before ${b.children[0]?.key}`] : [];
}

const seamsIn = (content: Content): string[] =>
  content.flatMap((piece, at) =>
    piece instanceof Element ? [...seamsAt(content, at), ...seamsIn(piece.children)] : [],
  );
