/**
 * Moves text that was left behind by a concurrent line split. A split takes everything after the
 * caret, and typed text is always inserted directly after a visible character
 * (shared/src/note/lines.ts). So if that character is now in another line, the text's author had
 * not seen the split, and the text should follow the character.
 */
import * as Y from "yjs";
import { wroteApart } from "@skein/shared/note/edit-context.ts";
import {
  type Copies,
  isAmong,
  isIn,
  isText,
  isThere,
  itemOf,
  type CharId,
  type CharIdSet,
  charPairsIn,
  nameOf,
  type CopiedRange,
  textWith,
} from "../../../model/history/cuts.ts";

export interface StrandedSearch {
  /** The Yjs texts to examine. */
  readonly texts: ReadonlySet<unknown>;
  readonly copies: Copies;
  /** The characters that the latest change deleted, unknown to whoever typed after them. */
  readonly gone: CharIdSet;
  /** Whether this session should move text written by the given Yjs client. */
  readonly isWanted: (client: number) => boolean;
}

export function hasStrandedText(doc: Y.Doc, left: StrandedSearch): boolean {
  return [...left.texts].some(
    (text) =>
      text instanceof Y.XmlText &&
      itemsIn(text).some((item) => targetCharOf(doc, item, left) !== undefined),
  );
}

/** The most ranges moved at once. Each scans a whole text, and peers control their number. */
const movesMax = 1_000;

/** Moves the misplaced text, and returns the copies made. `learn` adds each to `left.copies`. */
export function moveStrandedText(
  transaction: Y.Transaction,
  left: StrandedSearch,
  learn: (pieces: readonly CopiedRange[]) => void,
): readonly CopiedRange[] {
  const { doc } = transaction;
  const moved: CopiedRange[] = [];
  /** For each target character, the end of the text already moved after it. */
  const ends = new Map<string, CharId>();
  for (const text of left.texts) {
    if (!(text instanceof Y.XmlText)) continue;
    const marks: Record<string, unknown> = {};
    for (const item of itemsIn(text)) {
      if (!item.deleted && item.content instanceof Y.ContentFormat) {
        const { key, value } = item.content as { readonly key: string; readonly value: unknown };
        marks[key] = value;
      }
      const behind = targetCharOf(doc, item, left);
      if (behind === undefined) continue;
      const before = ends.get(nameOf(behind)) ?? behind;
      const into = textWith(doc, before);
      if (into === undefined) continue;
      if (moved.length === movesMax) return moved;
      const { str: content } = item.content as Y.ContentString;
      const index = indexAfter(into, before);
      const set = Object.entries(marks).filter(([, value]) => value !== null);
      into.insert(index, content, Object.fromEntries(set));
      const copy = charIdAtIndex(into, index);
      if (copy === undefined) continue;
      const { client, clock } = item.id;
      const piece = { client, clock, length: content.length, copy };
      item.delete(transaction);
      learn([piece]);
      moved.push(piece);
      ends.set(nameOf(behind), { ...copy, clock: copy.clock + content.length - 1 });
    }
  }
  return moved;
}

function itemsIn(text: Y.XmlText): readonly Y.Item[] {
  const items: Y.Item[] = [];
  for (let item = text._start; item !== null; item = item.right) items.push(item);
  return items;
}

/** The character in another line that this item should follow. Undefined if it is in place. */
function targetCharOf(
  doc: Y.Doc,
  item: Y.Item,
  { copies, gone, isWanted }: StrandedSearch,
): CharId | undefined {
  if (item.deleted || !isText(item) || !isWanted(item.id.client)) return undefined;
  /** Text after a surviving format marker may have been typed there after the split. */
  let isBehindMark = false;
  for (let at: CharId | null = item.origin; at !== null && copies.step();) {
    const before = itemOf(doc, at);
    if (before === undefined) return undefined;
    // A deleted item no longer shows whether it was a marker or a character.
    if (!before.deleted) {
      if (!(before.content instanceof Y.ContentFormat)) return undefined;
      isBehindMark = true;
    }
    const stands = copies.has(before)
      ? copies.of(at).find((each) => textWith(doc, each) !== undefined)
      : undefined;
    if (stands !== undefined) {
      const there = textWith(doc, stands);
      const isConcurrent = !isBehindMark || isAmong(gone, at);
      // Undoing a split brings the text back to its first line, also after a merge.
      const isBack = itemOf(doc, copies.of(at)[0] ?? at)?.parent === there;
      if (!isBack && wroteApart(doc, item.id, stands)) return undefined;
      if (there === item.parent || !isConcurrent || isTwice(doc, item, copies)) return undefined;
      return timesIn(there, doc, item, copies) < timesMax ? stands : undefined;
    }
    const { client, clock } = at;
    at =
      copies.has(before) && clock > before.id.clock ? { client, clock: clock - 1 } : before.origin;
  }
  return undefined;
}

/**
 * Limits moves into the same text. Two words that were each typed after the other during a split
 * would otherwise swap places forever.
 */
const timesMax = 3;

/** Counts how often this item or its sources have been in `text`. */
function timesIn(text: unknown, doc: Y.Doc, { id }: Y.Item, copies: Copies): number {
  let times = 0;
  for (let at = copies.of(id).find((each) => isIn(id, 1, each)); at; at = at.source) {
    if (itemOf(doc, at)?.parent === text) times++;
  }
  return times;
}

/** Whether the item has another visible copy. One of them will be deleted, so it is not moved. */
function isTwice(doc: Y.Doc, item: Y.Item, copies: Copies): boolean {
  if (!copies.has(item)) return false;
  const { client, clock } = item.id;
  const piece = { client, clock, length: item.length, copy: { client, clock } };
  return charPairsIn(piece).some(([letter]) =>
    copies.of(letter).some((each) => nameOf(each) !== nameOf(letter) && isThere(doc, each)),
  );
}

/** Counts the visible characters up to and including this one, which may be deleted. */
export function indexAfter(text: Y.XmlText, { client, clock }: CharId): number {
  let index = 0;
  for (let item = text._start; item !== null; item = item.right) {
    const { id, length } = item;
    const isHere = id.client === client && id.clock <= clock && clock < id.clock + length;
    if (!item.deleted && item.countable) index += isHere ? clock - id.clock + 1 : length;
    if (isHere) break;
  }
  return index;
}

export function charIdAtIndex(text: Y.XmlText, index: number): CharId | undefined {
  let at = 0;
  for (let item = text._start; item !== null; item = item.right) {
    if (item.deleted || !item.countable) continue;
    if (index < at + item.length) {
      return { client: item.id.client, clock: item.id.clock + index - at };
    }
    at += item.length;
  }
  return undefined;
}
