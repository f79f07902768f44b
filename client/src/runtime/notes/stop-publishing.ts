import type { DocumentId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { SpaceCatalog } from "../catalog/catalog.ts";

/** Unpublishes the note, and queues its room to be emptied (audiences/stopped-rooms.ts). */
export async function stopPublishing(
  core: SpaceCore,
  catalog: SpaceCatalog,
  note: DocumentId,
): Promise<void> {
  const address = catalog.notes.get().find(({ id }) => id === note)?.published?.address;
  if (address !== undefined) {
    await core.changeRecord(({ stoppedRooms = [], ...record }) => ({
      ...record,
      stoppedRooms: [...stoppedRooms, { note, ...address }],
    }));
  }
  await catalog.unpublishNote(note);
}
