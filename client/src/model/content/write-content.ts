/**
 * Updates a Yjs type to match new content with minimal changes. Concurrent edits nearby then stay
 * in place, and content is not duplicated because two peers replaced it.
 */
import * as Y from "yjs";
import { arrangementOf, tableLayoutOf } from "@skein/shared/note/lines.ts";
import { reshapeTable, writeCellAttributes } from "@skein/shared/note/reshape-table.ts";
import { propertiesLanguage } from "../note/source-syntax.ts";
import { type Content, Element, type Piece, plainText, Text, textOf } from "./content.ts";
import { MovedLines } from "./moved-lines.ts";
import { MovedTasks } from "./moved-tasks.ts";
import { placesOf } from "./places.ts";
import { shapeOf } from "./tables.ts";
import { writeProperties } from "./write-properties.ts";
import { changesOf, writeText } from "./write-text.ts";

/** A child of a Yjs type, with its content. */
export interface Part {
  readonly type: Y.XmlElement | Y.XmlText;
  readonly index: number;
  readonly piece: Piece;
}

export interface WriteOptions {
  /** Refer to converted and moved text instead of copying it. The content must follow the note schema. */
  readonly movesLines?: boolean;
  /** Replace a changed word, number or front matter property as a whole. */
  readonly wholeWords?: boolean;
  /**
   * Do so only for properties, so that two concurrent values of a cell do not mix. The front matter
   * can gain an empty first line, so this does not suit a merge base.
   */
  readonly wholeProperties?: boolean;
}

interface Writer {
  readonly partsOf: (type: Y.XmlFragment) => readonly Part[];
  readonly wholeWords: boolean;
  readonly wholeProperties: boolean;
}

/** @param partsOf Returns a type's current children, in order. Any that it omits stay unchanged. */
export function writeContent(
  parent: Y.XmlFragment,
  content: Content,
  partsOf: (type: Y.XmlFragment) => readonly Part[],
  { movesLines = false, wholeWords = false, wholeProperties = wholeWords }: WriteOptions = {},
): void {
  const writer = { partsOf, wholeWords, wholeProperties };
  // Only a note can move blocks.
  if (arrangementOf(parent) === undefined) return writeChildren(parent, content, writer);
  const tasks = movesLines
    ? new MovedLines(parent, content, partsOf)
    : new MovedTasks(parent, content, partsOf);
  parent.doc?.transact((transaction) => {
    writeChildren(parent, content, writer, tasks);
    tasks.finish(transaction, (part, now) => change([part], part.piece, now, writer, tasks));
  });
}

function writeChildren(
  parent: Y.XmlFragment,
  content: Content,
  writer: Writer,
  tasks?: MovedTasks<Part>,
): void {
  const groups = groupsOf(writer.partsOf(parent));
  const before = groups.map(({ piece }) => piece);
  const places = placesOf(
    before,
    content,
    (a, b) => isOneType(a, b) && tasks?.mayPair(a, b) !== false,
  );
  const insert = (index: number, from: number, to: number): void => {
    if (from < to)
      parent.insert(
        index,
        content.slice(from, to).map((each) => typeOf(each, tasks)),
      );
  };
  // Work backwards, so that earlier indexes stay valid.
  let next = content.length;
  for (const [at, { piece, parts }] of [...groups.entries()].toReversed()) {
    const place = places[at] ?? -1;
    const now = content[place];
    if (now === undefined) {
      // Empty the Yjs text instead of deleting it, because a peer may be typing in it.
      if (piece instanceof Text) change(parts, piece, new Text([]), writer);
      else if (tasks) for (const part of parts) tasks.deleteLater(part);
      else for (const { index } of parts) parent.delete(index, 1);
      continue;
    }
    insert((parts.at(-1)?.index ?? 0) + 1, place + 1, next);
    next = place;
    if (now.key !== piece.key) change(parts, piece, now, writer, tasks);
  }
  insert(0, 0, next);
}

function change(
  parts: readonly Part[],
  piece: Piece,
  now: Piece,
  writer: Writer,
  tasks?: MovedTasks<Part>,
): void {
  const types = parts.map(({ type }) => type);
  if (piece instanceof Text && now instanceof Text) {
    const texts = types.filter((type) => type instanceof Y.XmlText);
    const block = texts[0]?.parent;
    const isProperties =
      block instanceof Y.XmlElement && block.getAttribute("language") === propertiesLanguage;
    return writer.wholeProperties && isProperties && now.runs.length > 0
      ? writeProperties(texts, plainText([piece]), plainText([now]))
      : writeText(texts, piece, now, writer.wholeWords);
  }
  const [type] = types;
  if (!(type instanceof Y.XmlElement && piece instanceof Element && now instanceof Element)) return;
  for (const [name, value] of Object.entries(changesOf(piece.attributes, now.attributes))) {
    if (value === null) type.removeAttribute(name);
    else type.setAttribute(name, value as string);
  }
  if (now.name !== "table") writeChildren(type, now.children, writer, tasks);
  else if (!writeTable(type, piece, now, writer)) writeChildren(type, now.children, writer);
}

/** Returns false unless `table` is a well-formed table of a note. */
function writeTable(table: Y.XmlElement, piece: Element, now: Element, writer: Writer): boolean {
  const layout = tableLayoutOf(table);
  const shape = layout && shapeOf(piece.children, now.children);
  if (layout === undefined || shape === undefined) return false;
  const pieces = new Map<unknown, Piece>(
    layout.rows.flatMap((row) => writer.partsOf(row)).map((part) => [part.type, part.piece]),
  );
  const { cells, drop, keep } = reshapeTable(layout, shape);
  for (const { cell, type, before } of cells) {
    const was = pieces.get(before) as Element | undefined;
    if (was?.key === cell.key) continue;
    writeCellAttributes(type, changesOf(was?.attributes ?? {}, cell.attributes));
    writeChildren(type, cell.children, writer);
  }
  drop();
  keep();
  return true;
}

/** Whether one piece can be edited into the other. A Yjs element cannot change its name. */
const isOneType = (a: Piece, b: Piece): boolean =>
  a instanceof Element ? b instanceof Element && a.name === b.name : b instanceof Text;

interface Group {
  readonly piece: Piece;
  readonly parts: readonly Part[];
}

/** Groups adjacent texts, which arise when two users start typing in the same empty line. */
function groupsOf(parts: readonly Part[]): readonly Group[] {
  const groups: Group[] = [];
  for (const part of parts) {
    const last = groups.at(-1);
    if (part.piece instanceof Text && last?.piece instanceof Text) {
      const piece = textOf([...last.piece.runs, ...part.piece.runs]) ?? part.piece;
      groups[groups.length - 1] = { piece, parts: [...last.parts, part] };
    } else groups.push({ piece: part.piece, parts: [part] });
  }
  return groups;
}

function typeOf(piece: Piece, tasks?: MovedTasks<Part>): Y.XmlElement | Y.XmlText {
  if (piece instanceof Text) {
    const text = new Y.XmlText();
    text.applyDelta(piece.runs.map((run) => ({ insert: run.text, attributes: { ...run.marks } })));
    return text;
  }
  const placeholder = tasks?.placeholderFor(piece);
  if (placeholder) return placeholder;
  const element = new Y.XmlElement(piece.name);
  for (const [name, value] of Object.entries(piece.attributes)) {
    if (value !== null) element.setAttribute(name, value as string);
  }
  element.insert(
    0,
    piece.children.map((each) => typeOf(each, piece.name === "table" ? undefined : tasks)),
  );
  return element;
}
