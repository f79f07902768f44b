/** Tells the carriers of connected documents (docs/protocol/documents.md) from notes. Loads Yjs. */
import type * as Y from "yjs";
import { YjsDocument } from "@skein/shared/crdt/engine/yjs-document.ts";
import { NoteAuthors } from "@skein/shared/device/update-authors.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

/** A note that has ever had content stays a note, whatever else a member writes into it. */
export const isCarrier = ({ share }: Y.Doc): boolean =>
  share.has("updates") && [...share].every(([name, root]) => name === "updates" || !root._start);

export async function isStoredCarrier(
  { device, tag }: SpaceCore,
  document: DocumentId,
): Promise<boolean> {
  const { snapshot, updates } = await device.models.document(tag, document);
  const state = new YjsDocument();
  try {
    if (snapshot !== undefined) state.load(snapshot.bytes);
    state.apply(new NoteAuthors(device.suite, document).authored(updates.slice(0, 1)));
    return isCarrier(state.doc);
  } finally {
    state.close();
  }
}
