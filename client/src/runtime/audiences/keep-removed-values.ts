/** Saves the removed values that a move withholds from new readers, as a private note of the mover. */
import type { OpenSpaces } from "../../engine/open-spaces.ts";
import type { Space } from "../../engine/space.ts";
import { t, withoutIsolates } from "../../language/t.ts";
import { type RedactedNote, removedValuesContent } from "../../model/lists/removed-values.ts";
import { shownTitle } from "../../model/note/note-labels.ts";
import { definitionIn } from "../api/removed-columns.ts";
import { rosterOf } from "../api/roster.ts";
import { onlyMe } from "../conversations/only-me.ts";
import { copyOrigin, withNote } from "./note-pair.ts";
import { type NoteRef, parentOf } from "./note-ref.ts";

/**
 * Resolves once the note is committed, or at once if nothing was withheld.
 * @param notes `from` first, then its rows.
 */
export async function keepRemovedValues(
  held: OpenSpaces,
  from: NoteRef,
  notes: readonly RedactedNote[],
): Promise<void> {
  const outer: Space = parentOf(held, from.space);
  const roster = rosterOf(outer);
  if (removedValuesContent(notes, [], roster).length === 0) return;
  const lists = [from.note, from.space.catalog.tree.get().listOf(from.note)];
  const definitions = await Promise.all(lists.map((list) => definitionIn(from.space, list)));
  const columns = definitions.flatMap((each) => (typeof each === "object" ? each.removed : []));

  const space = held.space(await onlyMe(held, outer.tag));
  // Untranslated: an error for programs.
  if (space === undefined) throw new Error("The private notes are not open on this device.");
  await space.core.ready;
  const id = space.catalog.newNoteId();
  await withNote({ space, note: id }, async (kept) => {
    kept.text.put(removedValuesContent(notes, columns, roster), copyOrigin);
    await kept.commit();
  });
  const title = t("{title} (removed columns)", { title: shownTitle(notes[0]?.title) });
  await space.catalog.createNotes([{ id, title: withoutIsolates(title) }]);
}
