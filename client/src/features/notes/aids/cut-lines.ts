/**
 * Repairs concurrent edits around line splits. Yjs cannot move text, so Enter in the middle of a
 * line deletes the second half and inserts a copy in the new line. Text that a peer types into that
 * half concurrently would stay behind, and two concurrent splits would duplicate the half. The note
 * therefore records which characters are copies of which (cuts.ts), and every writable editor
 * applies these repairs on opening and after remote changes:
 *
 * 1. Only one copy of each character stays (there-twice.ts). All peers delete the same copies, so
 *    it does not matter how many of them do it.
 * 2. Text follows the character after which it was typed (left-words.ts). Its author moves it, or
 *    another peer if the author has left. A move is recorded like a split, so rule 1 resolves
 *    concurrent moves.
 * 3. Undoing text also deletes its copies, whoever made them. This includes copies that arrive
 *    later while the note stays open (undo-copies.ts).
 */
import type { Editor } from "@tiptap/core";
import type { Awareness } from "y-protocols/awareness";
import * as Y from "yjs";
import { mendingOrigin } from "@skein/shared/note/lines.ts";
import { noteCopies } from "@skein/shared/note/note-schema.ts";
import type { Observable } from "../../../platform/observable.ts";
import { wroteEvent } from "../editor/quiet-binding.ts";
import {
  Copies,
  cutBy,
  entriesOf,
  isAmong,
  isText,
  isThere,
  itemOf,
  type Letter,
  type Letters,
  lettersIn,
  type Piece,
  piecesIn,
  setOfLetters,
} from "./cuts.ts";
import { keepCaret } from "./kept-caret.ts";
import { followLetters, isAnyLeft } from "./left-words.ts";
import { thereTwice } from "./there-twice.ts";
import { inPlaceOf, TakenBack, takeAlongCopies } from "./undo-copies.ts";

/**
 * If an undo restores more ranges than this, only those with known copies are recorded. A
 * concurrent split of so much text is unlikely, and the records would be as large as some notes.
 */
const backMax = 20;

interface Written {
  readonly doc: Y.Doc;
  /** The peers that have the note open, by Yjs client id. */
  readonly awareness: Awareness;
  /** Can turn true with a remote change, if a newer version of the app wrote it. */
  readonly readOnly: Observable<boolean>;
}

