/** Finds from the editor's steps which rows and columns of a table are the same as before. */
import type { Node } from "@tiptap/pm/model";
import type { Mapping } from "@tiptap/pm/transform";
import type { Origins, Shape } from "@skein/shared/note/reshape-table.ts";
import { placeCells, type Placed } from "@skein/shared/note/table-areas.ts";

export interface NodeAt {
  readonly node: Node;
  readonly at: number;
}

/** Undefined if the table has too many gaps. */
export function shapeOf(before: NodeAt, after: NodeAt, steps: Mapping): Shape<NodeAt> | undefined {
  const [oldRows, rows] = [childrenOf(before), childrenOf(after)];
  const [old, now] = [place(oldRows), place(rows)];
  if (old === undefined || now === undefined) return undefined;
  const sameRows = new Map<unknown, number>();
  const rowAt = new Map(rows.map(({ at }, index) => [at, index]));
  const deleted = new Set<Node>();
  for (const [index, { node, at }] of oldRows.entries()) {
    const { pos, deletedAfter } = steps.mapResult(at);
    if (deletedAfter) deleted.add(node);
    else sameRows.set(rowAt.get(pos), index);
  }
  // A moved row is new. Paired with the row that it replaces, it would get that row's concurrent edits.
  for (const [index, { node }] of rows.entries()) {
    if (deleted.has(node) && !sameRows.has(index)) sameRows.set(index, -1);
  }
  const sameColumns = new Map<unknown, number>();
  const areaAt = new Map(now.areas.map((area) => [area.cell.at, area]));
  const found = new Set<number>();
  for (const { cell, column, colspan } of old.areas) {
    if (colspan === 1 && found.has(column)) continue;
    // Inside the cell: a change of its attributes replaces its start.
    const { pos, deletedAfter } = steps.mapResult(cell.at + 1);
    const area = areaAt.get(pos - 1);
    if (deletedAfter || area?.colspan !== colspan) continue;
    found.add(column);
    for (let at = 0; at < colspan; at++) sameColumns.set(area.column + at, column + at);
  }
  return {
    rows: originsOf(sameRows, oldRows.length, rows.length),
    columns: originsOf(sameColumns, old.width, now.width),
    areas: now.areas,
    nameOf: ({ node }) => node.type.name,
    attributesOf: ({ node }) => node.attrs,
  };
}

const place = (rows: readonly NodeAt[]): Placed<NodeAt> | undefined =>
  placeCells(rows.map(childrenOf), ({ node }, name) => node.attrs[name]);

function childrenOf(parent: NodeAt): NodeAt[] {
  const children: NodeAt[] = [];
  parent.node.forEach((node, offset) => void children.push({ node, at: parent.at + 1 + offset }));
  return children;
}

/**
 * Returns the old index of each row or column. Those that were replaced, for example by a paste,
 * are paired in order between the known ones.
 */
function originsOf(known: ReadonlyMap<unknown, number>, oldCount: number, count: number): Origins {
  const taken = new Set(known.values());
  let next = 0;
  return Array.from({ length: count }, (_, index) => {
    const origin = known.get(index) ?? (taken.has(next) ? -1 : next);
    if (origin < next || origin >= oldCount) return undefined;
    next = origin + 1;
    return origin;
  });
}
