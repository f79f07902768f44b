/** The actions on a note or folder in the list, for its keyboard shortcuts. */
import type { CatalogNote } from "@skein/shared/catalog/catalog-view.ts";
import { t } from "../../../language/t.ts";
import { useSpace, useAppNavigation } from "../../common/app-context.ts";
import { attempt } from "../../../ui/attempt.ts";
import { translatedTitle, shownTitle } from "../../../model/note/note-labels.ts";
import { noteGestures } from "./note-gestures.ts";

export interface NoteActions {
  readonly name: string;
  /** Undefined leaves the title unchanged. */
  readonly rename: (title: string | undefined) => void;
  readonly trash: () => void;
}

export function useNoteActions(note: CatalogNote): NoteActions {
  const { id, title } = note;
  const space = useSpace();
  const navigation = useAppNavigation();
  const name = shownTitle(title);
  return {
    name,
    rename(to) {
      if (to === undefined || to === title || to === translatedTitle(title)) return;
      attempt(space.notes.rename(id, to), t("The note could not be renamed."));
    },
    trash: () => noteGestures(space, navigation, note).trash(),
  };
}
