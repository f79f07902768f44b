/** Finds text that a line split copied while someone else deleted it. */
import { type CharId, charPairsIn, type Copy, isIn, nameOf, textWith } from "../history/cuts.ts";
import type { Edit } from "./edits.ts";
import type { Replay } from "./replay.ts";

/**
 * The copies to delete.
 * @param isFinal whether a deletion cannot have been undone without this device knowing. An editor
 * drops restored text in favour of a copy, so deleting that copy too would lose it.
 */
export function deletedCopies(replay: Replay, isFinal: (edit: Edit) => boolean): readonly CharId[] {
  const { doc, pieces, copies } = replay;
  return pieces
    .filter(({ copy }) => replay.inserterOf(copy) !== undefined)
    .flatMap(charPairsIn)
    .flatMap(([source, copy]) => {
      const deleters = replay.deletersOf(source);
      if (deleters.length < 2 || !deleters.some(({ client }) => client === copy.client)) return [];
      const all = copies.of(source);
      const later = all.filter((each) => descends(each.source, source));
      const hasCopied = (client: number): boolean =>
        later.some((each) => each.client === client && each.source && isIn(source, 1, each.source));
      const isDeleted = deleters.some((edit) => isFinal(edit) && !hasCopied(edit.client));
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
