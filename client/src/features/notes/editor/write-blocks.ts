/**
 * Writes what somebody did in an editor into the note, block by block. The binding's own way compares two trees and
 * makes anew what it does not recognise; here the steps of the editor say what became of each line, so that it stays
 * the same line in another block, at another place or behind another line (shared/src/note/lines.ts). Within a line
 * the binding compares letters.
 */
import type { Node } from "@tiptap/pm/model";
import { Mapping, type StepMap } from "@tiptap/pm/transform";
import { updateYFragment } from "@tiptap/y-tiptap";
import * as Y from "yjs";
import { bringBack, takeOverLine } from "@skein/shared/note/lines.ts";

/** The binding, as far as it matters here. */
export interface Bound {
  readonly type: Y.XmlFragment;
  /** What of the editor's document shows which part of the note. */
  readonly mapping: Map<unknown, unknown>;
}

/** A part of the note, and where it stood in the editor. */
interface Place {
  readonly type: Y.XmlElement;
  readonly node: Node;
  readonly at: number;
}

/**
 * @param maps How `before` became `after`.
 * @returns All that the editor now shows otherwise than before, each with what holds it.
 */
export function writeBlocks(
  binding: Bound,
  before: Node,
  after: Node,
  maps: readonly StepMap[],
): readonly Y.XmlElement[] {
  const { type: content, mapping } = binding;
  const { doc } = content;
  if (doc === null) throw new Error("a note without its document");
  const places: Place[] = [];
  collect(content, before, 0, changedIn(before, after));
  const { linesAt, blocks, lineIn } = whereabouts(places, after, new Mapping([...maps]));
  const texts: (readonly [type: Y.XmlElement, node: Node])[] = [];
  const left = new Map<Y.XmlFragment, readonly Y.XmlElement[]>();
  const written: Y.XmlElement[] = [];
  write(content, content.toArray() as Y.XmlElement[], after, 0);
  mapping.set(content, after);
  // Only now is it known which lines stand somewhere else.
  const going = [...left].flatMap(([parent, types]) => {
    const seen = new Set<unknown>(parent.toArray());
    return types.filter((type) => seen.has(type) || !isTextBlock(mapping.get(type)));
  });
  doc.transact((transaction) => {
    for (const type of going) type._item?.delete(transaction);
  });
  for (const type of [...left.values()].flat()) mapping.delete(type);
  for (const [type, node] of texts) {
    bringBack(type);
    updateYFragment(doc, type, node, binding as never);
  }
  return written;

  /** All that may have changed. */
  function collect(parent: Y.XmlFragment, node: Node, start: number, changed: Range): void {
    let [index, at] = [0, start];
    for (const child of parent.toArray() as Y.XmlElement[]) {
      const shown = mapping.get(child);
      let [next, nextAt] = [index, at];
      while (next < node.childCount && node.child(next) !== shown) {
        nextAt += node.child(next++).nodeSize;
      }
      // Concurrent changes can leave what no editor shows as it is.
      if (next === node.childCount) continue;
      const found = node.child(next);
      [index, at] = [next + 1, nextAt + found.nodeSize];
      if (nextAt > changed.to) return;
      if (at < changed.from) continue;
      places.push({ type: child, node: found, at: nextAt });
      if (!found.isTextblock) collect(child, found, nextAt + 1, changed);
    }
  }

  /** @param children What is seen of `parent`. */
  function write(
    parent: Y.XmlFragment,
    children: readonly Y.XmlElement[],
    node: Node,
    start: number,
  ): void {
    const anew = isRow(node) ? cellsToMakeAnew(children, node) : [];
    for (const cell of anew) left.set(cell, cell.toArray() as Y.XmlElement[]);
    const usable = (type: Y.XmlElement | undefined) =>
      type !== undefined && anew.includes(type) ? undefined : type;
    const { first, last } = sameAtEnds(children.map(usable), node, start, isSame);
    // What no editor shows stays.
    const old = children.slice(first, children.length - last).filter((type) => mapping.has(type));
    const now: (readonly [child: Node, at: number])[] = [];
    node.forEach((child, offset, index) => {
      if (index >= first && index < node.childCount - last) now.push([child, start + offset]);
    });
    const wanted = reused(old, now).map((type, index) =>
      fillsOrEmpties(type, now[index]?.[0]) ? undefined : usable(type),
    );
    const kept = inOrder(old, wanted);
    let previous = children[first - 1] ?? null;
    for (const [index, [child, at]] of now.entries()) {
      const known = wanted[index];
      const isKept = known !== undefined && kept.has(known);
      const type: Y.XmlElement = isKept ? known : new Y.XmlElement(child.type.name);
      if (!isKept) parent.insertAfter(previous, [type]);
      previous = type;
      if (mapping.get(type) === child) continue;
      mapping.set(type, child);
      written.push(type);
      if (child.isTextblock) {
        for (const line of linesAt(at)) if (line !== type) takeOverLine(type, line);
        texts.push([type, child]);
      } else {
        // A row that was taken away is there again with all cells that were seen in it.
        if (isRow(child)) bringBack(type);
        writeAttributes(type, child);
        write(type, isKept ? (type.toArray() as Y.XmlElement[]) : [], child, at + 1);
      }
    }
    const gone = old.filter((type) => !kept.has(type));
    if (gone.length > 0) left.set(parent, gone);
  }

  /** Those that show late words of a cell that was taken away, where a new cell beside them would show these instead. */
  function cellsToMakeAnew(cells: readonly Y.XmlElement[], row: Node): readonly Y.XmlElement[] {
    if (row.children.every(({ type }, index) => type.name === cells[index]?.nodeName)) return [];
    const showsOthers = (cell: Y.XmlElement) =>
      cell.toArray().some(({ _item: item }) => item?.parent !== cell);
    return cells.filter((cell) => lineIn.has(cell) && showsOthers(cell));
  }

  /** A block and its copy are one node: only the steps tell them apart. */
  function isSame(type: unknown, child: Node, at: number): boolean {
    const line = lineIn.get(type) ?? at;
    return mapping.get(type) === child && line >= at && line < at + child.nodeSize;
  }

  /** The element that each block was before, if it is one of these. */
  function reused(
    old: readonly Y.XmlElement[],
    now: readonly (readonly [child: Node, at: number])[],
  ): readonly (Y.XmlElement | undefined)[] {
    const free = new Set(old);
    const take = (type: Y.XmlElement | undefined, { type: { name } }: Node) =>
      type !== undefined && type.nodeName === name && free.delete(type) ? type : undefined;
    const wanted = now.map(([child, at]) => {
      if (child.isTextblock) return take(linesAt(at)[0], child);
      return take(child.isLeaf ? blocks.get(at) : aroundFirstLine(child, at), child);
    });
    return wanted.map((type, index) => {
      const [child, at] = now[index] ?? [];
      if (type !== undefined || child === undefined || at === undefined) return type;
      const { firstChild, lastChild } = child;
      const isIt = (each: Y.XmlElement) => {
        const was = mapping.get(each) as Node;
        return was.firstChild === firstChild || was.lastChild === lastChild;
      };
      const isList = !child.isTextblock && !child.isLeaf;
      return take(blocks.get(at), child) ?? take(isList ? [...free].find(isIt) : undefined, child);
    });

    /** A list is the one that its first line was in. */
    function aroundFirstLine(child: Node, at: number): Y.XmlElement | undefined {
      let found: Y.XmlElement | undefined;
      child.descendants((inner, offset) => {
        found ??= inner.isTextblock ? linesAt(at + 1 + offset)[0] : undefined;
        return found === undefined && !inner.isTextblock;
      });
      let type: unknown = found;
      while (type instanceof Y.XmlElement && !free.has(type as Y.XmlElement)) type = type.parent;
      return type instanceof Y.XmlElement ? (type as Y.XmlElement) : undefined;
    }
  }
}

