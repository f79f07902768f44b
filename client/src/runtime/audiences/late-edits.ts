/**
 * Moving a note copies it to another space and trashes the original. This file merges edits that
 * reach the original afterwards ("late" edits), if that is safe without asking.
 */
import { dominates } from "@skein/shared/clock/version-vector.ts";
import { canEdit, editsOf, type NoteRef, type NoteSpace, type NoteSpaces } from "./note-ref.ts";
import { type MoveRecord, recordMove } from "./records.ts";

export async function forwardLateEdits(
  held: NoteSpaces,
  from: NoteRef,
  space: NoteSpace,
  move: MoveRecord,
): Promise<void> {
  const { core, catalog } = from.space;
  // Wait until `move.copied` is applied here, because it includes the entry that trashed the
  // original.
  if (!core.mayWrite || !space.core.mayWrite || !dominates(core.vector.get(), move.copied)) return;
  await catalog.catchUp();
  // An original that was restored from the trash is an independent note from now on.
  if (!catalog.tree.get().is("trashed", from.note))
    return recordMove(space.core, { ...move, copied: new Map() });
  const isAllowed = async (): Promise<boolean> => {
    const late = [...(await editsOf(from))].filter(
      ([log, seq]) => seq > (move.copied.get(log) ?? 0),
    );
    const readers = [...space.core.membership.get().members.values()];
    const { members } = core.membership.get();
    return (
      late.length > 0 &&
      space.tree.get().get(move.note) !== undefined &&
      // Every late author must be an editor of the new space, and every reader there must be a
      // member of the old one.
      late.every(([log]) => canEdit(space, core.memberOf(log))) &&
      readers.every(({ id, hasLeft }) => hasLeft || members.get(id)?.hasLeft === false)
    );
  };
  if (!(await isAllowed())) return;
  const { mergeLateText } = await import("./move-note.ts");
  await mergeLateText(held, from, { space, note: move.note }, move.note, isAllowed);
}
