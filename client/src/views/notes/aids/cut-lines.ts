/**
 * Repairs concurrent edits around line splits. Yjs cannot move text, so Enter in the middle of a
 * line deletes the second half and inserts a copy in the new line. Text that a peer types into that
 * half concurrently would stay behind, and two concurrent splits would duplicate the half. The note
 * therefore records which characters are copies of which (cuts.ts), and every writable editor
 * applies these repairs on opening and after remote changes:
 *
 * 1. Only one copy of each character stays (duplicates.ts). All peers delete the same copies, so
 *    it does not matter how many of them do it.
 * 2. Text follows the character after which it was typed (stranded-text.ts). Its author moves it, or
 *    another peer if the author has left. A move is recorded like a split, so rule 1 resolves
 *    concurrent moves.
 * 3. Undoing text also deletes its copies, whoever made them. This includes copies that arrive
 *    later while the note stays open (undo-copies.ts).
 *
 * The first two work on characters, and could mix two words. They leave edits that were made apart
 * to the merge by words (model/crossings).
 */
import type { Editor } from "@tiptap/core";
import type { Awareness } from "y-protocols/awareness";
import * as Y from "yjs";
import { wroteApart } from "@skein/shared/note/edit-context.ts";
import { lineRepairOrigin } from "@skein/shared/note/lines.ts";
import { noteCopies } from "@skein/shared/note/note-schema.ts";
import type { Observable } from "../../../platform/observable.ts";
import { wroteEvent } from "../editor/quiet-binding.ts";
import {
  Copies,
  cutBy,
  deleteChars,
  entriesOf,
  isAmong,
  isText,
  isThere,
  itemOf,
  type CharId,
  type CharIdSet,
  charPairsIn,
  type CopiedRange,
  piecesIn,
  charIdSetOf,
} from "../../../model/history/cuts.ts";
import { movesBy } from "../../../model/history/moved-text.ts";
import { followMovedCaret, keepCaret } from "./kept-caret.ts";
import { trimMergedSteps } from "./merged-undo.ts";
import { moveStrandedText, hasStrandedText } from "./stranded-text.ts";
import { findDuplicates } from "../../../model/history/duplicates.ts";
import { inPlaceOf, UndoneChars, addCopiesToUndoStep } from "./undo-copies.ts";

/**
 * If an undo restores more ranges than this, only those with known copies are recorded. A
 * concurrent split of so much text is unlikely, and the records would be as large as some notes.
 */
