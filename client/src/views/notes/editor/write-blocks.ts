/**
 * Writes a local edit into the Yjs document, block by block. The stock binding diffs two trees and
 * recreates whatever it does not recognize. Here the editor's steps tell what happened to each
 * line, so a line keeps its identity when it is converted, moved or joined
 * (shared/src/note/lines.ts). Within a line, the binding still diffs characters.
 */
import type { Node } from "@tiptap/pm/model";
import { Mapping, type StepMap } from "@tiptap/pm/transform";
import { updateYFragment } from "@tiptap/y-tiptap";
import * as Y from "yjs";
import { isTable } from "@skein/shared/note/elements.ts";
import { restoreBlock, moveBlock, tableLayoutOf, takeOverLine } from "@skein/shared/note/lines.ts";
import {
  type Reshaped,
  reshapeTable,
  writeCellAttributes,
} from "@skein/shared/note/reshape-table.ts";
import type { TableLayout } from "@skein/shared/note/table-layout.ts";
import { longestRise } from "../../../model/content/longest-rise.ts";
import { type NodeAt, shapeOf } from "./table-shape.ts";
import { isItem, isTablePart, type PlacedElement, whereabouts } from "./whereabouts.ts";

/** The parts of the Yjs binding that are used here. */
export interface Bound {
  readonly type: Y.XmlFragment;
  /** Maps Yjs types to the editor nodes that show them. */
  readonly mapping: Map<unknown, unknown>;
}

/**
 * @param maps The step maps from `before` to `after`.
 * @returns The elements that changed, and their ancestors.
 */
