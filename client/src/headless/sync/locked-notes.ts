/** `skein sync` treats a locked note as it treats all notes of a read-only member. */
import { lockHolder } from "@skein/shared/catalog/note-lock.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Space } from "../../engine/space.ts";
import { checkWritable } from "../../sdk/channels.ts";
import { SkeinError } from "../../sdk/errors.ts";

export const mayEdit = ({ core, catalog }: Space, note: DocumentId): boolean =>
  core.mayWrite && !catalog.tree.get().is("locked", note);

export function checkEditable(space: Space, note: DocumentId): void {
  checkWritable(space);
  const holder = lockHolder(space.catalog.tree.get(), note);
  if (holder === undefined) return;
  throw new SkeinError(
    "read-only",
    `"${holder.title}" is locked. Your change stays in this folder, and is synced once it is unlocked.`,
  );
}
