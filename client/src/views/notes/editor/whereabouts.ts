/** Uses the editor's steps to find the new position of each line and block after an edit. */
import type { Node } from "@tiptap/pm/model";
import type { Mapping } from "@tiptap/pm/transform";
import * as Y from "yjs";

/** A Yjs element, with its editor node and position before the edit. */
export interface PlacedElement {
  readonly type: Y.XmlElement;
  readonly node: Node;
  readonly at: number;
}

interface Whereabouts {
  /** Returns the old lines, in order, whose text now makes up the block at this position. */
  readonly linesAt: (at: number) => readonly Y.XmlElement[];
  /** The other blocks by new position. Each element occurs once. */
  readonly blocks: ReadonlyMap<number, Y.XmlElement>;
  /** For each element, the new position of one of the lines that it contained. */
  readonly lineIn: ReadonlyMap<unknown, number>;
}

export function whereabouts(
  places: readonly PlacedElement[],
  after: Node,
  mapping: Mapping,
): Whereabouts {
  const blocks = new Map<number, Y.XmlElement>();
  const at = new Map<number, PlacedElement[]>();
  const cut = new Set<PlacedElement>();
  const lines = places.filter(({ node }) => node.isTextblock);
  const inverse = mapping.invert();
  const isInserted = (place: number): boolean => inverse.mapResult(place).deletedAfter;
  const positions = places.map((place) => placeNow(place, after, mapping));
  findReinserted(places, positions, after, isInserted);
  for (const [index, place] of places.entries()) {
    const now = positions[index];
    if (!place.node.isTextblock) {
      if (now !== undefined) blocks.set(now, place.type);
    } else if (now === undefined) cut.add(place);
    else at.set(now, [...(at.get(now) ?? []), place]);
  }
  if (cut.size > 0) findCut();
  const joined = new Map<number, readonly Y.XmlElement[]>();
  const lineIn = new Map<unknown, number>();
  for (const [place, all] of at) {
    for (const { type } of all) {
      let holder: unknown = type;
      for (; holder instanceof Y.XmlElement; holder = holder.parent) lineIn.set(holder, place);
    }
    // Do not join an empty line: text that a peer types there concurrently does not belong to the
    // joined line.
    const written = all.filter(({ node }) => node.content.size > 0);
    joined.set(
      place,
      (written.length > 0 ? written : all.slice(0, 1)).map(({ type }) => type),
    );
  }
  followFirstLines(blocks, places, joined, after);
  return { linesAt: (place) => joined.get(place) ?? [], blocks, lineIn };

  /** Matches lines that a step deleted and reinserted, elsewhere or joined to a neighbour. */
  function findCut(): void {
    after.descendants((node, place) => {
      if (!node.isTextblock) return;
      const here = at.get(place);
      if (here === undefined) {
        const same =
          [...cut].find((each) => each.node === node) ??
          [...cut].find((each) => node.content.size > 0 && textOf(each.node) === textOf(node));
        if (same !== undefined && isInserted(place) && cut.delete(same)) at.set(place, [same]);
        return;
      }
      const text = textOf(node);
      for (;;) {
        const known = here.map((each) => textOf(each.node)).join("");
        const [first, last] = [here[0], here.at(-1)];
        if (known.length >= text.length || !first || !last) return;
        const before = lines[lines.indexOf(first) - 1];
        const following = lines[lines.indexOf(last) + 1];
        if (following && cut.has(following) && text.startsWith(known + textOf(following.node))) {
          here.push(following);
          cut.delete(following);
        } else if (before && cut.has(before) && text.endsWith(textOf(before.node) + known)) {
          here.unshift(before);
          cut.delete(before);
        } else return;
      }
    });
  }
}

/** A move deletes a block and inserts an equal one. Fills in the positions of it and its descendants. */
function findReinserted(
  places: readonly PlacedElement[],
  positions: (number | undefined)[],
  after: Node,
  isInserted: (place: number) => boolean,
): void {
  /** By node size, the ranges of `places` that make up a wholly deleted block. */
  const deleted = new Map<number, [from: number, to: number][]>();
  for (const [from, { node, at }] of places.entries()) {
    if (node.isTextblock || positions[from] !== undefined) continue;
    let to = from;
    while (Number(places[to]?.at) < at + node.nodeSize) to++;
    const ranges = deleted.get(node.nodeSize) ?? [];
    deleted.set(node.nodeSize, ranges);
    ranges.push([from, to]);
  }
  if (deleted.size === 0) return;
  after.descendants((node, position) => {
    const ranges = deleted.get(node.nodeSize);
    const range =
      ranges &&
      (!isTablePart(node) || node.type.name === "tableRow") &&
      isInserted(position) &&
      ranges.find(
        ([from, to]) =>
          places[from]?.node.eq(node) && positions.slice(from, to).every((at) => at === undefined),
      );
    if (!range) return !node.isTextblock;
    const shift = position - Number(places[range[0]]?.at);
    for (let [index] = range; index < range[1]; index++) {
      positions[index] = Number(places[index]?.at) + shift;
    }
    return false;
  });
}

export const isTablePart = ({ type }: Node): boolean => /^table./u.test(type.name);

export const isItem = ({ type }: Node): boolean =>
  type.name === "taskItem" || type.name === "listItem";

/** Identifies a list item by its first line, whatever the steps did to the item's start. */
function followFirstLines(
  blocks: Map<number, Y.XmlElement>,
  places: readonly PlacedElement[],
  lines: ReadonlyMap<number, readonly Y.XmlElement[]>,
  after: Node,
): void {
  const lineAt = new Map([...lines].map(([at, [first]]) => [first, at]));
  const blockAt = new Map([...blocks].map(([at, type]) => [type, at]));
  for (const [index, { type, node, at }] of places.entries()) {
    const first = places[index + 1];
    const now = isItem(node) && first?.at === at + 1 ? lineAt.get(first.type) : undefined;
    if (!now || after.nodeAt(now - 1)?.type !== node.type) continue;
    const was = blockAt.get(type) ?? -1;
    if (blocks.get(was) === type) blocks.delete(was);
    blocks.set(now - 1, type);
  }
}

const textOf = (node: Node): string => node.textBetween(0, node.content.size, undefined, "\uFFFC");

/** Returns the new start of the block that holds this content, or undefined if it was deleted. */
function placeNow({ node, at }: PlacedElement, after: Node, mapping: Mapping): number | undefined {
  if (node.isTextblock) {
    const start = mapping.mapResult(at + 1, 1);
    const end = mapping.mapResult(at + 1 + node.content.size, -1);
    const inside = !start.deletedAfter ? start.pos : !end.deletedBefore ? end.pos : undefined;
    if (inside !== undefined) {
      const $inside = after.resolve(inside);
      if ($inside.parent.isTextblock) return $inside.before();
    }
  }
  const itself = mapping.mapResult(at, 1);
  // Changing a leaf's attributes, such as an image's width, replaces it in place.
  const place = itself.deletedAfter && node.isLeaf ? mapping.map(at, -1) : itself.pos;
  if (itself.deletedAfter && !node.isLeaf) return undefined;
  const now = after.nodeAt(place);
  return now !== null && now.isTextblock === node.isTextblock ? place : undefined;
}