export function writeBlocks(
  binding: Bound,
  before: Node,
  after: Node,
  maps: readonly StepMap[],
): readonly Y.XmlElement[] {
  const { type: content, mapping } = binding;
  const { doc } = content;
  // Untranslated: a programming error.
  if (doc === null) throw new Error("The note is not attached to a Yjs document.");
  const places: PlacedElement[] = [];
  const tables = new Map<unknown, NodeAt & { readonly layout: TableLayout | undefined }>();
  collect(content, before, 0, changedIn(before, after));
  const steps = new Mapping([...maps]);
  const { linesAt, blocks, lineIn } = whereabouts(places, after, steps);
  const identified = new Set(blocks.values());
  /** The elements that have a place in the new document. */
  const placed = new Set<Y.XmlElement>();
  const reshaped: Reshaped<NodeAt>[] = [];
  const texts: (readonly [type: Y.XmlElement, node: Node])[] = [];
  const left = new Map<Y.XmlFragment, readonly Y.XmlElement[]>();
  const written: Y.XmlElement[] = [];
  write(content, content.toArray() as Y.XmlElement[], after, 0);
  mapping.set(content, after);
  // Delete only now, when it is known which elements were moved instead.
  for (const [parent, types] of left)
    left.set(
      parent,
      types.filter((type) => !placed.has(type)),
    );
  const going = [...left].flatMap(([parent, types]) => {
    const seen = new Set<unknown>(parent.toArray());
    return types.filter((type) => seen.has(type) || !isTextBlock(mapping.get(type)));
  });
  doc.transact((transaction) => {
    for (const type of going) type._item?.delete(transaction);
  });
  for (const { drop } of reshaped) drop();
  for (const type of [...left.values()].flat()) mapping.delete(type);
  for (const [type, node] of texts) {
    restoreBlock(type);
    updateYFragment(doc, type, node, binding as never);
  }
  for (const { keep } of reshaped) keep();
  return written;

  /** Collects the elements within the changed range. */
  function collect(parent: Y.XmlFragment, node: Node, start: number, changed: Range): void {
    let [index, at] = [0, start];
    for (const child of parent.toArray() as Y.XmlElement[]) {
      const shown = mapping.get(child);
      let [next, nextAt] = [index, at];
      while (next < node.childCount && node.child(next) !== shown) {
        nextAt += node.child(next++).nodeSize;
      }
      // Concurrent edits can leave elements that the editor does not show.
      if (next === node.childCount) continue;
      const found = node.child(next);
      [index, at] = [next + 1, nextAt + found.nodeSize];
      if (nextAt > changed.to) return;
      if (at < changed.from) continue;
      places.push({ type: child, node: found, at: nextAt });
      if (isTable(child))
        tables.set(child, { node: found, at: nextAt, layout: tableLayoutOf(child) });
      if (!found.isTextblock) collect(child, found, nextAt + 1, changed);
    }
  }

  /** @param children The visible children of `parent`. */
  function write(
    parent: Y.XmlFragment,
    children: readonly Y.XmlElement[],
    node: Node,
    start: number,
  ): void {
    const { first, last } = sameAtEnds(children, node, start, isSame);
    // Elements that the editor does not show are left alone.
    const old = children.slice(first, children.length - last).filter((type) => mapping.has(type));
    const now: (readonly [child: Node, at: number])[] = [];
    node.forEach((child, offset, index) => {
      if (index >= first && index < node.childCount - last) now.push([child, start + offset]);
    });
    const wanted = reused(old, now);
    const kept = inOrder(old, wanted);
    let previous = children[first - 1] ?? null;
    for (const [index, [child, at]] of now.entries()) {
      const known = wanted[index];
      const isKept = known !== undefined && kept.has(known);
      // A paragraph has only its text to keep, so it is moved as a line instead of a block.
      const isMoved =
        known !== undefined && !isKept && known.nodeName !== "paragraph" && !isTablePart(child);
      const type: Y.XmlElement = isKept || isMoved ? known : new Y.XmlElement(child.type.name);
      if (isMoved) moveBlock(type, parent, previous);
      else if (!isKept) parent.insertAfter(previous, [type]);
      placed.add(type);
      previous = type;
      if (mapping.get(type) === child) continue;
      mapping.set(type, child);
      written.push(type);
      if (child.isTextblock) {
        for (const line of linesAt(at)) if (line !== type) takeOverLine(type, line);
        texts.push([type, child]);
      } else if (type === known) {
        writeAttributes(type, child);
        if (!writeTable(type, child, at))
          write(type, type.toArray() as Y.XmlElement[], child, at + 1);
      } else {
        writeAttributes(type, child, {});
        write(type, [], child, at + 1);
      }
    }
    const gone = old.filter((type) => !kept.has(type));
    if (gone.length > 0) left.set(parent, gone);
  }

  /** False if `table` is not a table with a layout. */
  function writeTable(table: Y.XmlElement, node: Node, at: number): boolean {
    const was = tables.get(table);
    const shape = was && shapeOf(was, { node, at }, steps);
    if (was?.layout === undefined || shape === undefined) return false;
    const result = reshapeTable(was.layout, shape);
    reshaped.push(result);
    for (const [index, row] of result.rows.entries()) {
      if (mapping.get(row) !== node.child(index)) written.push(row);
      mapping.set(row, node.child(index));
    }
    for (const { cell, type, before: old } of result.cells) {
      const isUnchanged = isSame(old, cell.node, cell.at);
      const attributes = (mapping.get(old) as Node | undefined)?.attrs;
      mapping.set(type, cell.node);
      if (isUnchanged) continue;
      written.push(type);
      if (attributes !== cell.node.attrs) writeCellAttributes(type, cell.node.attrs);
      write(type, type.toArray() as Y.XmlElement[], cell.node, cell.at + 1);
    }
    return true;
  }

  /** A block and its duplicate can be the same node object, so the position is checked too. */
  function isSame(type: unknown, child: Node, at: number): boolean {
    const line = lineIn.get(type) ?? at;
    return mapping.get(type) === child && line >= at && line < at + child.nodeSize;
  }

  /** Returns the existing element for each new block: one of `old`, or one that moved here. */
  function reused(
    old: readonly Y.XmlElement[],
    now: readonly (readonly [child: Node, at: number])[],
  ): readonly (Y.XmlElement | undefined)[] {
    const free = new Set(old.filter((type) => !identified.has(type)));
    const take = (type: Y.XmlElement | undefined, { type: { name } }: Node) =>
      type !== undefined && type.nodeName === name && free.delete(type) ? type : undefined;
    const wanted = now.map(([child, at]) => {
      const type = child.isTextblock ? linesAt(at)[0] : blocks.get(at);
      const was = mapping.get(type) as Node | undefined;
      if (was?.type === child.type) return type;
      // Do not reuse another list item, which would bring its checked state along.
      return child.isTextblock || isItem(child)
        ? undefined
        : take(aroundFirstLine(child, at), child);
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
      return take(isList ? [...free].find(isIt) : undefined, child);
    });

    /** Identifies a list by the element that contained its first line. */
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

const isTextBlock = (node: unknown): boolean => (node as Node | undefined)?.isTextblock === true;

/** A range in the document before the edit. */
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
    // The block itself was replaced, so do not descend into it.
    if (!one.sameMarkup(other) || one.content.eq(other.content)) return { from, to };
    [a, b, from, to] = [one, other, from + 1, to - 1];
  }
}

/** The numbers of unchanged children at the start and at the end. */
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

function writeAttributes(
  type: Y.XmlElement,
  { attrs }: Node,
  before: Record<string, unknown> = type.getAttributes(),
): void {
  for (const name of new Set([...Object.keys(before), ...Object.keys(attrs)])) {
    const value: unknown = attrs[name] ?? undefined;
    if (value === before[name]) continue;
    if (value === undefined) type.removeAttribute(name);
    else type.setAttribute(name, value as string);
  }
}

/** Returns the largest subset of `wanted` whose order is unchanged. */
function inOrder(
  old: readonly Y.XmlElement[],
  wanted: readonly (Y.XmlElement | undefined)[],
): ReadonlySet<Y.XmlElement> {
  const indexes = new Map(old.map((type, index) => [type, index]));
  const types = wanted.filter((type) => type !== undefined && indexes.has(type));
  const order = types.map((type) => indexes.get(type as Y.XmlElement) ?? 0);
  return new Set(Array.from(longestRise(order), (at) => types[at] as Y.XmlElement));
}
