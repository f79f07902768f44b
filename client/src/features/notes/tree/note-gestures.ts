/** Duplicates, archives or trashes a note or folder in the list. The first paint does not need this. */
import type { CatalogNote } from "@skein/shared/catalog/catalog-view.ts";
import { t, withoutIsolates } from "../../../language/t.ts";
import type { Space } from "../../../engine/space.ts";
import { trashWithUndo } from "../trash-note.ts";
import { attempt } from "../../../ui/attempt.ts";
import { showNotice } from "../../../ui/notices.tsx";
import { documentOf, type Place, placeOf } from "../../../model/places/place.ts";
import { shownTitle } from "../../../model/note/note-labels.ts";

export function noteGestures(
  space: Space,
  go: (place: Place) => void,
  { id, title }: CatalogNote,
): Readonly<Record<"duplicate" | "archive" | "trash", () => void>> {
  const name = shownTitle(title);
  const failed = t("The note could not be moved. Please try again.");
  const archive = (archived: boolean) => attempt(space.catalog.archiveNote(id, archived), failed);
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
      const read = documentOf(placeOf(location.hash.slice(1)));
      if (read !== undefined && space.catalog.tree.get().isWithin(read, id)) {
        go({ kind: "space", space: space.within ?? space.tag, list: "notes" });
      }
      void trashWithUndo(space, id, name);
    },
  };
}
