/** Copies a note's current content into a new note. It needs Yjs. */
import * as Y from "yjs";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { markInitialText } from "@skein/shared/note/initial-text.ts";
import type { OpenNotes } from "./open-notes.ts";

/**
 * Returns undefined if the note has content that this version does not know, which the copy would
 * lose.
 * @param create creates the empty note.
 */
export async function duplicateNote(
  notes: OpenNotes,
  note: DocumentId,
  create: () => Promise<DocumentId>,
): Promise<DocumentId | undefined> {
  // `carry` opens the note without marking it as read.
  const from = await notes.carry(note, { despiteLock: true });
  try {
    if (from.readOnly.get()) return undefined;
    const copy = await create();
    const to = await notes.carry(copy);
    try {
      const parts = from.doc.getXmlFragment(from.fragment).toArray();
      const copies = parts.flatMap((part) => (part instanceof Y.XmlHook ? [] : [part.clone()]));
      to.doc.getXmlFragment(to.fragment).insert(0, copies);
      markInitialText(to.doc);
    } finally {
      await to.close();
    }
    return copy;
  } finally {
    await from.close();
  }
}
