/** Changes a note's content without an editor, as an edit by this user. */
import type { Doc } from "yjs";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { OpenNotes } from "./open-notes.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { Content } from "../../model/content/content.ts";
import { LiveContent } from "../../model/content/live-content.ts";
import type { WriteOptions } from "../../model/content/write-content.ts";

export interface NoteToChange {
  readonly core: Pick<SpaceCore, "mayWrite">;
  readonly notes: Pick<OpenNotes, "carry">;
  readonly note: DocumentId;
}

export interface ChangeOptions extends WriteOptions {
  /** Runs right after a change, before any other edit can arrive. */
  readonly onChanged?: (doc: Doc) => void;
}

export type Changed =
  | { readonly kind: "changed"; readonly before: Content; readonly after: Content }
  | { readonly kind: "same" }
  /** The user is read-only, the note is locked, or a newer version of the app wrote it. */
  | { readonly kind: "refused" };

/**
 * Concurrent edits by others are preserved.
 * @param origin the origin of the Yjs transaction.
 */
export async function changeNote(
  { core, notes, note }: NoteToChange,
  origin: unknown,
  transform: (now: Content) => Content,
  options?: ChangeOptions,
): Promise<Changed> {
  if (!core.mayWrite) return { kind: "refused" };
  const open = await notes.carry(note);
  try {
    if (open.readOnly.get()) return { kind: "refused" };
    const live = new LiveContent(open.doc.getXmlFragment(open.fragment));
    const before = live.content;
    const after = transform(before);
    live.put(after, origin, options);
    const isSame = live.content === before;
    live.close();
    if (!isSame) options?.onChanged?.(open.doc);
    return isSame ? { kind: "same" } : { kind: "changed", before, after };
  } finally {
    await open.close();
  }
}
