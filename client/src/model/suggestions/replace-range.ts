/** Replaces a range of a note's text without an editor. A line feed acts as Enter does. */
import * as Y from "yjs";
import type { CopiedRest } from "@skein/shared/note/acceptances.ts";
import { type Child, isCell, isElement, markOf, unmark } from "@skein/shared/note/elements.ts";
import { takeOverLine } from "@skein/shared/note/lines.ts";
import { noteContent } from "@skein/shared/note/note-schema.ts";
import { Element, type Run, sliced, Text, textOfRuns } from "../content/content.ts";
import { NoteSchemaFilter } from "../content/note-schema-filter.ts";
import { type FlatLine, FlatNote } from "./flat-note.ts";
import type { Located } from "./locate-suggestion.ts";

type Runs = readonly Run[];

/** Returns the copy that it made, if it split a line. The marks of `runs` may be untrusted. */
export function replaceRange(
  transaction: Y.Transaction,
  flat: FlatNote,
  range: Located,
  runs: Runs,
): CopiedRest | undefined {
  const { from, to, isLineGone, goneLine } = range;
  if (from === to && textOfRuns(runs) === "") return undefined;
  const [first, last] = [flat.lineAt(from), flat.lineAt(to)];
  if (isLineGone || first === undefined || last === undefined) {
    const block = restoredLine(flat.doc, goneLine);
    return addLines(flat.doc, { block, parts: [], from, to }, from, to, linesIn(runs, block));
  }
  const lines = linesIn(runs, first.block);
  // Text before a line leaves that line's block to it, with its tick and its type.
  const isBefore = from === first.from && to < last.to && lines.length > 1;
  if (first === last && !isBefore) return addLines(flat.doc, first, from, to, lines);

  const [head = [], ...others] = lines;
  const isHeadless = from === first.from && (others.length === 0 || first === last);
  const added = isHeadless ? [...lines] : others;
  const end = added.pop();
  if (!isHeadless) write(first, from, first.to, head);
  write(last, last.from, to, end ?? []);
  let previous = first.block;
  for (const each of added)
    previous = addLine(isHeadless ? first.block : previous, each, isHeadless);
  const between = flat.lines.filter((line) => line.from > first.from && line.from < last.from);
  const removed = isHeadless && first !== last ? [first, ...between] : between;
  for (const line of removed) write(line, line.from, line.to, []);
  if (end === undefined && to === last.to) removed.push(last);
  else if (end === undefined && mayJoin(first, last)) takeOverLine(first.block, last.block);
  for (const { block } of removed.toReversed())
    if (mayRemove(block)) block._item?.delete(transaction);
  return undefined;
}

/** Shows a deleted line again, or adds one to the end of the note. */
function restoredLine(doc: Y.Doc, gone: Y.XmlElement | undefined): Y.XmlElement {
  for (let type: unknown = gone; isElement(type); type = type.parent)
    if (markOf(type) !== undefined) unmark(type);
  if (gone !== undefined && new FlatNote(doc).isShown(gone)) return gone;
  const block = new Y.XmlElement("paragraph");
  noteContent(doc).insert(noteContent(doc).length, [block]);
  return block;
}

/** Splits the runs at line feeds, and keeps the marks that the block allows. */
function linesIn(runs: Runs, { nodeName }: Y.XmlElement): readonly Runs[] {
  if (nodeName === "codeBlock") return [[{ text: textOfRuns(runs), marks: {} }]];
  const [held] = new NoteSchemaFilter().hold([new Element("paragraph", {}, [new Text(runs)])], []);
  const [text] = held instanceof Element ? held.children : [];
  const lines: Run[][] = [[]];
  for (const { text: all, marks } of text instanceof Text ? text.runs : []) {
    // A toggle's first line cannot be split.
    const parts = nodeName === "detailsSummary" ? [all.replaceAll("\n", " ")] : all.split("\n");
    for (const [index, part] of parts.entries()) {
      if (index > 0) lines.push([]);
      if (part !== "") lines.at(-1)?.push({ text: part, marks });
    }
  }
  return lines;
}

