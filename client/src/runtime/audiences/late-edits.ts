/**
 * Moving a note copies it to another space and trashes the original. This file merges edits and rows that
 * reach the original afterwards ("late" edits), if that is safe without asking.
 */
import { lateRowsOf, takesRows } from "./late-rows.ts";
import { mergeLateText, moveRows } from "./move-note.ts";
import { canEdit, editsOf, hasNewReaders, type NoteRef } from "./note-ref.ts";
import type { Space } from "../../engine/space.ts";
import type { OpenSpaces } from "../../engine/open-spaces.ts";
import type { MoveRecord } from "./records.ts";

export async function forwardLateEdits(
  held: OpenSpaces,
  from: NoteRef,
  space: Space,
  move: MoveRecord,
): Promise<void> {
  const { core } = from.space;
  if (!space.core.mayWrite) return;
  await forwardLateRows(held, from, { space, note: move.note });
  const isAllowed = async (): Promise<boolean> => {
    const late = [...(await editsOf(from))].filter(
      ([log, seq]) => seq > (move.copied.get(log) ?? 0),
    );
    return (
      late.length > 0 &&
      space.catalog.tree.get().get(move.note) !== undefined &&
      // Every late author must be an editor of the new space, and every reader there must be a
      // member of the old one.
      late.every(([log]) => canEdit(space, core.memberOf(log))) &&
      !hasNewReaders(from.space, space)
    );
  };
  if (!(await isAllowed())) return;
  await mergeLateText(held, from, { space, note: move.note }, move.note, isAllowed);
}

async function forwardLateRows(held: OpenSpaces, from: NoteRef, to: NoteRef): Promise<void> {
  for (const row of lateRowsOf(from)) {
    const authors = [...(await editsOf(row)).keys()].map((log) => from.space.core.memberOf(log));
    const creator = from.space.catalog.tree.get().get(row.note)?.createdBy;
    if (
      takesRows(to) &&
      [creator, ...authors].every((author) => canEdit(to.space, author)) &&
      !hasNewReaders(from.space, to.space)
    )
      await moveRows(held, [row], to);
  }
}