const isRow = ({ type }: Node): boolean => type.name === "tableRow";

/**
 * Nobody sees a row that has lost all its cells, as to merged ones above it; one that never had any is seen. So such a
 * row is made anew, and also when it gets cells, which Undo may take again.
 */
function fillsOrEmpties(type: Y.XmlElement | undefined, node: Node | undefined): boolean {
  if (type === undefined || node === undefined || !isRow(node)) return false;
  return (type.length === 0) !== (node.childCount === 0);
}

const isTextBlock = (node: unknown): boolean => (node as Node | undefined)?.isTextblock === true;

/** From here to there in the document before. */
interface Range {
  readonly from: number;
  readonly to: number;
}

function changedIn(before: Node, after: Node): Range {
  let [from, to] = [0, before.content.size];
  for (let [a, b]: [Node, Node] = [before, after]; ;) {
    let [first, last] = [0, 0];
    while (first < a.childCount && a.child(first) === b.maybeChild(first)) {
      from += a.child(first++).nodeSize;
    }
    const count = Math.min(a.childCount, b.childCount) - first;
    while (last < count && a.child(a.childCount - 1 - last) === b.child(b.childCount - 1 - last)) {
      to -= a.child(a.childCount - 1 - last++).nodeSize;
    }
    const [one, other] = [a.maybeChild(first), b.maybeChild(first)];
    const isOne = a.childCount - first - last === 1 && b.childCount - first - last === 1;
    if (!isOne || !one || !other || one.isTextblock || one.isLeaf) return { from, to };
    // It is another, with the same in it.
    if (!one.sameMarkup(other) || one.content.eq(other.content)) return { from, to };
    [a, b, from, to] = [one, other, from + 1, to - 1];
  }
}

/** How many children are the same as before, from either end on. */
interface Ends {
  readonly first: number;
  readonly last: number;
}

