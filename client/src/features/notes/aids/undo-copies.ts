/**
 * Yjs undoes the very letters that somebody wrote. Where another person has cut the line since, or has put the words
 * behind its other half, other letters stand for them (cuts.ts): these are to go as well.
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
  type Piece,
  setOfLetters,
  textWith,
} from "./cuts.ts";
import { winnersIn } from "./there-twice.ts";

type Step = Y.UndoManager["undoStack"][number];

/**
 * Adds them to the step that is about to be undone or done again, in the transaction that does it.
 * @param gaveWay Letters that a step has brought back while others stood for them: those are none of its doing.
 */
export function takeAlongCopies(
  transaction: Y.Transaction,
  copies: Copies,
  gaveWay: Letters,
): void {
  const { origin: manager } = transaction as { readonly origin: unknown };
  if (!(manager instanceof Y.UndoManager)) return;
  copies.begin();
  // Yjs passes over steps of which nothing is left.
  for (const step of (manager.undoing ? manager.undoStack : manager.redoStack).toReversed()) {
    const standing: Letter[] = [];
    /** Came and went within the step: Yjs brings back what a step has deleted, unless it knows that it wrote it. */
    const passed: Letter[] = [];
    let isAnyThere = false;
    Y.iterateDeletedStructs(transaction, step.insertions, (item) => {
      if (!(item instanceof Y.Item)) return;
      if (!item.deleted) isAnyThere ||= isText(item);
      else if (copies.has(item)) {
        for (const letter of standingFor(item, step, copies, gaveWay)) {
          if (textWith(transaction.doc, letter) !== undefined) standing.push(letter);
          else if (isAmong(step.deletions, letter)) passed.push(letter);
        }
      }
    });
    step.insertions = Y.mergeDeleteSets([step.insertions, setOfLetters([...standing, ...passed])]);
    if (isAnyThere || standing.length > 0) return;
  }
}

function* standingFor(
  { id, length }: Y.Item,
  step: Step,
  copies: Copies,
  gaveWay: Letters,
): Generator<Letter> {
  const wasThere = (each: Letter) =>
    isAmong(step.deletions, each) && !isAmong(step.insertions, each);
  for (let at = 0; at < length && copies.step(); at++) {
    const letter = { client: id.client, clock: id.clock + at };
    if (isAmong(gaveWay, letter)) continue;
    const all = copies.of(letter);
    const isWrittenInIt = all[0] !== undefined && isAmong(step.insertions, all[0]);
    // What the step has only moved stays where others have put it since.
    if (isWrittenInIt || !all.some(wasThere)) yield* all;
  }
}

/**
 * Letters that undoing has brought back, as made of those that stood for them and that this session has taken. Others
 * may have taken theirs away for the sake of these, so they must win wherever these have won (there-twice.ts).
 */
export function inPlaceOf(
  doc: Y.Doc,
  taken: Letters,
  back: readonly Piece[],
  copies: Copies,
): readonly Piece[] {
  const pieces: Piece[] = [];
  const winnerOf = winnersIn(doc);
  for (const [letter, copy] of back.flatMap(lettersIn)) {
    const isTaken = (each: Letter) => isAmong(taken, each) || isIn(letter, 1, each);
    const { client, clock } = winnerOf(copies.of(letter), isTaken) ?? letter;
    const last = pieces.at(-1);
    const goesOn = (from: Letter, next: Letter) =>
      next.client === from.client && next.clock === from.clock + (last?.length ?? 0);
    if (last !== undefined && goesOn(last, { client, clock }) && goesOn(last.copy, copy)) {
      pieces[pieces.length - 1] = { ...last, length: last.length + 1 };
    } else pieces.push({ client, clock, length: 1, copy });
  }
  return pieces;
}

/** Letters that this session has undone, and for which nothing stood any more: somebody may have been copying them. */
export class TakenBack {
  readonly #doc: Y.Doc;
  readonly #copies: Copies;
  #letters = Y.createDeleteSet();

  constructor(doc: Y.Doc, copies: Copies) {
    this.#doc = doc;
    this.#copies = copies;
  }

  /** @param deleted by undoing a step, or doing it again; what that has brought back is among the copies. */
  add(transaction: Y.Transaction, deleted: Letters): void {
    const whole = Y.createDeleteSet();
    const single: Letter[] = [];
    Y.iterateDeletedStructs(transaction, deleted, (item) => {
      if (!(item instanceof Y.Item) || !isText(item)) return;
      const { client, clock } = item.id;
      if (!this.#copies.has(item)) {
        const ranges = whole.clients.get(client) ?? [];
        ranges.push({ clock, len: item.length });
        whole.clients.set(client, ranges);
        return;
      }
      for (const letter of this.#copies.lettersOf([{ client, clock, length: item.length }])) {
        if (!this.#copies.of(letter).some((each) => isThere(this.#doc, each))) single.push(letter);
      }
    });
    // Without steps it was not found what stands for them.
    if (!this.#copies.step()) return;
    this.#letters = Y.mergeDeleteSets([this.#letters, whole, setOfLetters(single)]);
  }

  /** What stands for them now that these pieces have come. */
  lateCopies(pieces: readonly Piece[]): readonly Letter[] {
    if (this.#letters.clients.size === 0) return [];
    const isTakenBack = (letter: Letter) =>
      isAmong(this.#letters, letter) && itemOf(this.#doc, letter)?.redone === null;
    return [...this.#copies.lettersOf(pieces)].flatMap((letter) => {
      const all = this.#copies.of(letter);
      return all.some(isTakenBack) ? all.filter((each) => textWith(this.#doc, each)) : [];
    });
  }
}
