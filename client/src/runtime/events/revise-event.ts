/** Writes a calendar file's revision of an event into its note. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Space } from "../../engine/space.ts";
import {
  applyRevision,
  type FileRevision,
  type Revised,
} from "../../model/events/ics/apply-revision.ts";
import { changeNote } from "../notes/change-note.ts";
import { announceChange } from "./announce.ts";

/** Resolves with undefined if the note is read-only. A preview only reads the note. */
export async function reviseEvent(
  space: Space,
  note: DocumentId,
  revision: FileRevision,
  { isPreview = false } = {},
): Promise<Revised | undefined> {
  const title = space.catalog.tree.get().get(note)?.title ?? "";
  let revised: Revised | undefined;
  const change = await changeNote(
    { core: space.core, notes: space.notes.loaded, note },
    "calendar import",
    (content) => {
      revised = applyRevision(note, { content, title }, revision);
      return revised && !isPreview ? revised.content : content;
    },
    // Concurrent changes then repeat a property instead of mixing its values.
    { wholeWords: true },
  );
  if (revised === undefined || change.kind === "refused") return undefined;
  if (change.kind === "same") return revised;
  if (revised.title !== title) await space.notes.rename(note, revised.title);
  const [before, after] = revised.events;
  await announceChange(space, note, { before, after });
  return revised;
}
