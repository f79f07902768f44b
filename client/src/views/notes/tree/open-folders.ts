/** Remembers in this browser which folders of the note list are expanded. */
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import type { Observable } from "../../../platform/observable.ts";
import { placeKeysOf } from "../../../platform/place-keys.ts";
import { RememberedIds } from "../../../ui/remembered-ids.ts";

const foldersBySpace = new Map<SpaceTag, RememberedIds>();

export function openFolders(space: SpaceTag): Observable<ReadonlySet<string>> {
  return foldersOf(space).ids;
}

export function setOpen(space: SpaceTag, folder: DocumentId, isOpen: boolean): void {
  foldersOf(space).set(folder, isOpen);
}

function foldersOf(space: SpaceTag): RememberedIds {
  const folders = foldersBySpace.get(space) ?? new RememberedIds(placeKeysOf(space).openFolders);
  foldersBySpace.set(space, folders);
  return folders;
}
