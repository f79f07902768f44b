/**
 * Words go where the letter went behind which they were written. Who cuts a line takes along all that is behind the
 * caret, and whatever is typed stands right behind what is seen (shared/src/note/lines.ts): so words whose letter is in
 * another line by now were written by somebody who had not heard of that.
 */
import * as Y from "yjs";
import {
  type Copies,
  isAmong,
  isIn,
  isText,
  isThere,
  itemOf,
  type Letter,
  type Letters,
  lettersIn,
  nameOf,
  type Piece,
  textWith,
} from "./cuts.ts";

export interface Left {
  /** Where to look. */
  readonly texts: ReadonlySet<unknown>;
  readonly copies: Copies;
  /** What was there until now: whoever wrote behind it had not heard of that. */
  readonly gone: Letters;
  /** By the id under which they were written. */
  readonly isWanted: (client: number) => boolean;
}

export function isAnyLeft(doc: Y.Doc, left: Left): boolean {
  return [...left.texts].some(
    (text) =>
      text instanceof Y.XmlText &&
      itemsIn(text).some((item) => behindWhich(doc, item, left) !== undefined),
  );
}

/** Stretches at a time: each goes through a whole text, and others decide how many there are. */
const movesMax = 1_000;

/** Puts them there. Returns what now stands for them. @param learn Tells `left.copies` of each. */
export function followLetters(
  transaction: Y.Transaction,
  left: Left,
  learn: (pieces: readonly Piece[]) => void,
): readonly Piece[] {
  const { doc } = transaction;
  const moved: Piece[] = [];
  /** Where the next words go that were written behind the same letter. */
  const ends = new Map<string, Letter>();
  for (const text of left.texts) {
    if (!(text instanceof Y.XmlText)) continue;
    const marks: Record<string, unknown> = {};
    for (const item of itemsIn(text)) {
      if (!item.deleted && item.content instanceof Y.ContentFormat) {
        const { key, value } = item.content as { readonly key: string; readonly value: unknown };
        marks[key] = value;
      }
      const behind = behindWhich(doc, item, left);
      if (behind === undefined) continue;
      const before = ends.get(nameOf(behind)) ?? behind;
      const into = textWith(doc, before);
      if (into === undefined) continue;
      if (moved.length === movesMax) return moved;
      const { str: words } = item.content as Y.ContentString;
      const index = indexBehind(into, before);
      const set = Object.entries(marks).filter(([, value]) => value !== null);
      into.insert(index, words, Object.fromEntries(set));
      const copy = letterAt(into, index);
      if (copy === undefined) continue;
      const { client, clock } = item.id;
      const piece = { client, clock, length: words.length, copy };
      item.delete(transaction);
      learn([piece]);
      moved.push(piece);
      ends.set(nameOf(behind), { ...copy, clock: copy.clock + words.length - 1 });
    }
  }
  return moved;
}

function itemsIn(text: Y.XmlText): readonly Y.Item[] {
  const items: Y.Item[] = [];
  for (let item = text._start; item !== null; item = item.right) items.push(item);
  return items;
}

/** The letter in another line behind which these words belong; undefined where they are right. */
function behindWhich(
  doc: Y.Doc,
  item: Y.Item,
  { copies, gone, isWanted }: Left,
): Letter | undefined {
  if (item.deleted || !isText(item) || !isWanted(item.id.client)) return undefined;
  /** What stands behind a mark that others knew may have been written there later. */
  let isBehindMark = false;
  for (let at: Letter | null = item.origin; at !== null && copies.step();) {
    const before = itemOf(doc, at);
    if (before === undefined) return undefined;
    // Of what is gone nobody can tell later whether it was a mark or a letter.
    if (!before.deleted) {
      if (!(before.content instanceof Y.ContentFormat)) return undefined;
      isBehindMark = true;
    }
    const stands = copies.has(before)
      ? copies.of(at).find((each) => textWith(doc, each) !== undefined)
      : undefined;
    if (stands !== undefined) {
      const there = textWith(doc, stands);
      const isUnheard = !isBehindMark || isAmong(gone, at);
      if (there === item.parent || !isUnheard || isTwice(doc, item, copies)) return undefined;
      return timesIn(there, doc, item, copies) < timesMax ? stands : undefined;
    }
    const { client, clock } = at;
    at =
      copies.has(before) && clock > before.id.clock ? { client, clock: clock - 1 } : before.origin;
  }
  return undefined;
}

/** Two words, each of which was put behind the other just when that left, would change places for ever. */
const timesMax = 3;

/** How often these words have stood in that text on their way here. */
function timesIn(text: unknown, doc: Y.Doc, { id }: Y.Item, copies: Copies): number {
  let times = 0;
  for (let at = copies.of(id).find((each) => isIn(id, 1, each)); at; at = at.source) {
    if (itemOf(doc, at)?.parent === text) times++;
  }
  return times;
}

/** One of both goes. */
function isTwice(doc: Y.Doc, item: Y.Item, copies: Copies): boolean {
  if (!copies.has(item)) return false;
  const { client, clock } = item.id;
  const piece = { client, clock, length: item.length, copy: { client, clock } };
  return lettersIn(piece).some(([letter]) =>
    copies.of(letter).some((each) => nameOf(each) !== nameOf(letter) && isThere(doc, each)),
  );
}

/** How many letters stand in the text up to this one, which may be gone. */
export function indexBehind(text: Y.XmlText, { client, clock }: Letter): number {
  let index = 0;
  for (let item = text._start; item !== null; item = item.right) {
    const { id, length } = item;
    const isHere = id.client === client && id.clock <= clock && clock < id.clock + length;
    if (!item.deleted && item.countable) index += isHere ? clock - id.clock + 1 : length;
    if (isHere) break;
  }
  return index;
}

export function letterAt(text: Y.XmlText, index: number): Letter | undefined {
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