/** Replaces a range within one line. The rest of that line follows the last of `lines`. */
function addLines(
  doc: Y.Doc,
  line: FlatLine,
  from: number,
  to: number,
  [head = [], ...others]: readonly Runs[],
): CopiedRest | undefined {
  const moved = others.length === 0 ? [] : line.parts.filter((part) => part.to > to);
  const rests = moved.map((part) => sliced(part.runs, to - part.from, Infinity));
  const copies = moved.map(({ type }, at) => (isElement(type) ? type.clone() : textOf(rests[at])));
  write(line, from, others.length === 0 ? to : line.to, head);
  const last = others.reduce((previous, runs) => addLine(previous, runs, false), line.block);
  if (copies.length === 0) return undefined;
  const rest = Y.getState(doc.store, doc.clientID);
  last.insert(last.length, copies);
  let sum = 1;
  for (const character of textOfRuns(rests.flat()))
    sum = (sum * 31 + (character.codePointAt(0) ?? 0)) >>> 0;
  return { rest, sum };
}

function textOf(runs: Runs = []): Y.XmlText {
  const text = new Y.XmlText();
  text.applyDelta(runs.map((run) => ({ insert: run.text, attributes: { ...run.marks } })));
  return text;
}

/** Inserts before it deletes, so that anchors on the old text find the new one. */
function write({ block, parts }: FlatLine, from: number, to: number, runs: Runs): void {
  const holder = parts.findLast(
    (part) => part.type instanceof Y.XmlText && part.from <= from && from <= part.to,
  );
  let added = 0;
  if (holder?.type instanceof Y.XmlText) {
    for (const { text, marks } of runs) {
      holder.type.insert(from - holder.from + added, text, { ...marks });
      added += text.length;
    }
  } else if (runs.length > 0) {
    const previous: Child | null = parts.findLast((part) => part.to <= from)?.type ?? null;
    block.insertAfter(previous, [textOf(runs)]);
  }
  for (const part of parts) {
    const [start, end] = [Math.max(from, part.from), Math.min(to, part.to)];
    const { type } = part;
    if (start >= end) continue;
    if (isElement(type)) block.doc?.transact((transaction) => type._item?.delete(transaction));
    else type.delete(start - part.from + (part === holder ? added : 0), end - start);
  }
}

/** The list item or task whose first line this is. */
function itemOf(block: Y.XmlElement): Y.XmlElement | undefined {
  const { parent } = block;
  const isItem = isElement(parent) && ["listItem", "taskItem"].includes(parent.nodeName);
  return isItem && parent.get(0) === block ? parent : undefined;
}

/** Adds a paragraph, or a list item, after or before a line. Returns the new line. */
function addLine(beside: Y.XmlElement, runs: Runs, isBefore: boolean): Y.XmlElement {
  const line = new Y.XmlElement("paragraph");
  if (runs.length > 0) line.insert(0, [textOf(runs)]);
  const item = itemOf(beside);
  const added = item === undefined ? line : new Y.XmlElement(item.nodeName);
  if (added.nodeName === "taskItem") added.setAttribute("checked", false as never);
  if (added !== line) added.insert(0, [line]);
  const sibling = item ?? beside;
  const parent = sibling.parent as Y.XmlFragment;
  parent.insert(parent.toArray().indexOf(sibling) + Number(!isBefore), [added]);
  return line;
}

/** False if the element around the line needs it. */
function mayRemove(block: Y.XmlElement): boolean {
  const parent = block.parent as Y.XmlElement;
  if (itemOf(block) !== undefined) return parent.length === 1;
  if (isCell(parent) || parent.nodeName === "detailsContent") return parent.length > 1;
  return block.nodeName !== "detailsSummary";
}

const mayJoin = (first: FlatLine, last: FlatLine): boolean =>
  mayRemove(last.block) &&
  [first, last].every(({ block }) => block.nodeName !== "codeBlock") &&
  (first.block.parent === last.block.parent ||
    [first, last].every(({ block }) => !isCell(block.parent)));
