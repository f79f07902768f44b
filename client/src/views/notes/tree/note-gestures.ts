/** Duplicates, archives or trashes a note or folder in the list. */
import type { CatalogNote } from "@skein/shared/catalog/catalog-view.ts";
import { removalBlocker } from "@skein/shared/catalog/note-lock.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t, withoutIsolates } from "../../../language/t.ts";
import type { Space } from "../../../engine/space.ts";
import type { AppNavigation } from "../../common/app-context.ts";
import { selectionIn } from "../selection/change-selection.ts";
import { trashWithUndo } from "../trash-note.ts";
import { attempt } from "../../../ui/attempt.ts";
import { showNotice } from "../../../ui/notices.tsx";
import { documentOf, placeOf } from "../../../model/places/place.ts";
import { shownTitle } from "../../../model/note/note-labels.ts";

export function noteGestures(
  space: Space,
  { go, show }: Pick<AppNavigation, "go" | "show">,
  { id, title, kind }: CatalogNote,
): Readonly<Record<"duplicate" | "archive" | "trash", () => void>> {
  const name = shownTitle(title);
  const failed = t("The note could not be moved. Please try again.");
  const archive = (archived: boolean) => attempt(space.catalog.archiveNote(id, archived), failed);
  const isBlocked = (): boolean => removalBlocker(space.catalog.tree.get(), id) !== undefined;
  return {
    duplicate() {
      const copied = space.notes
        .duplicate(id, withoutIsolates(t("{name} (copy)", { name })))
        .then((copy) => {
          if (copy !== undefined) return go({ kind: "note", space: space.tag, note: copy });
          return showNotice(
            t("A newer version of Skein wrote “{name}”. Update this app to duplicate it.", {
              name,
            }),
          );
        });
      attempt(copied, t("The note could not be duplicated. Please try again."));
    },
    archive() {
      archive(true);
      // The catalog refuses, and says why.
      if (isBlocked()) return;
      showNotice(
        space.kind.get() === "workspace"
          ? t("“{name}” was archived for everyone.", { name })
          : t("“{name}” was archived.", { name }),
        {
          label: t("Undo"),
          run: () => archive(false),
        },
      );
    },
    trash() {
      const selected = selectionIn(space.tag)?.notes;
      if (selected?.has(id) && selected.size > 1)
        return show({ kind: "trash notes", notes: [...selected], audience: space.tag });
      if (kind === "folder" && !isBlocked())
        return show({ kind: "trash notes", notes: [id], audience: space.tag });
      if (!isBlocked()) leaveNotes(space, go, [id]);
      void trashWithUndo(space, id);
    },
  };
}

/** Closes the open note if it is one of these, or inside one. */
export function leaveNotes(
  space: Space,
  go: AppNavigation["go"],
  notes: readonly DocumentId[],
): void {
  const read = documentOf(placeOf(location.hash.slice(1)));
  if (read !== undefined && notes.some((id) => space.catalog.tree.get().isWithin(read, id)))
    go({ kind: "space", space: space.within ?? space.tag, list: "notes" });
}
