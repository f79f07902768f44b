/** Tells notes from programs' documents (`space.connect`), which are stored alike. Loads Yjs. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { carrierOf } from "../../engine/core/read-carrier.ts";

/** Also true for a deleted one. */
export async function isProgramDocument(core: SpaceCore, id: DocumentId): Promise<boolean> {
  const carrier = await carrierOf(core, id);
  return carrier !== undefined && (carrier.generation > 0 || carrier.read().length > 0);
}
