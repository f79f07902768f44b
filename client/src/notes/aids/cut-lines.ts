/**
 * Where somebody presses Enter in the middle of a line, the editor puts its second half into the new one as other
 * letters, since nothing can be moved in Yjs. What others write in that half at that moment would stay behind, and if
 * two cut a line at once the half would be there twice. So the note says which letters stand for which (cuts.ts), and
 * who has it open to write puts right what they hear or find:
 *
 * 1. Of letters that stand for the same one only the last in the document stays. All take away the same, so it does not
 *    matter how many do.
 * 2. Words go where the letter went behind which they were written (left-words.ts): by who wrote them, or where they have
 *    left by one of those who are there. Two who do it at once say so as if they had cut a line, and 1 follows.
 * 3. Who undoes their words has gone what stands for them, whoever put it there (undo-copies.ts).
 */
import type { Editor } from "@tiptap/core";
import type { Awareness } from "y-protocols/awareness";
import * as Y from "yjs";
import { noteCopies } from "@skein/shared/note/note-schema.ts";
import type { Observable } from "../../runtime/api.ts";
import { wroteEvent } from "../editor/quiet-binding.ts";
import {
  Copies,
  cutBy,
  entryOf,
  isAmong,
  isText,
  isThere,
  itemOf,
  type Letter,
  type Letters,
  lettersIn,
  nameOf,
  type Piece,
  piecesIn,
  setOfLetters,
} from "./cuts.ts";
import { keepCaret } from "./kept-caret.ts";
import { followLetters, isAnyLeft } from "./left-words.ts";
import { takeAlongCopies } from "./undo-copies.ts";

const mending = Symbol("what two did to a line at once");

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
  let isOver = false;

  const learn = (pieces: readonly Piece[]): void => {
    copies.learn(pieces);
    for (const piece of pieces) {
      for (const letter of [piece, piece.copy]) lines.add(itemOf(doc, letter)?.parent);
    }
  };
  const say = (pieces: readonly Piece[]): void => {
    if (pieces.length > 0) cuts.set(...entryOf(pieces));
  };
  /** In the transaction in which the editor writes what somebody did. */
  const wrote = (transaction: Y.Transaction): void => {
    own.add(doc.clientID);
    if (transaction.deleteSet.clients.size === 0) return;
    const pieces = cutBy(transaction);
    learn(pieces);
    say(pieces);
  };
  const undoing = (transaction: Y.Transaction): void => takeAlongCopies(transaction, copies);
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
      const back: Piece[] = [];
      const cut: Piece[] = [];
      Y.iterateDeletedStructs(transaction, deletions, (item) => {
        if (!(item instanceof Y.Item) || item.redone === null || !isText(item)) return;
        const { client, clock } = item.id;
        const piece = { client, clock, length: item.length, copy: item.redone };
        back.push(piece);
        if (copies.has(item)) cut.push(piece);
      });
      learn(back);
      const isOthers = (each: Letter) => !own.has(each.client) && isThere(doc, each);
      const wasThere = (each: Letter) => isAmong(deleteSet, each);
      const wasMade = (each: Letter) => isAmong(insertions, each) && !isAmong(deletions, each);
      const twice = cut.flatMap(lettersIn).flatMap(([letter, copy]) => {
        const all = copies.of(letter);
        return (all.some(isOthers) || all.some(wasMade)) && !all.some(wasThere) ? [copy] : [];
      });
      take(transaction, twice);
      // Of what nobody has cut somebody may tell later that they have, and this session be over.
      say(back.length > backMax ? cut : back);
    }, mending);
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
    const twice = thereTwice(doc, pieces, copies);
    if (twice.length > 0) {
      const putCaret = keepCaret(editor, doc);
      doc.transact((transaction) => take(transaction, twice), mending);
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
    }, mending);
    putCaret(moved);
  };
  const heard = (transaction: Y.Transaction): void => {
    if (transaction.local) return;
    const keys = [...(transaction.changed.get(cuts as never) ?? [])] as readonly string[];
    const pieces = keys.flatMap((key) => piecesIn(key, cuts.get(key)));
    learn(pieces);
    const texts = new Set([...transaction.changed.keys()].filter((type) => lines.has(type)));
    if (texts.size === 0 && pieces.length === 0) return;
    const gone = transaction.deleteSet;
    // Once the editor shows it.
    queueMicrotask(() => mend(pieces, texts, { gone, isFirst: isFirstHere() }));
  };

  learn([...cuts].flatMap(([key, value]) => piecesIn(key, value)));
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

// What is there twice

/** Of all that stand for the same letter all but the last, in the order of the document, each with that one. */
function thereTwice(doc: Y.Doc, pieces: readonly Piece[], copies: Copies): readonly Piece[] {
  const isBefore = orderOfLetters();
  const seen = new Set<string>();
  const twice: Piece[] = [];
  for (const letter of copies.lettersOf(pieces)) {
    if (seen.has(nameOf(letter))) continue;
    const all = copies.of(letter);
    for (const each of all) seen.add(nameOf(each));
    const there = all.flatMap((each) => {
      const item = itemOf(doc, each);
      return item === undefined || item.deleted ? [] : [{ ...each, item }];
    });
    const [first, ...others] = there;
    if (first === undefined || others.length === 0) continue;
    const last = others.reduce((one, other) => (isBefore(one, other) ? other : one), first);
    for (const each of there) {
      if (each === last || charOf(each) !== charOf(last)) continue;
      twice.push({ client: each.client, clock: each.clock, length: 1, copy: last });
    }
  }
  return twice;
}

interface Standing extends Letter {
  readonly item: Y.Item;
}

const charOf = ({ clock, item }: Standing): unknown =>
  isText(item) ? (item.content as Y.ContentString).str[clock - item.id.clock] : item;

/**
 * It is everybody's: nothing in Yjs moves. Of two that were put behind the same letter Yjs has the one with the smaller
 * client first; it is the later one here, as what was written on behind either stands behind it.
 */
function orderOfLetters(): (one: Standing, other: Standing) => boolean {
  const known = new Map<unknown, Map<unknown, boolean>>();
  return (one, other) => {
    const [line, another] = [one.item.parent, other.item.parent];
    if (line === another) return (other.client - one.client || one.clock - other.clock) < 0;
    const of = known.get(line) ?? new Map<unknown, boolean>();
    known.set(line, of);
    const isBefore = of.get(another) ?? standsBefore(one.item, other.item);
    of.set(another, isBefore);
    return isBefore;
  };
}

function standsBefore(one: Y.Item, other: Y.Item): boolean {
  const [above, beside] = [lineage(one), lineage(other)];
  let at = 0;
  while (above[at] !== undefined && above[at] === beside[at]) at++;
  for (let item = above[at] ?? null; item !== null; item = item.right) {
    if (item === beside[at]) return true;
  }
  return false;
}

function lineage(item: Y.Item): readonly Y.Item[] {
  const items: Y.Item[] = [];
  for (let at: Y.Item | null = item; at !== null;) {
    items.unshift(at);
    at = at.parent instanceof Y.AbstractType ? at.parent._item : null;
  }
  return items;
}
