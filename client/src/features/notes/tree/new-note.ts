/** Makes an empty note and opens it with the caret in its title. */
import { useState } from "react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { useSpace, useWays } from "../../common/app-context.ts";
import { tell } from "../../../ui/notices.tsx";

/** The note that was just made here: its title takes the caret once. */
let fresh: DocumentId | undefined;

export function takeFresh(note: DocumentId): boolean {
  if (fresh !== note) return false;
  fresh = undefined;
  return true;
}

export interface NewNote {
  readonly make: () => void;
  readonly makeIn: (folder: DocumentId | undefined) => void;
  readonly makeFrom: (template: DocumentId) => void;
  readonly busy: boolean;
}

export function useNewNote(): NewNote {
  const space = useSpace();
  const { go } = useWays();
  const [busy, setBusy] = useState(false);
  const makeIn = (folder: DocumentId | undefined) => {
    setBusy(true);
    space
      .createNote("", folder)
      .then((note) => {
        fresh = note;
        go({ kind: "note", space: space.tag, note });
      })
      .catch(() => tell("The note could not be created. Please try again."))
      .finally(() => setBusy(false));
  };
  const makeFrom = (template: DocumentId) => {
    setBusy(true);
    space
      .newFromTemplate(template)
      .then((note) => {
        if (note === undefined) {
          return tell("A newer version of Skein wrote this template. Update this app to use it.");
        }
        fresh = note;
        return go({ kind: "note", space: space.tag, note });
      })
      .catch(() => tell("The note could not be created. Please try again."))
      .finally(() => setBusy(false));
  };
  return { makeFrom, make: () => makeIn(undefined), makeIn, busy };
}
