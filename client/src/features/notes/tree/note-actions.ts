/** The actions on a note or folder in the list, for its menu and its keyboard shortcuts. */
import type { CatalogNote } from "@skein/shared/catalog/catalog-view.ts";
import { t, withoutIsolates } from "../../../language/t.ts";
import { trashWithUndo } from "../trash-note.ts";
import { useSpace, useAppNavigation } from "../../common/app-context.ts";
import { attempt } from "../../../ui/attempt.ts";
import { showNotice } from "../../../ui/notices.tsx";
import { documentOf, placeOf } from "../../../model/places/place.ts";
import { translatedTitle, shownTitle } from "../../../model/note/note-labels.ts";

export interface NoteActions {
  readonly name: string;
  /** Undefined leaves the title unchanged. */
  readonly rename: (title: string | undefined) => void;
  readonly duplicate: () => void;
  readonly archive: () => void;
  readonly trash: () => void;
}

export function useNoteActions({ id, title }: CatalogNote): NoteActions {
  const space = useSpace();
  const { go } = useAppNavigation();
  const name = shownTitle(title);
  const failed = t("The note could not be moved. Please try again.");
  const archive = (archived: boolean) => attempt(space.catalog.archiveNote(id, archived), failed);
  return {
    name,
    rename(to) {
      if (to === undefined || to === title || to === translatedTitle(title)) return;
      attempt(space.notes.rename(id, to), t("The note could not be renamed."));
    },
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
