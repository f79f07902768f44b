/** Finds the event that a card or a notice is about, in whichever audience has its note. */
import { useCallback } from "react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { CalendarEvent } from "../../model/events/event.ts";
import type { Space } from "../../engine/space.ts";
import { useMaybeObservable, useShown } from "../../ui/observable.ts";
import { useOpen } from "../../ui/use-open.ts";
import { useApp, useSpace } from "../common/app-context.ts";
import { useLinkTarget } from "../common/use-link-target.ts";

interface LinkedEvent {
  readonly target: ReturnType<typeof useLinkTarget>;
  readonly note: DocumentId;
  /** Undefined unless the note is listed there. */
  readonly space: Space | undefined;
  readonly found: CalendarEvent | "reading" | "none" | "failed";
}

const leaveOpen = (): void => {};

function useEvent(space: Space | undefined, note: DocumentId): LinkedEvent["found"] {
  const watch = useCallback(async () => space && (await space.events()).watch(note), [space, note]);
  const opening = useOpen(watch, leaveOpen);
  const event = useMaybeObservable(opening.kind === "open" ? opening.value : undefined);
  if (opening.kind === "failed") return "failed";
  return space === undefined ? "none" : (event ?? "reading");
}

export function useLinkedEvent(linked: DocumentId): LinkedEvent {
  const [app, here, target] = [useApp(), useSpace(), useLinkTarget(linked)];
  const note = target?.row.id ?? linked;
  const space = target?.row.trashed === false ? app.space(target.space) : undefined;
  const isDeleted = useShown(here.catalog.deleted, (deleted) => deleted.has(note));
  // The list of notes can arrive after the chat. Only the note's own state says that it is gone.
  const isUnlisted = target === undefined && !isDeleted;
  return { target, note, space, found: useEvent(isUnlisted ? here : space, note) };
}
