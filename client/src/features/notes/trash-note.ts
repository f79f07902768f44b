/** Moves a note or folder to the trash, says what that means for outside readers, and offers to undo it. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import type { Space } from "../../engine/space.ts";
import { attempt } from "../../ui/attempt.ts";
import { showNotice } from "../../ui/notices.tsx";
import { trashedMessage } from "./trashed-message.ts";

export async function trashAndAnnounce(
  space: Space,
  id: DocumentId,
  isTrashed: boolean,
): Promise<void> {
  if (!(await space.trashAndAnnounce(id, isTrashed)))
    showNotice(t("The change is saved, but those who are going could not be told."));
}

export const setTrashed = (space: Space, id: DocumentId, isTrashed: boolean): void =>
  attempt(
    trashAndAnnounce(space, id, isTrashed),
    t("The note could not be moved. Please try again."),
  );

export async function trashWithUndo(space: Space, id: DocumentId, name: string): Promise<void> {
  const tree = space.catalog.tree.get();
  const row = tree.get(id);
  setTrashed(space, id, true);
  // The space reports a failed read. Undo is offered either way.
  const links = space.guestLinks.get() ?? (await space.guestLinks.read().catch(() => []));
  const words =
    row?.kind === "folder"
      ? t("“{name}” and its contents are in the trash.", { name })
      : trashedMessage(
          t("“{name}”", { name }),
          space.catalog.notes.get().find((note) => note.id === id)?.published,
        );
  const endsLinks = links.some(({ note, state }) => state === "open" && tree.isWithin(note, id));
  showNotice(
    endsLinks
      ? `${words} ${t("Its guest links end unless you restore it within a minute.")}`
      : words,
    {
      label: t("Undo"),
      run: () => setTrashed(space, id, false),
    },
  );
}
