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
  type CharId,
  type CharIdSet,
  charPairsIn,
  type CopiedRange,
  charIdSetOf,
  textWith,
} from "../../../model/history/cuts.ts";
import { winnersIn } from "../../../model/history/duplicates.ts";

type Step = Y.UndoManager["undoStack"][number];

/**
 * Adds the copies to the step that is about to be undone or redone. It runs inside that
 * transaction.
 * @param superseded Characters that a step restored while copies of them existed. Those copies do not
 * belong to the step.
 */
export function addCopiesToUndoStep(
  transaction: Y.Transaction,
  copies: Copies,
  superseded: CharIdSet,
): void {
  const { origin: manager } = transaction as { readonly origin: unknown };
  if (!(manager instanceof Y.UndoManager)) return;
  copies.begin();
  // Yjs skips steps of which nothing is left, so continue until one has visible text.
  for (const step of (manager.undoing ? manager.undoStack : manager.redoStack).toReversed()) {
    const standing: CharId[] = [];
    /** Inserted and deleted within the step. Yjs restores these unless they are insertions. */
    const passed: CharId[] = [];
    let isAnyThere = false;
    Y.iterateDeletedStructs(transaction, step.insertions, (item) => {
      if (!(item instanceof Y.Item)) return;
      if (!item.deleted) isAnyThere ||= isText(item);
      else if (copies.has(item)) {
        for (const char of copiesToUndo(item, step, copies, superseded)) {
          if (textWith(transaction.doc, char) !== undefined) standing.push(char);
          else if (isAmong(step.deletions, char)) passed.push(char);
        }
      }
    });
    step.insertions = Y.mergeDeleteSets([step.insertions, charIdSetOf([...standing, ...passed])]);
    if (isAnyThere || standing.length > 0) return;
  }
}

function* copiesToUndo(
  { id, length }: Y.Item,
  step: Step,
  copies: Copies,
  superseded: CharIdSet,
): Generator<CharId> {
  const wasThere = (each: CharId) =>
    isAmong(step.deletions, each) && !isAmong(step.insertions, each);
  for (let at = 0; at < length && copies.step(); at++) {
    const char = { client: id.client, clock: id.clock + at };
    if (isAmong(superseded, char)) continue;
    const all = copies.of(char);
    const isWrittenInIt = all[0] !== undefined && isAmong(step.insertions, all[0]);
    // Text that the step only moved stays where peers have put it since.
    if (isWrittenInIt || !all.some(wasThere)) yield* all;
  }
}

/**
 * Records characters restored by undo as copies of the best-ranked copy that this session deleted.
 * Peers may have deleted their own copies in favour of that one, so the restored character must win
 * wherever it won (duplicates.ts).
 */
export function inPlaceOf(
  doc: Y.Doc,
  taken: CharIdSet,
  back: readonly CopiedRange[],
  copies: Copies,
): readonly CopiedRange[] {
  const pieces: CopiedRange[] = [];
  const winnerOf = winnersIn(doc);
  for (const [char, copy] of back.flatMap(charPairsIn)) {
    const isTaken = (each: CharId) => isAmong(taken, each) || isIn(char, 1, each);
    const { client, clock } = winnerOf(copies.of(char), isTaken) ?? char;
    const last = pieces.at(-1);
    const goesOn = (from: CharId, next: CharId) =>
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
export class UndoneChars {
  readonly #doc: Y.Doc;
  readonly #copies: Copies;
  #chars = Y.createDeleteSet();

  constructor(doc: Y.Doc, copies: Copies) {
    this.#doc = doc;
    this.#copies = copies;
  }

  /**
   * @param deleted The characters that an undo or redo deleted. Those that it restored must already
   * be among the copies.
   */
  add(transaction: Y.Transaction, deleted: CharIdSet): void {
    const whole = Y.createDeleteSet();
    const single: CharId[] = [];
    Y.iterateDeletedStructs(transaction, deleted, (item) => {
      if (!(item instanceof Y.Item) || !isText(item)) return;
      const { client, clock } = item.id;
      if (!this.#copies.has(item)) {
        const ranges = whole.clients.get(client) ?? [];
        ranges.push({ clock, len: item.length });
        whole.clients.set(client, ranges);
        return;
      }
      for (const char of this.#copies.lettersOf([{ client, clock, length: item.length }])) {
        if (!this.#copies.of(char).some((each) => isThere(this.#doc, each))) single.push(char);
      }
    });
    // If the work budget ran out, the search for copies was incomplete.
    if (!this.#copies.step()) return;
    this.#chars = Y.mergeDeleteSets([this.#chars, whole, charIdSetOf(single)]);
  }

  /** Returns the visible copies of undone characters that these newly received pieces reveal. */
  lateCopies(pieces: readonly CopiedRange[]): readonly CharId[] {
    if (this.#chars.clients.size === 0) return [];
    const isUndone = (char: CharId) =>
      isAmong(this.#chars, char) && itemOf(this.#doc, char)?.redone === null;
    return [...this.#copies.lettersOf(pieces)].flatMap((char) => {
      const all = this.#copies.of(char);
      return all.some(isUndone) ? all.filter((each) => textWith(this.#doc, each)) : [];
    });
  }
}