/** Starts recording and repairing splits in a writable editor. Returns a function that stops it. */
export function followCuts(editor: Editor, { doc, awareness, readOnly }: Written): () => void {
  const cuts = noteCopies(doc);
  const copies = new Copies();
  /** The Yjs texts that have contained a copy or the source of one. */
  const lines = new Set<unknown>();
  /** The Yjs client ids under which this session has written. */
  const own = new Set<number>();
  const takenBack = new TakenBack(doc, copies);
  let gaveWay = Y.createDeleteSet();
  let takenLate = Y.createDeleteSet();
  let isOver = false;

  const learn = (pieces: readonly Piece[]): void => {
    copies.learn(pieces);
    for (const piece of pieces) {
      for (const letter of [piece, piece.copy]) lines.add(itemOf(doc, letter)?.parent);
    }
  };
  /**
   * Reads one record. A peer may only declare its own characters to be copies; otherwise it could
   * make another user's undo delete any text.
   */
  const saidUnder = (key: string): readonly Piece[] => {
    const author = cuts._map.get(key)?.id.client;
    return piecesIn(key, cuts.get(key)).filter(({ copy }) => copy.client === author);
  };
  const say = (pieces: readonly Piece[]): void => {
    for (const [key, value] of entriesOf(pieces)) cuts.set(key, value);
  };
  /** Runs inside the transaction in which the editor writes a local edit. */
  const wrote = (transaction: Y.Transaction): void => {
    own.add(doc.clientID);
    if (transaction.deleteSet.clients.size === 0) return;
    const pieces = cutBy(transaction);
    learn(pieces);
    say(pieces);
  };
  const undoing = (transaction: Y.Transaction): void =>
    takeAlongCopies(transaction, copies, gaveWay);
  /**
   * Runs after undo or redo. Restored text is deleted again if a peer's copy of it exists, or if
   * the step only moved it and someone has since deleted it. The exception is text that replaces
   * characters removed by this same transaction, because peers may just have deleted their copies
   * in favour of those.
   */
  const undone = ({ origin, deleteSet }: Y.Transaction): void => {
    const step = origin instanceof Y.UndoManager ? origin.currStackItem : null;
    if (step === null) return;
    const { deletions, insertions } = step;
    copies.begin();
    doc.transact((transaction) => {
      const plain: Piece[] = [];
      const copied: Piece[] = [];
      Y.iterateDeletedStructs(transaction, deletions, (item) => {
        if (!(item instanceof Y.Item) || item.redone === null || !isText(item)) return;
        const { client, clock } = item.id;
        const piece = { client, clock, length: item.length, copy: item.redone };
        (copies.has(item) ? copied : plain).push(piece);
      });
      const cut = inPlaceOf(doc, Y.mergeDeleteSets([deleteSet, takenLate]), copied, copies);
      const back = [...plain, ...cut];
      learn(back);
      const isOthers = (each: Letter) => !own.has(each.client) && isThere(doc, each);
      const wasThere = (each: Letter) => isAmong(deleteSet, each);
      const wasMade = (each: Letter) => isAmong(insertions, each) && !isAmong(deletions, each);
      const twice = cut.flatMap(lettersIn).flatMap(([letter, copy]) => {
        const all = copies.of(letter);
        return (all.some(isOthers) || all.some(wasMade)) && !all.some(wasThere) ? [copy] : [];
      });
      take(transaction, twice);
      gaveWay = Y.mergeDeleteSets([gaveWay, setOfLetters(twice)]);
      takenBack.add(transaction, deleteSet);
      // Record text without known copies too: a peer's split of it may arrive after this session
      // has ended.
      say(back.length > backMax ? cut : back);
    }, mendingOrigin);
  };

  // Read-only sessions do not repair anything.
  const isMending = (client: number): boolean =>
    (awareness.getStates().get(client) as { mends?: unknown } | null | undefined)?.mends === true;
  /**
   * Whether this session has the lowest client id among those that repair. If peers disagree about
   * who is present, text is duplicated until they sync.
   */
  const isFirstHere = () =>
    [...awareness.getStates().keys()].every(
      (client) => client >= doc.clientID || !isMending(client),
    );

  const mend = (
    pieces: readonly Piece[],
    texts: ReadonlySet<unknown>,
    { gone, isFirst }: { readonly gone: Letters; readonly isFirst: boolean },
  ): void => {
    // Do not test `editor.isEditable`: it is false during a long paste and for a moment after this
    // starts.
    if (isOver || editor.isDestroyed || readOnly.get()) return;
    copies.begin();
    const late = takenBack.lateCopies(pieces);
    if (late.length > 0) {
      doc.transact((transaction) => take(transaction, late), mendingOrigin);
      takenLate = Y.mergeDeleteSets([takenLate, setOfLetters(late)]);
    }
    const twice = thereTwice(doc, pieces, copies);
    if (twice.length > 0) {
      const putCaret = keepCaret(editor, doc);
      doc.transact((transaction) => take(transaction, twice), mendingOrigin);
      putCaret(twice);
    }
    // Misplaced text may follow any of the copies, so check all their lines.
    const places = new Set(texts);
    for (const { client, clock, length } of pieces) {
      for (const letter of [clock, clock + length - 1]) {
        for (const each of copies.of({ client, clock: letter })) {
          places.add(itemOf(doc, each)?.parent);
        }
      }
    }
    const isWanted = (client: number) => own.has(client) || (isFirst && !isMending(client));
    const left = { texts: places, copies, gone, isWanted };
    if (!isAnyLeft(doc, left)) return;
    const putCaret = keepCaret(editor, doc);
    const moved = doc.transact((transaction) => {
      const pieces = followLetters(transaction, left, learn);
      say(pieces);
      return pieces;
    }, mendingOrigin);
    putCaret(moved);
  };
  const heard = (transaction: Y.Transaction): void => {
    if (transaction.local) return;
    // Yjs lets a peer insert an item without a key into a map.
    const keys = [...(transaction.changed.get(cuts as never) ?? [])].filter((key) => key !== null);
    const pieces = keys.flatMap(saidUnder);
    learn(pieces);
    const texts = new Set([...transaction.changed.keys()].filter((type) => lines.has(type)));
    if (texts.size === 0 && pieces.length === 0) return;
    const gone = transaction.deleteSet;
    // Wait until the editor shows the change.
    queueMicrotask(() => mend(pieces, texts, { gone, isFirst: isFirstHere() }));
  };

  learn([...cuts.keys()].flatMap(saidUnder));
  // Repair conflicts that arose while no writable editor was open.
  mend(copies.forks(), lines, { gone: Y.createDeleteSet(), isFirst: true });
  own.add(doc.clientID);
  awareness.setLocalStateField("mends", true);
  doc.on(wroteEvent, wrote as never);
  doc.on("beforeTransaction", undoing);
  doc.on("afterTransaction", undone);
  doc.on("afterTransaction", heard);
  return () => {
    isOver = true;
    awareness.setLocalStateField("mends", false);
    doc.off(wroteEvent, wrote as never);
    doc.off("beforeTransaction", undoing);
    doc.off("afterTransaction", undone);
    doc.off("afterTransaction", heard);
  };
}

function take(transaction: Y.Transaction, letters: readonly Letter[]): void {
  Y.iterateDeletedStructs(transaction, setOfLetters(letters), (item) => {
    if (item instanceof Y.Item) item.delete(transaction);
  });
}
