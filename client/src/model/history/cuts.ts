/**
 * Records which characters of a note are copies of others (docs/protocol.md section 4.4, *Cut
 * lines*). Splitting a line deletes its second half and inserts a copy under the splitting client's
 * id. A `CharId` is the Yjs id of one character.
 */
import * as Y from "yjs";
import { adjoining } from "./authorship.ts";

export interface CharId {
  readonly client: number;
  readonly clock: number;
}

export interface Copy extends CharId {
  /** The character that this one was copied from. Undefined for the original. */
  readonly source?: Copy;
}

/** A range of consecutive characters, and the first character of its copy. */
export interface CopiedRange extends CharId {
  readonly length: number;
  readonly copy: CharId;
}

/** Limits for one record. Real splits are smaller, and records from peers are untrusted. */
const piecesMax = 1_000;
const charsMax = 20_000;
/** The longest chain of copies that is followed. Real text is not split this often. */
const chainMax = 1_000;

/** Encodes pieces (copied ranges) as map entries, each within the limits that peers accept. */
export function entriesOf(pieces: readonly CopiedRange[]): ReadonlyMap<string, number[]> {
  const entries = new Map<string, number[]>();
  let value: number[] = [];
  let chars = Number.POSITIVE_INFINITY;
  for (const { client, clock, length, copy } of pieces) {
    chars += length;
    if (chars > charsMax || value.length === 4 * piecesMax) {
      [value, chars] = [[], length];
      entries.set(nameOf(copy), value);
    }
    value.push(client, clock, length, copy.clock);
  }
  return entries;
}

/** Decodes one map entry. Returns no pieces if it is invalid. */
export function piecesIn(key: string, value: unknown): readonly CopiedRange[] {
  const client = Number(key.split(":", 1)[0]);
  const isWhole = (number: unknown): number is number =>
    Number.isSafeInteger(number) && Number(number) >= 0;
  if (!Array.isArray(value) || value.length > 4 * piecesMax) return [];
  const numbers: readonly unknown[] = value;
  if (!isWhole(client) || !numbers.every(isWhole)) return [];
  const pieces: CopiedRange[] = [];
  for (let at = 0; at + 3 < numbers.length; at += 4) {
    const [from = 0, clock = 0, length = 0, copy = 0] = numbers.slice(at, at + 4);
    pieces.push({ client: from, clock, length, copy: { client, clock: copy } });
  }
  return pieces.reduce((sum, { length }) => sum + length, 0) > charsMax ? [] : pieces;
}

export const nameOf = ({ client, clock }: CharId): string => `${client}:${clock}`;

export const isText = ({ content }: Y.Item): boolean => content instanceof Y.ContentString;

export const isIn = (from: CharId, length: number, { client, clock }: CharId): boolean =>
  from.client === client && from.clock <= clock && clock < from.clock + length;

const charIdAt = ({ client, clock }: CharId, offset: number): CharId => ({
  client,
  clock: clock + offset,
});

/** Pairs each character of the piece with its copy. */
export const charPairsIn = (piece: CopiedRange): readonly (readonly [CharId, CharId])[] =>
  Array.from({ length: piece.length }, (_, at) => [charIdAt(piece, at), charIdAt(piece.copy, at)]);

export function itemOf({ store }: Y.Doc, { client, clock }: CharId): Y.Item | undefined {
  if (Y.getState(store, client) <= clock) return undefined;
  const item: unknown = Y.getItem(store, Y.createID(client, clock));
  return item instanceof Y.Item ? item : undefined;
}

export const isThere = (doc: Y.Doc, char: CharId): boolean => itemOf(doc, char)?.deleted === false;

/** The text in which the character is visible, if any. A peer's record can name any Yjs type. */
export function textWith(doc: Y.Doc, char: CharId): Y.XmlText | undefined {
  const item = itemOf(doc, char);
  const isLetter = item?.deleted === false && isText(item);
  return isLetter && item.parent instanceof Y.XmlText ? item.parent : undefined;
}

/** A set of characters. Yjs calls any set of ids a delete set. */
export type CharIdSet = ReturnType<typeof Y.createDeleteSet>;

export const isAmong = (set: CharIdSet, { client, clock }: CharId): boolean =>
  Y.isDeleted(set, Y.createID(client, clock));

