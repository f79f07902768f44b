/** Follows a note forwards through its moves, in the audiences that this device has. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { kindOf } from "../../engine/core/space-kind.ts";
import { type NoteRef, siblingsOf } from "./note-ref.ts";
import type { Space } from "../../engine/space.ts";
import type { OpenSpaces } from "../../engine/open-spaces.ts";
import { readRecords } from "./records.ts";

/** Whether a present or later reader of `from` can be missing from `to`. */
export const narrows = (from: Space, to: Space): boolean =>
  to.within !== undefined && kindOf(from.core) !== "private notes";

/** The notes that this one was moved to. */
export async function successorsOf(held: OpenSpaces, { space, note }: NoteRef): Promise<NoteRef[]> {
  const found: NoteRef[] = [];
  for (const other of siblingsOf(held, space)) {
    for (const move of (await readRecords(other.core)).moves)
      if (move.original === note) found.push({ space: other, note: move.note });
  }
  return found;
}

/** Whether the note was erased because someone deleted it, and not because it moved on. */
export async function isDeletedForGood(
  held: OpenSpaces,
  ref: NoteRef,
  visited: readonly DocumentId[] = [],
): Promise<boolean> {
  const { byNote, moves } = ref.space.core.rules.deletions;
  if (byNote.get().get(ref.note)?.step !== "erase" || visited.includes(ref.note)) return false;
  const onward = moves
    .get()
    .filter(({ original, step }) => original === ref.note && step !== "withdraw");
  for (const { copy } of onward) {
    const next = (await successorsOf(held, ref)).find(({ note }) => note === copy);
    if (!next || !(await isDeletedForGood(held, next, [...visited, ref.note]))) return false;
  }
  return true;
}
