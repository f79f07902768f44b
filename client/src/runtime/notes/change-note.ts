/** Changes what a note says without an editor, as an edit of this person. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { OpenNotes } from "./open-notes.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { Content } from "../../model/content/content.ts";
import { LiveContent } from "../../model/content/live-content.ts";

export interface NoteToChange {
  readonly core: Pick<SpaceCore, "mayWrite">;
  readonly notes: Pick<OpenNotes, "carry">;
  readonly note: DocumentId;
}

export type Changed =
  | { readonly kind: "changed"; readonly before: Content; readonly after: Content }
  | { readonly kind: "same" }
  /** This person may only read, or a newer version of the app wrote the note. */
  | { readonly kind: "refused" };

/** What others write at the same time stays. @param origin of the transaction. */
export async function changeNote(
  { core, notes, note }: NoteToChange,
  origin: unknown,
  become: (now: Content) => Content,
): Promise<Changed> {
  if (!core.mayWrite) return { kind: "refused" };
  const open = await notes.carry(note);
  try {
    if (open.readOnly.get()) return { kind: "refused" };
    const live = new LiveContent(open.doc.getXmlFragment(open.fragment));
    const before = live.content;
    const after = become(before);
    live.put(after, origin);
    const isSame = live.content === before;
    live.close();
    return isSame ? { kind: "same" } : { kind: "changed", before, after };
  } finally {
    await open.close();
  }
}
