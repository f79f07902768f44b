/** Deletes what concurrent ticks or calendar imports have left twice in a note. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { eventIn } from "../../model/events/event-content.ts";
import { repeatedLines } from "../../model/events/repeated-lines.ts";
import { removeConcurrentCopies } from "../../model/tasks/concurrent-copies.ts";
import type { OpenNotes } from "../notes/open-notes.ts";

export async function removeCopiesIn(notes: OpenNotes, note: DocumentId): Promise<void> {
  const { doc, fragment, readOnly, close } = await notes.carry(note);
  try {
    if (readOnly.get()) return;
    const content = doc.getXmlFragment(fragment);
    removeConcurrentCopies(content);
    const lines = eventIn(content)?.imported ? repeatedLines(content) : [];
    doc.transact(() => {
      for (const at of new Set(lines.toSorted((a, b) => b - a))) content.delete(at, 1);
    }, "calendar import");
  } finally {
    await close();
  }
}
