/**
 * Moving a note copies it to another space and trashes the original. This file merges edits that
 * reach the original afterwards ("late" edits), if that is safe without asking.
 */
import { canEdit, editsOf, type NoteRef } from "./note-ref.ts";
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
  const isAllowed = async (): Promise<boolean> => {
    const late = [...(await editsOf(from))].filter(
      ([log, seq]) => seq > (move.copied.get(log) ?? 0),
    );
    const readers = [...space.core.membership.get().members.values()];
    const { members } = core.membership.get();
    return (
      late.length > 0 &&
      space.catalog.tree.get().get(move.note) !== undefined &&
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
