/** A second note with the text that one has now. Loaded when somebody wants one: Yjs comes with it. */
import * as Y from "yjs";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { markInitialText } from "@skein/shared/note/initial-text.ts";
import type { OpenNotes } from "./open-notes.ts";

/**
 * @param create makes the empty note.
 * Undefined if the note has parts that this version does not know: they would be missing.
 */
export async function duplicateNote(
  notes: OpenNotes,
  note: DocumentId,
  create: () => Promise<DocumentId>,
): Promise<DocumentId | undefined> {
  // Nobody has read it for that.
  const from = await notes.carry(note);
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
