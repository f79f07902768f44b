import { UpdateCarrier } from "@skein/shared/crdt/engine/update-carrier.ts";
import { YjsDocument } from "@skein/shared/crdt/engine/yjs-document.ts";
import { NoteAuthors } from "@skein/shared/device/update-authors.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "./space-core.ts";

/** Reads a program's document once, without writing. Undefined if it is corrupted. */
export async function carrierOf(
  { device, tag }: SpaceCore,
  id: DocumentId,
): Promise<UpdateCarrier | undefined> {
  const { snapshot, updates } = await device.models.document(tag, id);
  const stored = new YjsDocument();
  const carrier = new UpdateCarrier(stored.doc);
  if (snapshot !== undefined && !stored.load(snapshot.bytes)) return undefined;
  stored.apply(new NoteAuthors(device.suite, id).authored(updates));
  return carrier;
}
