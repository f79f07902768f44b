/**
 * Yjs undoes the very letters that somebody wrote. Where another person has cut the line since, or has put the words
 * behind its other half, other letters stand for them (cuts.ts): these are to go as well.
 */
import * as Y from "yjs";
import { type Copies, isAmong, isText, type Letter, setOfLetters, textWith } from "./cuts.ts";

type Step = Y.UndoManager["undoStack"][number];

/** Adds them to the step that is about to be undone or done again, in the transaction that does it. */
export function takeAlongCopies(transaction: Y.Transaction, copies: Copies): void {
  const { origin: manager } = transaction as { readonly origin: unknown };
  if (!(manager instanceof Y.UndoManager)) return;
  copies.begin();
  // Yjs passes over steps of which nothing is left.
  for (const step of (manager.undoing ? manager.undoStack : manager.redoStack).toReversed()) {
    const standing: Letter[] = [];
    let isAnyThere = false;
    Y.iterateDeletedStructs(transaction, step.insertions, (item) => {
      if (!(item instanceof Y.Item)) return;
      if (!item.deleted) isAnyThere ||= isText(item);
      else if (copies.has(item)) {
        for (const letter of standingFor(item, step, copies)) {
          if (textWith(transaction.doc, letter) !== undefined) standing.push(letter);
        }
      }
    });
    step.insertions = Y.mergeDeleteSets([step.insertions, setOfLetters(standing)]);
    if (isAnyThere || standing.length > 0) return;
  }
}

function* standingFor({ id, length }: Y.Item, step: Step, copies: Copies): Generator<Letter> {
  const wasThere = (each: Letter) =>
    isAmong(step.deletions, each) && !isAmong(step.insertions, each);
  for (let at = 0; at < length && copies.step(); at++) {
    const all = copies.of({ client: id.client, clock: id.clock + at });
    // What the step has only moved stays where others have put it since.
    if (!all.some(wasThere)) yield* all;
  }
}
