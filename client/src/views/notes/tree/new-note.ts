/** Creates a note, empty or from a template, and opens it with the caret in its title. */
import { useState } from "react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../../language/t.ts";
import { useSpace, useAppNavigation } from "../../common/app-context.ts";
import { showNotice } from "../../../ui/notices.tsx";
import { openFresh } from "../../common/fresh-note.ts";

export interface NewNote {
  readonly make: () => void;
  readonly makeIn: (folder: DocumentId | undefined) => void;
  readonly makeFrom: (template: DocumentId) => void;
  readonly busy: boolean;
}

export function useNewNote(): NewNote {
  const space = useSpace();
  const { go } = useAppNavigation();
  const [busy, setBusy] = useState(false);
  const makeIn = (folder: DocumentId | undefined) => {
    setBusy(true);
    space.catalog
      .createNote("", { parent: folder })
      .then((note) => {
        openFresh(go, space.tag, note);
      })
      .catch(() => showNotice(t("The note could not be created. Please try again.")))
      .finally(() => setBusy(false));
  };
  const makeFrom = (template: DocumentId) => {
    setBusy(true);
    space.notes
      .newFromTemplate(template)
      .then((note) => {
        if (note === undefined) {
          return showNotice(
            t("A newer version of Skein wrote this template. Update this app to use it."),
          );
        }
        return openFresh(go, space.tag, note);
      })
      .catch(() => showNotice(t("The note could not be created. Please try again.")))
      .finally(() => setBusy(false));
  };
  return { makeFrom, make: () => makeIn(undefined), makeIn, busy };
}
