/** Matches the rows and columns of two versions of a table, and merges tables three-way by cell. */
import type { Origins, Shape } from "@skein/shared/note/reshape-table.ts";
import { placeCells, type Placed } from "@skein/shared/note/table-areas.ts";
import { type Content, Element, type Piece } from "./content.ts";
import { hunksOf } from "./hunks.ts";
import { placesOf, wordsIn } from "./places.ts";

export const emptyCellContent: Content = [new Element("paragraph", {}, [])];

const isRow = (piece: Piece): piece is Element =>
  piece instanceof Element && piece.name === "tableRow";
const isCell = (piece: Piece): piece is Element =>
  piece instanceof Element && (piece.name === "tableCell" || piece.name === "tableHeader");

function place(rows: Content): Placed<Element> | undefined {
  if (!rows.every(isRow) || !rows.every(({ children }) => children.every(isCell))) return undefined;
  const cells = rows.map(({ children }) => children.filter(isCell));
  return placeCells(cells, ({ attributes }, name) => attributes[name]);
}

/** Finds the old index of each new row and column by its words. Undefined for a malformed table. */
export function shapeOf(before: Content, after: Content): Shape<Element> | undefined {
  const [old, now] = [place(before), place(after)];
  if (old === undefined || now === undefined) return undefined;
  return {
    rows: originsOf(before, after),
    columns: originsOf(columnsOf(old), columnsOf(now)),
    areas: now.areas,
    nameOf: ({ name }) => name,
    attributesOf: ({ attributes }) => attributes,
  };
}

/** Blank rows or columns are all equal, so equality must not pair them. */
function originsOf(before: Content, after: Content): Origins {
  const distinct = before.map((piece) =>
    piece.isBlank ? new Element("", {}, (piece as Element).children) : piece,
  );
  return placesOf(after, distinct, () => true).map((origin, index) =>
    isReplaced(before[origin ?? -1], after[index]) ? undefined : origin,
  );
}

/** Whether both have words in several cells, and none in common. */
function isReplaced(before: Piece | undefined, after: Piece | undefined): boolean {
  if (!(before instanceof Element && after instanceof Element) || before.key === after.key)
    return false;
  const isFilled = ({ children }: Element): boolean =>
    children.filter((cell) => wordsIn(cell).size > 0).length > 1;
  const words = wordsIn(before);
  return (
    ![...wordsIn(after)].some((word) => words.has(word)) && isFilled(before) && isFilled(after)
  );
}

function columnsOf({ width, areas }: Placed<Element>): Content {
  const columns = Array.from({ length: width }, (): Element[] => []);
  for (const { cell, column } of areas) columns[column]?.push(cell);
  return columns.map((cells) => new Element("column", {}, cells));
}

type Versions<Item> = readonly [base: Item, mine: Item, theirs: Item];
type Indexes = Versions<number | undefined>;

/**
 * Merges the rows of a table cell by cell. A row or column that one side deleted stays if the other
 * wrote in it. Undefined for other content and for tables with merged cells.
 */
export function mergeTable(
  versions: Versions<Content>,
  mergeCell: (...cells: Versions<Piece>) => Piece,
): Content | undefined {
  const isPlain = (rows: Content): boolean =>
    place(rows)?.areas.every(({ rowspan, colspan }) => rowspan * colspan === 1) === true;
  if (!versions.every(isPlain)) return undefined;
  const [base, mine, theirs] = versions;
  const [own, others] = [shapeOf(base, mine), shapeOf(base, theirs)];
  if (own === undefined || others === undefined) return undefined;
  const cellsAt = (row: Indexes, column: Indexes): (Piece | undefined)[] =>
    versions.map(
      (rows, side) => (rows[row[side] ?? -1] as Element | undefined)?.children[column[side] ?? -1],
    );
  const isWritten = (row: Indexes, column: Indexes): boolean => {
    const [was, ...sides] = cellsAt(row, column);
    return sides.some((cell) => cell?.isBlank === false && cell.key !== was?.key);
  };
  const isLive = (each: Indexes): boolean => each[0] === undefined || !each.includes(undefined);
  const [myColumns, theirColumns] = [mine, theirs].map((rows) =>
    columnsOf(place(rows) as Placed<Element>),
  );
  const allRows = united(own.rows, others.rows, mine, theirs);
  const columns = united(own.columns, others.columns, myColumns, theirColumns).filter(
    (column) => isLive(column) || allRows.some((row) => isWritten(row, column)),
  );
  const rows = allRows.filter((row) => isLive(row) || columns.some((each) => isWritten(row, each)));
  const empty = new Element("tableCell", { colspan: 1, rowspan: 1 }, emptyCellContent);
  return rows.map((row) => {
    const cells = columns.map((column) => {
      const [was = empty, here, there] = cellsAt(row, column);
      return here && there ? mergeCell(was, here, there) : (here ?? there ?? empty);
    });
    const { attributes } = (theirs[row[2] ?? -1] ?? mine[row[1] ?? -1]) as Element;
    return new Element("tableRow", attributes, cells);
  });
}

/** Whether both sides added the same row or column, even if one filled in more of it. */
function isAddedByBoth(mine: Piece | undefined, theirs: Piece | undefined): boolean {
  if (!(mine instanceof Element && theirs instanceof Element)) return false;
  if (mine.isBlank || theirs.isBlank) return mine.key === theirs.key;
  const [head] = mine.children as Element[];
  if (mine.name === "column" && head?.name === "tableHeader" && !head.isBlank)
    return head.key === theirs.children[0]?.key;
  const filled = ({ children }: Element): Content => children.filter(({ isBlank }) => !isBlank);
  return hunksOf(filled(mine), filled(theirs)).every(({ from, to }) => from === to);
}

/** Returns the rows or columns of both sides, in order. An addition by both counts once. */
function united(
  own: Origins,
  others: Origins,
  mine: Content = [],
  theirs: Content = [],
): Indexes[] {
  const all: Indexes[] = [];
  for (let [i, k] = [0, 0]; i < own.length || k < others.length;) {
    // New ones sort first.
    const a = i < own.length ? (own[i] ?? -1) : Infinity;
    const b = k < others.length ? (others[k] ?? -1) : Infinity;
    if (a === b && (a >= 0 || isAddedByBoth(mine[i], theirs[k]))) all.push([own[i], i++, k++]);
    else if (
      a === b &&
      theirs.some((each, at) => at > k && others[at] === undefined && isAddedByBoth(mine[i], each))
    )
      all.push([undefined, undefined, k++]);
    else if (a <= b) all.push([own[i], i++, undefined]);
    else all.push([others[k], undefined, k++]);
  }
  return all;
}