const restoredPiecesMax = 20;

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
  /** Undo also follows pasted and merged text, which the repairs must leave alone. */
  const undoCopies = new Copies();
  const undoneChars = new UndoneChars(doc, undoCopies);
  let superseded = Y.createDeleteSet();
  let lateDeleted = Y.createDeleteSet();
  let isStopped = false;

  const learn = (pieces: readonly CopiedRange[]): void => {
    copies.learn(pieces);
    undoCopies.learn(pieces);
    for (const piece of pieces) {
      for (const char of [piece, piece.copy]) lines.add(itemOf(doc, char)?.parent);
    }
  };
  /**
   * Reads one record. A peer may only declare its own characters to be copies; otherwise it could
   * make another user's undo delete any text.
   */
  const recordedUnder = (key: string): readonly CopiedRange[] => {
    const author = cuts._map.get(key)?.id.client;
    return piecesIn(key, cuts.get(key)).filter(({ copy }) => copy.client === author);
  };
  const record = (pieces: readonly CopiedRange[]): void => {
    for (const [key, value] of entriesOf(pieces)) cuts.set(key, value);
  };
  /** Runs inside the transaction in which the editor writes a local edit. */
  const wrote = (transaction: Y.Transaction): void => {
    own.add(doc.clientID);
    if (transaction.deleteSet.clients.size === 0) return;
    const pieces = cutBy(transaction);
    learn(pieces);
    record(pieces);
  };
  const undoing = (transaction: Y.Transaction): void =>
    addCopiesToUndoStep(transaction, undoCopies, superseded);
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
    undoCopies.begin();
    doc.transact((transaction) => {
      const plain: CopiedRange[] = [];
      const copied: CopiedRange[] = [];
      Y.iterateDeletedStructs(transaction, deletions, (item) => {
        if (!(item instanceof Y.Item) || item.redone === null || !isText(item)) return;
        const { client, clock } = item.id;
        const piece = { client, clock, length: item.length, copy: item.redone };
        (undoCopies.has(item) ? copied : plain).push(piece);
      });
      const cut = inPlaceOf(doc, Y.mergeDeleteSets([deleteSet, lateDeleted]), copied, undoCopies);
      const back = [...plain, ...cut];
      learn(back);
      const isOthers = (each: CharId) => !own.has(each.client) && isThere(doc, each);
      const wasThere = (each: CharId) => isAmong(deleteSet, each);
      const wasMade = (each: CharId) => isAmong(insertions, each) && !isAmong(deletions, each);
      const twice = cut.flatMap(charPairsIn).flatMap(([char, copy]) => {
        const all = undoCopies.of(char);
        return (all.some(isOthers) || all.some(wasMade)) && !all.some(wasThere) ? [copy] : [];
      });
      deleteChars(transaction, twice);
      superseded = Y.mergeDeleteSets([superseded, charIdSetOf(twice)]);
      undoneChars.add(transaction, deleteSet);
      // Record text without known copies too: a peer's split of it may arrive after this session
      // has ended.
      record(back.length > restoredPiecesMax ? cut : back);
      // A merge by this session may have put others' words into the line that is now joined again.
      queueMicrotask(() => repair(cut, new Set(), { gone: deleteSet, isFirst: false }));
    }, lineRepairOrigin);
  };

  // Read-only sessions do not repair anything.
  const isRepairing = (client: number): boolean =>
    (awareness.getStates().get(client) as { mends?: unknown } | null | undefined)?.mends === true;
  /**
   * Whether this session has the lowest client id among those that repair. If peers disagree about
   * who is present, text is duplicated until they sync.
   */
  const isFirstHere = () =>
    [...awareness.getStates().keys()].every(
      (client) => client >= doc.clientID || !isRepairing(client),
    );

  const repair = (
    pieces: readonly CopiedRange[],
    texts: ReadonlySet<unknown>,
    { gone, isFirst }: { readonly gone: CharIdSet; readonly isFirst: boolean },
  ): void => {
    // Do not test `editor.isEditable`: it is false during a long paste and for a moment after this
    // starts.
    if (isStopped || editor.isDestroyed || readOnly.get()) return;
    copies.begin();
    undoCopies.begin();
    const late = undoneChars.lateCopies(pieces);
    if (late.length > 0) {
      doc.transact((transaction) => deleteChars(transaction, late), lineRepairOrigin);
      lateDeleted = Y.mergeDeleteSets([lateDeleted, charIdSetOf(late)]);
    }
    const twice = findDuplicates(doc, pieces, copies).filter(
      (piece) => !wroteApart(doc, piece, piece.copy),
    );
    if (twice.length > 0) {
      const putCaret = keepCaret(editor, doc);
      doc.transact((transaction) => deleteChars(transaction, twice), lineRepairOrigin);
      putCaret(twice);
    }
    // Misplaced text may follow any of the copies, so check all their lines.
    const places = new Set(texts);
    for (const { client, clock, length } of pieces) {
      for (const char of [clock, clock + length - 1]) {
        for (const each of copies.of({ client, clock: char })) {
          places.add(itemOf(doc, each)?.parent);
        }
      }
    }
    const isWanted = (client: number) => own.has(client) || (isFirst && !isRepairing(client));
    const left = { texts: places, copies, gone, isWanted };
    if (!hasStrandedText(doc, left)) return;
    const putCaret = keepCaret(editor, doc);
    const moved = doc.transact((transaction) => {
      const pieces = moveStrandedText(transaction, left, learn);
      record(pieces);
      return pieces;
    }, lineRepairOrigin);
    putCaret(moved);
  };
  const onRemoteChange = (transaction: Y.Transaction): void => {
    if (transaction.local) return;
    // Yjs lets a peer insert an item without a key into a map.
    const keys = [...(transaction.changed.get(cuts as never) ?? [])].filter((key) => key !== null);
    const pieces = keys.flatMap(recordedUnder);
    learn(pieces);
    const texts = new Set([...transaction.changed.keys()].filter((type) => lines.has(type)));
    if (texts.size === 0 && pieces.length === 0) return;
    const gone = transaction.deleteSet;
    // Wait until the editor shows the change.
    if (pieces.length > 0) queueMicrotask(followMovedCaret(editor, doc, copies));
    queueMicrotask(() => repair(pieces, texts, { gone, isFirst: isFirstHere() }));
  };

  const merged = (transaction: Y.Transaction): void => {
    undoCopies.learn(movesBy(transaction));
    trimMergedSteps(editor, transaction, undoCopies);
  };

  learn([...cuts.keys()].flatMap(recordedUnder));
  // Repair conflicts that arose while no writable editor was open.
  repair(copies.forks(), lines, { gone: Y.createDeleteSet(), isFirst: true });
  own.add(doc.clientID);
  awareness.setLocalStateField("mends", true);
  doc.on(wroteEvent, wrote as never);
  doc.on("beforeTransaction", undoing);
  doc.on("afterTransaction", undone);
  doc.on("afterTransaction", onRemoteChange);
  doc.on("afterTransaction", merged);
  return () => {
    isStopped = true;
    awareness.setLocalStateField("mends", false);
    doc.off(wroteEvent, wrote as never);
    doc.off("beforeTransaction", undoing);
    doc.off("afterTransaction", undone);
    doc.off("afterTransaction", onRemoteChange);
    doc.off("afterTransaction", merged);
  };
}
