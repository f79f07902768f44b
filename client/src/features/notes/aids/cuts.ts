/**
 * Which letters of a note stand for others (docs/protocol.md section 4.4, *Cut lines*): whoever cuts a line in two puts
 * its second half into the new one as letters of their own.
 */
import * as Y from "yjs";
import { adjoining } from "../../../model/history/authorship.ts";

export interface Letter {
  readonly client: number;
  readonly clock: number;
}

export interface Copy extends Letter {
  /** Of which it was made; undefined for the letter that somebody typed. */
  readonly source?: Copy;
}

/** Letters side by side, and the first of those that now stand for them. */
export interface Piece extends Letter {
  readonly length: number;
  readonly copy: Letter;
}

/** Nobody cuts longer lines; what others put there is unchecked. */
const piecesMax = 1_000;
const lettersMax = 20_000;
/** Nobody cuts the same letters so often. */
const chainMax = 1_000;

/** Under which keys of the map, and how, pieces are said: in as many parts as others take them. */
export function entriesOf(pieces: readonly Piece[]): ReadonlyMap<string, number[]> {
  const entries = new Map<string, number[]>();
  let value: number[] = [];
  let letters = Number.POSITIVE_INFINITY;
  for (const { client, clock, length, copy } of pieces) {
    letters += length;
    if (letters > lettersMax || value.length === 4 * piecesMax) {
      [value, letters] = [[], length];
      entries.set(nameOf(copy), value);
    }
    value.push(client, clock, length, copy.clock);
  }
  return entries;
}

/** What somebody has said; nothing where that makes no sense. */
export function piecesIn(key: string, value: unknown): readonly Piece[] {
  const client = Number(key.split(":", 1)[0]);
  const isWhole = (number: unknown): number is number =>
    Number.isSafeInteger(number) && Number(number) >= 0;
  if (!Array.isArray(value) || value.length > 4 * piecesMax) return [];
  const numbers: readonly unknown[] = value;
  if (!isWhole(client) || !numbers.every(isWhole)) return [];
  const pieces: Piece[] = [];
  for (let at = 0; at + 3 < numbers.length; at += 4) {
    const [from = 0, clock = 0, length = 0, copy = 0] = numbers.slice(at, at + 4);
    pieces.push({ client: from, clock, length, copy: { client, clock: copy } });
  }
  return pieces.reduce((sum, { length }) => sum + length, 0) > lettersMax ? [] : pieces;
}

export const nameOf = ({ client, clock }: Letter): string => `${client}:${clock}`;

export const isText = ({ content }: Y.Item): boolean => content instanceof Y.ContentString;

export const isIn = (from: Letter, length: number, { client, clock }: Letter): boolean =>
  from.client === client && from.clock <= clock && clock < from.clock + length;

const letterOf = ({ client, clock }: Letter, offset: number): Letter => ({
  ...{ client, clock: clock + offset },
});

/** Each letter with the one that stands for it. */
export const lettersIn = (piece: Piece): readonly (readonly [Letter, Letter])[] =>
  Array.from({ length: piece.length }, (_, at) => [letterOf(piece, at), letterOf(piece.copy, at)]);

export function itemOf({ store }: Y.Doc, { client, clock }: Letter): Y.Item | undefined {
  if (Y.getState(store, client) <= clock) return undefined;
  const item: unknown = Y.getItem(store, Y.createID(client, clock));
  return item instanceof Y.Item ? item : undefined;
}

export const isThere = (doc: Y.Doc, letter: Letter): boolean =>
  itemOf(doc, letter)?.deleted === false;

/** In which it is to be seen. Others may say of anything in the document that it stands for a letter. */
export function textWith(doc: Y.Doc, letter: Letter): Y.XmlText | undefined {
  const item = itemOf(doc, letter);
  const isLetter = item?.deleted === false && isText(item);
  return isLetter && item.parent instanceof Y.XmlText ? item.parent : undefined;
}

/** Yjs calls it a delete set, whatever it is a set of. */
export type Letters = ReturnType<typeof Y.createDeleteSet>;

export const isAmong = (set: Letters, { client, clock }: Letter): boolean =>
  Y.isDeleted(set, Y.createID(client, clock));

export function setOfLetters(letters: readonly Letter[]): Letters {
  const set = Y.createDeleteSet();
  for (const [client, all] of Map.groupBy(letters, (letter) => letter.client)) {
    const ranges = all.map(({ clock }) => ({ clock, len: 1 }));
    set.clients.set(client, ranges);
  }
  return set;
}

/** Pieces by where they begin, found by any of their letters. */
class Stretches {
  readonly #beginOf: (piece: Piece) => Letter;
  readonly #byClient = new Map<number, Sorted>();

  constructor(beginOf: (piece: Piece) => Letter) {
    this.#beginOf = beginOf;
  }

  add(piece: Piece): void {
    const { client } = this.#beginOf(piece);
    const known = this.#byClient.get(client);
    if (known === undefined) this.#byClient.set(client, { pieces: [piece], ends: undefined });
    else {
      known.pieces.push(piece);
      known.ends = undefined;
    }
  }