export function charIdSetOf(chars: readonly CharId[]): CharIdSet {
  const set = Y.createDeleteSet();
  for (const [client, all] of Map.groupBy(chars, (char) => char.client)) {
    const ranges = all.map(({ clock }) => ({ clock, len: 1 }));
    set.clients.set(client, ranges);
  }
  return set;
}

export function deleteChars(transaction: Y.Transaction, chars: readonly CharId[]): void {
  Y.iterateDeletedStructs(transaction, charIdSetOf(chars), (item) => {
    if (item instanceof Y.Item) item.delete(transaction);
  });
}

/** An interval index that finds pieces by any character that they contain. */
class RangeIndex {
  readonly #beginOf: (piece: CopiedRange) => CharId;
  readonly #byClient = new Map<number, Sorted>();

  constructor(beginOf: (piece: CopiedRange) => CharId) {
    this.#beginOf = beginOf;
  }

  add(piece: CopiedRange): void {
    const { client } = this.#beginOf(piece);
    const known = this.#byClient.get(client);
    if (known === undefined) this.#byClient.set(client, { pieces: [piece], ends: undefined });
    else {
      known.pieces.push(piece);
      known.ends = undefined;
    }
  }

  /** The pieces that overlap the range. `onStep` runs per piece examined, and false stops. */
  with({ client, clock }: CharId, length: number, onStep: () => boolean): readonly CopiedRange[] {
    const known = this.#byClient.get(client);
    if (known === undefined) return [];
    const { pieces } = known;
    const ends = this.#sort(known);
    let [low, high] = [0, pieces.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.#clockOf(pieces[middle]) < clock + length) low = middle + 1;
      else high = middle;
    }
    const found: CopiedRange[] = [];
    for (let at = low - 1; at >= 0 && (ends[at] ?? 0) > clock && onStep(); at--) {
      const piece = pieces[at];
      if (piece && this.#clockOf(piece) + piece.length > clock) found.push(piece);
    }
    return found.reverse();
  }

  /** Returns the ranges that more than one piece covers. */
  overlaps(): readonly CopiedRange[] {
    return [...this.#byClient.values()].flatMap((known) => {
      const ends = this.#sort(known);
      return known.pieces.flatMap((piece, at) => {
        const length = Math.min(piece.length, (ends[at - 1] ?? 0) - this.#clockOf(piece));
        return length > 0 ? [{ ...piece, length }] : [];
      });
    });
  }

  readonly #clockOf = (piece: CopiedRange | undefined): number =>
    piece ? this.#beginOf(piece).clock : 0;

  #sort(known: Sorted): readonly number[] {
    if (known.ends !== undefined) return known.ends;
    known.pieces.sort((a, b) => this.#clockOf(a) - this.#clockOf(b));
    let end = 0;
    known.ends = known.pieces.map(
      (each) => (end = Math.max(end, this.#clockOf(each) + each.length)),
    );
    return known.ends;
  }
}

interface Sorted {
  readonly pieces: CopiedRange[];
  /** For each piece, the greatest end among it and those before it. Computed lazily. */
  ends: readonly number[] | undefined;
}

/** The graph of all known source-to-copy relations. */
export class Copies {
  readonly #from = new RangeIndex((piece) => piece);
  readonly #to = new RangeIndex(({ copy }) => copy);
  /** The remaining work budget. A duplicated word is better than a frozen page. */
  #stepsLeft = 0;

  learn(pieces: readonly CopiedRange[]): void {
    for (const piece of pieces) {
      this.#from.add(piece);
      this.#to.add(piece);
    }
  }

  /** Resets the work budget for a new operation. */
  begin(): void {
    this.#stepsLeft = 1_000_000;
  }

  /** Uses one step of the budget. Returns false when it is exhausted. */
  readonly step = (): boolean => this.#stepsLeft-- > 0;

  /** Yields the pieces' characters while the budget lasts: a few bytes can name thousands. */
  *lettersOf(pieces: readonly Omit<CopiedRange, "copy">[]): Generator<CharId> {
    for (const piece of pieces) {
      for (let at = 0; at < piece.length; at++) {
        if (!this.step()) return;
        yield charIdAt(piece, at);
      }
    }
  }

  /** The characters that were copied more than once. They are checked when a note opens. */
  forks(): readonly CopiedRange[] {
    return this.#from.overlaps();
  }

  /** Whether any character of the item is a copy or has one. */
  has({ id, length }: Y.Item): boolean {
    return [this.#from, this.#to].some((each) => each.with(id, length, this.step).length > 0);
  }

  /** The character's original and all its copies, including itself. Sources come first. */
  of(char: CharId): readonly Copy[] {
    let root = char;
    // A peer's records may contain a cycle.
    let steps = 0;
    for (let at: CharId | undefined = char; at !== undefined && steps < chainMax; steps++) {
      root = at;
      const [piece] = this.#to.with(root, 1, this.step);
      at = piece && charIdAt(piece, root.clock - piece.copy.clock);
    }
    const found = new Map<string, Copy>([[nameOf(root), charIdAt(root, 0)]]);
    for (const each of found.values()) {
      for (const piece of this.#from.with(each, 1, this.step)) {
        const copy = charIdAt(piece.copy, each.clock - piece.clock);
        if (!found.has(nameOf(copy))) found.set(nameOf(copy), { ...copy, source: each });
      }
    }
    return [...found.values()];
  }
}

/** Finds the text that an open transaction has moved from line ends into new lines. */
export function cutBy(transaction: Y.Transaction): readonly CopiedRange[] {
  const { beforeState, deleteSet, doc } = transaction;
  const begin = beforeState.get(doc.clientID) ?? 0;
  const structs = doc.store.clients.get(doc.clientID) ?? [];
  const added = new Set<Y.Item>();
  for (let at = structs.length - 1; at >= 0; at--) {
    const item = structs[at];
    if (!(item instanceof Y.Item) || item.id.clock < begin) break;
    const text = item.parent instanceof Y.XmlText ? item.parent._item : null;
    const isInNewLine = text !== null && text.id.client === doc.clientID && text.id.clock >= begin;
    if (!item.deleted && isText(item) && isInNewLine) added.add(item);
  }
  if (added.size === 0) return [];
  const taken = new Set<Y.Item>();
  Y.iterateDeletedStructs(transaction, deleteSet, (item) => {
    const isOld = item.id.clock < (beforeState.get(item.id.client) ?? 0);
    if (item instanceof Y.Item && isOld && isText(item)) taken.add(item);
  });
  const left = new Map(
    adjoining(taken).flatMap((line) => (isEnd(line) ? [[line, textOfItems(line)] as const] : [])),
  );
  return adjoining(added).flatMap((line) => {
    const words = textOfItems(line);
    // A line made by joining has several Yjs texts, which become one text when it is split.
    const parts: Y.Item[][] = [];
    for (let at = 0; at < words.length;) {
      const [part] = [...left]
        .filter(([each, said]) => !parts.includes(each) && words.startsWith(said, at))
        .toSorted(([, a], [, b]) => b.length - a.length);
      if (part === undefined) return [];
      parts.push(part[0]);
      at += part[1].length;
    }
    for (const part of parts) left.delete(part);
    return paired(parts.flat(), line);
  });
}

/** Whether the items were at the end of their text. A deletion in the middle is not a split. */
function isEnd(line: readonly Y.Item[]): boolean {
  let item = line.at(-1)?.right ?? null;
  while (item !== null && (item.deleted || !item.countable)) item = item.right;
  return item === null;
}

const textOfItems = (line: readonly Y.Item[]): string =>
  line.map(({ content }) => (content as Y.ContentString).str).join("");

/** Pairs two sequences of the same characters, whose item boundaries may differ. */
function paired(from: readonly Y.Item[], to: readonly Y.Item[]): readonly CopiedRange[] {
  const pieces: CopiedRange[] = [];
  let [a, b, inA, inB] = [0, 0, 0, 0];
  for (;;) {
    const [one, other] = [from[a], to[b]];
    if (one === undefined || other === undefined) return pieces;
    const length = Math.min(one.length - inA, other.length - inB);
    pieces.push({ ...charIdAt(one.id, inA), length, copy: charIdAt(other.id, inB) });
    inA += length;
    inB += length;
    if (inA === one.length) [a, inA] = [a + 1, 0];
    if (inB === other.length) [b, inB] = [b + 1, 0];
  }
}
