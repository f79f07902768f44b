/** Finds one note's unseen edits and open suggestions, with as little work as possible. */
import { dominates, seqOf, type VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Space } from "../../engine/space.ts";
import { type NoteEdits, readNoteEdits } from "./note-edits.ts";
import type { CheckedNote, UnseenEdits } from "./stored-unread-notes.ts";
import type { TreeChange } from "./tree-changes.ts";
import type { UserSight } from "./user-sight.ts";

export interface NoteCheck {
  readonly sight: UserSight;
  readonly added: TreeChange | undefined;
  readonly known: UnseenEdits | undefined;
  /** Whether a view shows who changed the note and how much. */
  readonly needsDetails: boolean;
  /** Resolves once the user's read mark of the note is loaded. */
  readonly loadMark: () => Promise<void>;
}

/** The value for `UnseenEdits.seenTo`. */
export function seenToIn(
  { reads }: Space,
  sight: UserSight,
  note: DocumentId,
  rows: UnseenEdits["rows"],
): number {
  const seen = sight.seenOf(note, new Map(rows).keys(), reads.mark(note));
  return rows.reduce((sum, [log, seq]) => sum + Math.min(seq, seqOf(seen, log)), 0);
}

/** Undefined while the note is downloading. */
export async function checkNote(
  space: Space,
  note: DocumentId,
  check: NoteCheck,
): Promise<CheckedNote | undefined> {
  const edits = await readNoteEdits(space.core, note, check.added);
  if (edits === undefined) return undefined;
  const unseen = await unseenEdits(space, note, edits, check);
  if (!edits.mayHaveSuggestions) return unseen ? [edits.last, unseen] : [edits.last];
  const { suggestionsForUser } = await import("./unseen-changes.ts");
  await space.core.device.typing.shortPause();
  const suggestions = await suggestionsForUser(space.core, note, check.sight, edits.vector);
  return [edits.last, unseen ?? null, suggestions];
}

async function unseenEdits(
  space: Space,
  note: DocumentId,
  { vector, imported, atMs }: NoteEdits,
  { sight, added, known, needsDetails, loadMark }: NoteCheck,
): Promise<UnseenEdits | undefined> {
  const { core, reads } = space;
  const seenNow = (): VersionVector =>
    sight.seenOf(note, vector.keys(), imported, reads.mark(note));
  if (!dominates(seenNow(), vector)) await loadMark();
  const seen = seenNow();
  const rows = [...vector].filter(([log, seq]) => seq > seqOf(seen, log));
  if (rows.length === 0) return undefined;
  const unseen = { rows, atMs, seenTo: seenToIn(space, sight, note, rows) };

  // Comparing the text is slow, and a note that is already unread stays so.
  const isStillUnread =
    known !== undefined &&
    known.by.length > 0 &&
    known.seenTo === seenToIn(space, sight, note, known.rows);
  const isNew = added?.isBulk === false && sight.unseenAddition(note) !== undefined;
  if (sight.isMuted(note) || (!needsDetails && (isStillUnread || isNew))) {
    const by = isNew ? [added.by] : isStillUnread ? known.by : [];
    return { ...unseen, by, size: known?.size, isRough: true };
  }
  const { unseenChanges, sizeOfChanges } = await import("./unseen-changes.ts");
  await core.device.typing.shortPause();
  const changes = await unseenChanges(core, note, seen);
  return { ...unseen, by: changes?.by ?? [], size: changes && sizeOfChanges(changes) };
}
