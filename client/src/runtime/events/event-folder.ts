/** Chooses the folder that receives new events. */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { sha256 } from "@skein/shared/crypto/sha256.ts";
import { type DocumentId, idBytes, type SpaceTag } from "@skein/shared/id/id.ts";
import { eventFolderTitle } from "../../model/note/note-labels.ts";
import type { SpaceCatalog } from "../catalog/catalog.ts";

/**
 * The id of the listed folder, or of the one to create. Devices that are apart derive the same new
 * id, so the catalog merges their folders. The catalog must be current.
 */
export function eventFolderId(
  space: SpaceTag,
  catalog: SpaceCatalog,
  name: string = eventFolderTitle,
): DocumentId {
  const isCalendar = name !== eventFolderTitle;
  const tree = catalog.tree.get();
  const isUsable = (id: DocumentId): boolean => tree.isListed(id) && !tree.is("locked", id);
  const listed = tree.notes.find(
    ({ id, kind, title }) => kind === "folder" && title === eventFolderTitle && isUsable(id),
  );
  if (listed !== undefined && !isCalendar) return listed.id;
  const label = isCalendar ? `calendar ${name}` : "event-folder";
  // Skip the ids of earlier folders that were renamed, locked, archived, trashed or deleted.
  for (let count = 0; ; count++) {
    const hash = sha256(new TextEncoder().encode(`${space}\n${label}\n${count}`));
    const id = toHex(hash.subarray(0, idBytes.document)) as DocumentId;
    // A calendar keeps its folder when that is renamed.
    if (isCalendar && tree.get(id) !== undefined && isUsable(id)) return id;
    if (tree.get(id) === undefined && !catalog.deleted.get().has(id)) return id;
  }
}