  /** All that have one of these letters. @param onStep is told of each that is looked at. */
  with({ client, clock }: Letter, length: number, onStep: () => boolean): readonly Piece[] {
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
    const found: Piece[] = [];
    for (let at = low - 1; at >= 0 && (ends[at] ?? 0) > clock && onStep(); at--) {
      const piece = pieces[at];
      if (piece && this.#clockOf(piece) + piece.length > clock) found.push(piece);
    }
    return found.reverse();
  }

  /** Letters that more than one of them have. */
  overlaps(): readonly Piece[] {
    return [...this.#byClient.values()].flatMap((known) => {
      const ends = this.#sort(known);
      return known.pieces.flatMap((piece, at) => {
        const length = Math.min(piece.length, (ends[at - 1] ?? 0) - this.#clockOf(piece));
        return length > 0 ? [{ ...piece, length }] : [];
      });
    });
  }

  readonly #clockOf = (piece: Piece | undefined): number =>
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
  readonly pieces: Piece[];
  /** How far each of them and those before it go; undefined until somebody asks. */
  ends: readonly number[] | undefined;
}

/** All that is known of what stands for what. */
export class Copies {
  readonly #from = new Stretches((piece) => piece);
  readonly #to = new Stretches(({ copy }) => copy);
  /** Steps that may still be taken: rather a word twice than a page that stands still. */
  #left = 0;

  learn(pieces: readonly Piece[]): void {
    for (const piece of pieces) {
      this.#from.add(piece);
      this.#to.add(piece);
    }
  }

  /** With what happens now. */
  begin(): void {
    this.#left = 1_000_000;
  }

  /** Takes one; false when there are none left. */
  readonly step = (): boolean => this.#left-- > 0;

  /** The letters of these pieces, for as long as there are steps: a few bytes name thousands. */
  *lettersOf(pieces: readonly Omit<Piece, "copy">[]): Generator<Letter> {
    for (const piece of pieces) {
      for (let at = 0; at < piece.length; at++) {
        if (!this.step()) return;
        yield letterOf(piece, at);
      }
    }
  }

  /** Letters of which several others have been made: who opens a note looks at these. */
  forks(): readonly Piece[] {
    return this.#from.overlaps();
  }

  /** Some of these letters stand for others, or others for them. */
  has({ id, length }: Y.Item): boolean {
    return [this.#from, this.#to].some((each) => each.with(id, length, this.step).length > 0);
  }

  /** All that ever stood for what this letter was in the beginning, itself among them; sources before their copies. */
  of(letter: Letter): readonly Copy[] {
    let root = letter;
    // Others may say that it goes round.
    let steps = 0;
    for (let at: Letter | undefined = letter; at !== undefined && steps < chainMax; steps++) {
      root = at;
      const [piece] = this.#to.with(root, 1, this.step);
      at = piece && letterOf(piece, root.clock - piece.copy.clock);
    }
    const found = new Map<string, Copy>([[nameOf(root), letterOf(root, 0)]]);
    for (const each of found.values()) {
      for (const piece of this.#from.with(each, 1, this.step)) {
        const copy = letterOf(piece.copy, each.clock - piece.clock);
        if (!found.has(nameOf(copy))) found.set(nameOf(copy), { ...copy, source: each });
      }
    }
    return [...found.values()];
  }
}

/** What a transaction that is not over has taken from lines and put into new ones. */
export function cutBy(transaction: Y.Transaction): readonly Piece[] {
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
    adjoining(taken).flatMap((line) => (isEnd(line) ? [[line, wordsIn(line)] as const] : [])),
  );
  return adjoining(added).flatMap((line) => {
    const words = wordsIn(line);
    // Lines that were joined have several texts, and make one where they are cut.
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

/** What somebody takes out of the middle is no cut: what is behind it stays where it is. */
function isEnd(line: readonly Y.Item[]): boolean {
  let item = line.at(-1)?.right ?? null;
  while (item !== null && (item.deleted || !item.countable)) item = item.right;
  return item === null;
}

const wordsIn = (line: readonly Y.Item[]): string =>
  line.map(({ content }) => (content as Y.ContentString).str).join("");

/** Two texts of the same letters, which may be cut into items at other places. */
function paired(from: readonly Y.Item[], to: readonly Y.Item[]): readonly Piece[] {
  const pieces: Piece[] = [];
  let [a, b, inA, inB] = [0, 0, 0, 0];
  for (;;) {
    const [one, other] = [from[a], to[b]];
    if (one === undefined || other === undefined) return pieces;
    const length = Math.min(one.length - inA, other.length - inB);
    pieces.push({ ...letterOf(one.id, inA), length, copy: letterOf(other.id, inB) });
    inA += length;
    inB += length;
    if (inA === one.length) [a, inA] = [a + 1, 0];
    if (inB === other.length) [b, inB] = [b + 1, 0];
  }
}
