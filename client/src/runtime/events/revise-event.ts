/** Writes a calendar file's revision of an event into its note. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Space } from "../../engine/space.ts";
import { isEqual, isSame } from "../../model/content/content.ts";
import { isProperties } from "../../model/content/merge-properties.ts";
import {
  applyRevision,
  type FileRevision,
  type Revised,
} from "../../model/events/ics/apply-revision.ts";
import { firstKey } from "../../model/events/occurrences.ts";
import { changeNote } from "../notes/change-note.ts";
import { announceChange } from "./announce.ts";

/** `same`: only the record of the import has changed. */
export async function reviseEvent(
  space: Space,
  note: DocumentId,
  revision: FileRevision,
): Promise<"changed" | "same" | "refused"> {
  const title = space.catalog.tree.get().get(note)?.title ?? "";
  let revised: Revised | undefined;
  const change = await changeNote(
    { core: space.core, notes: space.notes.loaded, note },
    "calendar import",
    (content) => (revised = applyRevision(note, { content, title }, revision))?.content ?? content,
    // Concurrent changes then repeat a property instead of mixing its values.
    { wholeWords: true, isProgram: true },
  );
  if (revised === undefined || change.kind === "refused") return "refused";
  if (change.kind === "same") return "same";
  if (revised.title !== title) await space.notes.rename(note, revised.title);
  const [before, after] = revised.events;
  const all = { kind: "cancel", scope: "all", key: firstKey(after) } as const;
  await announceChange(space, note, all, revised.events);
  const [oldText = [], newText = []] = [change.before, change.after].map((content) =>
    content.filter((block) => !isProperties(block)),
  );
  const isSameEvent = isEqual({ ...before, imported: [] }, { ...after, imported: [] });
  return isSameEvent && revised.title === title && isSame(oldText, newText) ? "same" : "changed";
}
