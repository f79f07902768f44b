/**
 * Extends undo to copies. Yjs undoes only the exact characters that a user typed. If a peer has
 * since split the line or moved the text, copies have replaced them (cuts.ts), and undo must delete
 * those too.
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
 * Adds the copies to the step that is about to be undone or redone. It runs inside that
 * transaction.
 * @param gaveWay Characters that a step restored while copies of them existed. Those copies do not
 * belong to the step.
 */
export function takeAlongCopies(
  transaction: Y.Transaction,
  copies: Copies,
  gaveWay: Letters,
): void {
  const { origin: manager } = transaction as { readonly origin: unknown };
  if (!(manager instanceof Y.UndoManager)) return;
  copies.begin();
  // Yjs skips steps of which nothing is left, so continue until one has visible text.
  for (const step of (manager.undoing ? manager.undoStack : manager.redoStack).toReversed()) {
    const standing: Letter[] = [];
    /**
     * Characters inserted and deleted within the step. Yjs would restore them unless they are among
     * its insertions.
     */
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
    // Text that the step only moved stays where peers have put it since.
    if (isWrittenInIt || !all.some(wasThere)) yield* all;
  }
}

/**
 * Records characters restored by undo as copies of the best-ranked copy that this session deleted.
 * Peers may have deleted their own copies in favour of that one, so the restored character must win
 * wherever it won (there-twice.ts).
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

/**
 * Tracks characters that this session undid and that had no visible copy left. A peer's concurrent
 * copy may still arrive.
 */
export class TakenBack {
  readonly #doc: Y.Doc;
  readonly #copies: Copies;
  #letters = Y.createDeleteSet();

  constructor(doc: Y.Doc, copies: Copies) {
    this.#doc = doc;
    this.#copies = copies;
  }

  /**
   * @param deleted The characters that an undo or redo deleted. Those that it restored must already
   * be among the copies.
   */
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
    // If the work budget ran out, the search for copies was incomplete.
    if (!this.#copies.step()) return;
    this.#letters = Y.mergeDeleteSets([this.#letters, whole, setOfLetters(single)]);
  }

  /** Returns the visible copies of undone characters that these newly received pieces reveal. */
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
