/** Tells notes from programs' documents (`space.connect`), which are stored alike. Loads Yjs. */
import { UpdateCarrier } from "@skein/shared/crdt/engine/update-carrier.ts";
import { YjsDocument } from "@skein/shared/crdt/engine/yjs-document.ts";
import { NoteAuthors } from "@skein/shared/device/update-authors.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { OpenSpace } from "../app-core/open-space.ts";
import type { SpaceCore } from "../app-core/space-core.ts";

/** Also true for a deleted one. */
export async function isProgramDocument(core: SpaceCore, id: DocumentId): Promise<boolean> {
  const carrier = await carrierOf(core, id);
  return carrier !== undefined && (carrier.generation > 0 || carrier.read().length > 0);
}

async function carrierOf(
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

export async function hasProgramDocuments({ core, tree }: OpenSpace): Promise<boolean> {
  for (const { document } of await core.device.models.tails(core.tag)) {
    if (core.isCatalog(document) || tree.get().get(document) !== undefined) continue;
    // A deleted note is unlisted too, until it is erased.
    if ((await carrierOf(core, document))?.read().length) return true;
  }
  return false;
}
