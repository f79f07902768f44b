/** Finds the note that a link points to, and updates when that note changes. */
import { useMemo } from "react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { derived, sameValue } from "../../platform/observable.ts";
import { everyNote, linkTarget } from "../../runtime/audiences/api.ts";
import { spaceOfNotes } from "../../runtime/api/note-links.ts";
import { useObservable } from "../../ui/observable.ts";
import { useApp, useSpace } from "./app-context.ts";

export function useLinkTarget(note: DocumentId): ReturnType<typeof linkTarget> {
  const space = spaceOfNotes(useApp(), useSpace());
  return useObservable(
    useMemo(
      () => derived([everyNote(space)], () => linkTarget(space, note), sameValue),
      [space, note],
    ),
  );
}
