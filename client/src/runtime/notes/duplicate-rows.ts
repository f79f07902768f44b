/** Lists the copy of a note, together with copies of its rows if it is a list. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Space } from "../../engine/space.ts";
import type { NotePlan } from "../catalog/catalog.ts";
import { duplicateNote } from "./duplicate-note.ts";

/** The number of notes that are copied at once. */
const batchSize = 32;

export function duplicateAfter(
  space: Space,
  note: DocumentId,
  title: string,
): Promise<DocumentId | undefined> {
  const tree = space.catalog.tree.get();
  // A locked folder takes no new notes.
  const after = tree.highest("locked", note) ?? note;
  return duplicateWithRows(space, note, { title, parent: tree.parentOf(after), place: { after } });
}

/** Lists nothing, and returns undefined, if a copy would lose parts that a newer app wrote. */
export async function duplicateWithRows(
  { catalog, notes }: Space,
  note: DocumentId,
  more: Partial<NotePlan> = {},
): Promise<DocumentId | undefined> {
  const tree = catalog.tree.get();
  const planOf = (original: DocumentId, parent?: DocumentId): NotePlan => {
    const { title = "", kind = "page", icon, tags = [] } = tree.get(original) ?? {};
    return { id: catalog.newNoteId(), title, kind, icon, tags, parent };
  };
  const plan = { ...planOf(note), ...more };
  const plans = new Map([[note, plan]]);
  for (const [original, { id }] of plans)
    for (const row of tree.childrenOf(original))
      if (!row.trashed && !row.archived) plans.set(row.id, planOf(row.id, id));
  const rows = [...plans].slice(1);
  for (let at = 0; at < rows.length; at += batchSize) {
    const copying = rows
      .slice(at, at + batchSize)
      .map(([row, { id }]) => duplicateNote(notes.loaded, row, async () => id));
    if ((await Promise.all(copying)).includes(undefined)) return undefined;
  }
  return duplicateNote(notes.loaded, note, async () => {
    await catalog.createNotes([...plans.values()]);
    return plan.id;
  });
}