function sameAtEnds(
  types: readonly unknown[],
  node: Node,
  start: number,
  isSame: (type: unknown, child: Node, at: number) => boolean,
): Ends {
  const count = Math.min(types.length, node.childCount);
  let [first, last] = [0, 0];
  for (let at = start; first < count && isSame(types[first], node.child(first), at);) {
    at += node.child(first++).nodeSize;
  }
  for (let at = start + node.content.size; first + last < count; last++) {
    const child = node.child(node.childCount - 1 - last);
    at -= child.nodeSize;
    if (!isSame(types.at(-1 - last), child, at)) break;
  }
  return { first, last };
}

function writeAttributes(type: Y.XmlElement, { attrs }: Node): void {
  const before = type.getAttributes() as Record<string, unknown>;
  for (const name of new Set([...Object.keys(before), ...Object.keys(attrs)])) {
    const value: unknown = attrs[name] ?? undefined;
    if (value === before[name]) continue;
    if (value === undefined) type.removeAttribute(name);
    else type.setAttribute(name, value as string);
  }
}

interface Whereabouts {
  /** By the place of a block in the new document: whose lines stand there, one behind the other. */
  readonly linesAt: (at: number) => readonly Y.XmlElement[];
  /** Other blocks, by place. */
  readonly blocks: ReadonlyMap<number, Y.XmlElement>;
  /** By element: the place in the new document of one of the lines that it held. */
  readonly lineIn: ReadonlyMap<unknown, number>;
}

function whereabouts(places: readonly Place[], after: Node, mapping: Mapping): Whereabouts {
  const blocks = new Map<number, Y.XmlElement>();
  const at = new Map<number, Place[]>();
  const cut = new Set<Place>();
  const lines = places.filter(({ node }) => node.isTextblock);
  for (const place of places) {
    const now = placeNow(place, after, mapping);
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
    // What others write in an empty line meanwhile is no part of the one that it is joined to.
    const written = all.filter(({ node }) => node.content.size > 0);
    joined.set(
      place,
      (written.length > 0 ? written : all.slice(0, 1)).map(({ type }) => type),
    );
  }
  return { linesAt: (place) => joined.get(place) ?? [], blocks, lineIn };

  /** Some steps put anew what they only move: to another place, or behind the line before. */
  function findCut(): void {
    after.descendants((node, place) => {
      if (!node.isTextblock) return;
      const here = at.get(place);
      if (here === undefined) {
        const same =
          [...cut].find((each) => each.node === node) ??
          [...cut].find((each) => node.content.size > 0 && wordsIn(each.node) === wordsIn(node));
        if (same !== undefined && cut.delete(same)) at.set(place, [same]);
        return;
      }
      const words = wordsIn(node);
      for (;;) {
        const known = here.map((each) => wordsIn(each.node)).join("");
        const [first, last] = [here[0], here.at(-1)];
        if (known.length >= words.length || !first || !last) return;
        const before = lines[lines.indexOf(first) - 1];
        const behind = lines[lines.indexOf(last) + 1];
        if (behind && cut.has(behind) && words.startsWith(known + wordsIn(behind.node))) {
          here.push(behind);
          cut.delete(behind);
        } else if (before && cut.has(before) && words.endsWith(wordsIn(before.node) + known)) {
          here.unshift(before);
          cut.delete(before);
        } else return;
      }
    });
  }
}

const wordsIn = (node: Node): string => node.textBetween(0, node.content.size, undefined, "\uFFFC");

/** Where the block that has its line now begins; undefined if it was taken away. */
function placeNow({ node, at }: Place, after: Node, mapping: Mapping): number | undefined {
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
  // A picture that gets another width is put in its own place anew.
  const place = itself.deletedAfter && node.isLeaf ? mapping.map(at, -1) : itself.pos;
  if (itself.deletedAfter && !node.isLeaf) return undefined;
  const now = after.nodeAt(place);
  return now !== null && now.isTextblock === node.isTextblock ? place : undefined;
}

/** Of the elements wanted as many as possible that stand in the same order as before. */
function inOrder(
  old: readonly Y.XmlElement[],
  wanted: readonly (Y.XmlElement | undefined)[],
): ReadonlySet<Y.XmlElement> {
  const indexes = new Map(old.map((type, index) => [type, index]));
  const types = wanted.filter((type) => type !== undefined);
  const order = types.map((type) => indexes.get(type) ?? 0);
  // The longest ascending part: of each length the one that ends lowest.
  const ends: number[] = [];
  const before: (number | undefined)[] = [];
  for (const [at, index] of order.entries()) {
    let [low, high] = [0, ends.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((order[ends[middle] ?? 0] ?? 0) < index) low = middle + 1;
      else high = middle;
    }
    before.push(ends[low - 1]);
    ends[low] = at;
  }
  const kept = new Set<Y.XmlElement>();
  for (let at = ends.at(-1); at !== undefined; at = before[at]) {
    const type = types[at];
    if (type !== undefined) kept.add(type);
  }
  return kept;
}
