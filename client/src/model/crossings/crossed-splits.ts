/** Finds text that a line split copied while someone who typed live deleted it. */
import { noteCopies } from "@skein/shared/note/note-schema.ts";
import * as Y from "yjs";
import {
  type CharId,
  charPairsIn,
  Copies,
  type Copy,
  isIn,
  itemOf,
  nameOf,
  piecesIn,
  textWith,
} from "../history/cuts.ts";
import { areApart, type Edit } from "./edits.ts";
import type { Replay } from "./replay.ts";

/** Whether one of `edits` and another writer's edit in `all` delete the same character. */
export const deleteTwice = (edits: readonly Edit[], all: readonly Edit[]): boolean => {
  const ranges = all.flatMap(({ run, deletions }) => deletions.map((range) => ({ run, range })));
  return edits.some(({ run, deletions }) =>
    deletions.some((own) =>
      ranges.some(
        ({ run: other, range }) =>
          other !== run && (isIn(range, range.length, own) || isIn(own, own.length, range)),
      ),
    ),
  );
};

/**
 * The copies to delete.
 * @param isFinal whether a deletion cannot have been undone without this device knowing. An editor
 * drops restored text in favour of a copy, so deleting that copy too would lose it.
 */
export function deletedCopies(replay: Replay, isFinal: (edit: Edit) => boolean): readonly CharId[] {
  const { doc } = replay;
  const pieces = [...noteCopies(doc)].flatMap(([key, value]) => piecesIn(key, value));
  const copies = new Copies();
  copies.learn(pieces);
  copies.begin();
  return pieces
    .filter(({ copy }) => replay.inserterOf(copy) !== undefined)
    .flatMap(charPairsIn)
    .flatMap(([source, copy]) => {
      const [split, item] = [replay.inserterOf(copy), itemOf(doc, source)];
      const deleters = item instanceof Y.Item ? replay.deletersOf(item, source.clock) : [];
      if (split === undefined || deleters.length < 2 || !deleters.includes(split)) return [];
      const all = copies.of(source);
      const later = all.filter((each) => descends(each.source, source));
      const hasCopied = ({ run }: Edit): boolean =>
        later.some(
          (each) =>
            replay.inserterOf(each)?.run.prefix === run.prefix &&
            each.source &&
            isIn(source, 1, each.source),
        );
      const isDeleted = deleters.some(
        (edit) => isFinal(edit) && !areApart(edit, split) && !hasCopied(edit),
      );
      // With copies on another branch, the deletion may only have removed a duplicate.
      const self = all.find((each) => nameOf(each) === nameOf(source));
      const isOneBranch = all.every((each) => later.includes(each) || descends(self, each));
      return isDeleted && isOneBranch ? later.filter((each) => textWith(doc, each)) : [];
    });
}

/** Whether `copy` is `char`, or was copied from it in any number of steps. */
function descends(copy: Copy | undefined, char: CharId): boolean {
  for (let at = copy; at !== undefined; at = at.source) if (isIn(char, 1, at)) return true;
  return false;
}
