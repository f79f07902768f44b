/** Reads a note's suggestions from the database, without opening it. Loads Yjs. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { NoteSession } from "@skein/shared/note/note-session.ts";
import { type SuggestionState, suggestionStates } from "@skein/shared/note/suggestions.ts";
import { NoteAuthors } from "@skein/shared/read-models/authored-updates.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

export async function storedSuggestions(
  { device, tag }: SpaceCore,
  note: DocumentId,
): Promise<readonly SuggestionState[]> {
  const { snapshot, updates } = await device.models.document(tag, note);
  const session = new NoteSession({
    clock: device.env.clock,
    // This session never edits. A corrupted note is reported when it is opened.
    emit: () => {},
    snapshot: snapshot?.bytes,
    tail: new NoteAuthors(device.suite, note).authored(updates),
  });
  const suggestions = [...suggestionStates(session.doc).values()];
  session.close();
  return suggestions;
}
