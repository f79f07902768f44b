/**
 * Where somebody presses Enter in the middle of a line, the editor puts its second half into the new one as other
 * letters, since nothing can be moved in Yjs. What others write in that half at that moment would stay behind, and if
 * two cut a line at once the half would be there twice. So the note says which letters stand for which (cuts.ts), and
 * who has it open to write puts right what they hear or find:
 *
 * 1. Of letters that stand for the same one only one stays (there-twice.ts). All take away the same, so it does not
 *    matter how many do.
 * 2. Words go where the letter went behind which they were written (left-words.ts): by who wrote them, or where they have
 *    left by one of those who are there. Two who do it at once say so as if they had cut a line, and 1 follows.
 * 3. Who undoes their words has gone what stands for them, whoever put it there, also what they hear of later
 *    while the note stays open (undo-copies.ts).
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

/** Nobody else cuts so much at the moment at which it comes back, and to say it takes as many bytes as some notes. */
const backMax = 20;

interface Written {
  readonly doc: Y.Doc;
  /** Who else has the note open, by the id under which they write. */
  readonly awareness: Awareness;
  /** A newer version may have written what was just heard. */
  readonly readOnly: Observable<boolean>;
}

/** Of an editor in which somebody may write. Returns its own end. */
export function followCuts(editor: Editor, { doc, awareness, readOnly }: Written): () => void {
  const cuts = noteCopies(doc);
  const copies = new Copies();
  /** That have had letters which stand for others, or for which others stand. */
  const lines = new Set<unknown>();
  /** Under which this session has written. */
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
  /** Everybody says of their own letters alone that they stand for others: else another's undo would take any. */
  const saidUnder = (key: string): readonly Piece[] => {
    const author = cuts._map.get(key)?.id.client;
    return piecesIn(key, cuts.get(key)).filter(({ copy }) => copy.client === author);
  };
  const say = (pieces: readonly Piece[]): void => {
    for (const [key, value] of entriesOf(pieces)) cuts.set(key, value);
  };
  /** In the transaction in which the editor writes what somebody did. */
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
   * What comes back gives way to what others have made of it, and what the step had only moved stays away if somebody
   * has deleted it since; unless it comes in place of letters that were there until now, for which others may just have
   * taken theirs away.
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
      // Of what nobody has cut somebody may tell later that they have, and this session be over.
      say(back.length > backMax ? cut : back);
    }, mendingOrigin);
  };

  // Readers, and who just reads, put nothing right.
  const isMending = (client: number): boolean =>
    (awareness.getStates().get(client) as { mends?: unknown } | null | undefined)?.mends === true;
  /** If somebody thinks that others are who are not, words are there twice until they hear of each other. */
  const isFirstHere = () =>
    [...awareness.getStates().keys()].every(
      (client) => client >= doc.clientID || !isMending(client),
    );

  const mend = (
    pieces: readonly Piece[],
    texts: ReadonlySet<unknown>,
    { gone, isFirst }: { readonly gone: Letters; readonly isFirst: boolean },
  ): void => {
    // Not by whether the editor takes keys: it does not in a long paste, and only a moment after this begins.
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
    // Behind whichever of these there are words.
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
    // Yjs lets others put something without a key into a map.
    const keys = [...(transaction.changed.get(cuts as never) ?? [])].filter((key) => key !== null);
    const pieces = keys.flatMap(saidUnder);
    learn(pieces);
    const texts = new Set([...transaction.changed.keys()].filter((type) => lines.has(type)));
    if (texts.size === 0 && pieces.length === 0) return;
    const gone = transaction.deleteSet;
    // Once the editor shows it.
    queueMicrotask(() => mend(pieces, texts, { gone, isFirst: isFirstHere() }));
  };

  learn([...cuts.keys()].flatMap(saidUnder));
  // What nobody was there to put right.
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
