/** Moves a note or folder to the trash, says what that means for outside readers, and offers to undo it. */
import { removalBlocker } from "@skein/shared/catalog/note-lock.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import type { Space } from "../../engine/space.ts";
import { shownTitle } from "../../model/note/note-labels.ts";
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

export async function trashWithUndo(space: Space, id: DocumentId): Promise<void> {
  const isBlocked = removalBlocker(space.catalog.tree.get(), id) !== undefined;
  setTrashed(space, id, true);
  // The catalog refuses, and says why.
  if (isBlocked) return;
  showNotice(await trashedText(space, [id]), {
    label: t("Undo"),
    run: () => setTrashed(space, id, false),
  });
}

export async function trashedText(space: Space, notes: readonly DocumentId[]): Promise<string> {
  const tree = space.catalog.tree.get();
  const isTrashed = (note: DocumentId): boolean => notes.some((id) => tree.isWithin(note, id));
  // The space reports a failed read. Undo is offered either way.
  const links = space.guestLinks.get() ?? (await space.guestLinks.read().catch(() => []));
  const only = notes.length === 1 ? notes[0] && tree.get(notes[0]) : undefined;
  const name = shownTitle(only?.title);
  const words =
    only === undefined
      ? t("{count, plural, one {# item is} other {# items are}} in the trash.", {
          count: notes.length,
        })
      : only.kind === "folder"
        ? t("“{name}” and its contents are in the trash.", { name })
        : trashedMessage(
            t("“{name}”", { name }),
            space.catalog.notes.get().find((note) => note.id === only.id)?.published,
          );
  if (!links.some(({ note, state }) => state === "open" && isTrashed(note))) return words;
  const ending =
    only === undefined
      ? t("Their guest links end unless you restore them within a minute.")
      : t("Its guest links end unless you restore it within a minute.");
  return `${words} ${ending}`;
}
