/** Adds notes to the selection, and removes them. */
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import { type NoteSelection, selectedNotes } from "./selected-notes.ts";

export function selectionIn(space: SpaceTag): NoteSelection | undefined {
  const selection = selectedNotes.get();
  return selection?.space === space ? selection : undefined;
}

export function toggleSelected(space: SpaceTag, note: DocumentId): void {
  const notes = new Set(selectionIn(space)?.notes);
  if (!notes.delete(note)) notes.add(note);
  selectedNotes.set(notes.size === 0 ? undefined : { space, notes, anchor: note });
}

/**
 * Selects the rows from the anchor to `to`, in place of the previous range.
 * @param start the anchor if nothing is selected yet.
 */
export function selectRange(
  space: SpaceTag,
  rows: readonly DocumentId[],
  start: DocumentId,
  to: DocumentId,
): void {
  const selection = selectionIn(space);
  const anchor = [selection?.anchor, start].find((id) => id && rows.includes(id)) ?? to;
  const base = selection?.base ?? selection?.notes ?? new Set();
  const [from, end] = [rows.indexOf(anchor), rows.indexOf(to)];
  const range = rows.slice(Math.min(from, end), Math.max(from, end) + 1);
  selectedNotes.set({ space, notes: new Set([...base, ...range]), anchor, base });
}

export const clearSelection = (): void => selectedNotes.set(undefined);
