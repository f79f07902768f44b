/** Decides whether a note that the user may edit is shown for reading. */
import { useMemo } from "react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { NoteRow, OpenNote } from "../../runtime/notes/api.ts";
import { isPhone } from "../../ui/media.ts";
import { useObservable } from "../../ui/observable.ts";
import { useMembers } from "../common/members.ts";
import { chosenToEdit, inReadingView } from "./reading.ts";

/**
 * `chosen`: the user turned on the reading view. `at first`: a phone opened someone else's note,
 * where a stray tap must not edit. Its tasks can still be ticked.
 */
export type Reading = "chosen" | "at first" | undefined;

export function useReading(
  id: DocumentId,
  row: NoteRow | undefined,
  note: OpenNote | undefined,
): Reading {
  const isChosen = useObservable(inReadingView).has(id);
  const isEditing = useObservable(chosenToEdit).has(id);
  const isCreator = useMembers().some((member) => member.isMe && member.id === row?.createdBy);
  // Decided once per opening, so that turning the phone or resizing a window changes nothing.
  const isUnedited = useMemo(() => isPhone() && note?.hasOwnEdits === false, [note]);
  if (isChosen) return "chosen";
  return isUnedited && !isCreator && !isEditing ? "at first" : undefined;
}
