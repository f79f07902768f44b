/** Finds the event that a card or a notice is about, in whichever audience has its note. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Space } from "../../engine/space.ts";
import { useShown } from "../../ui/observable.ts";
import { useApp, useSpace } from "../common/app-context.ts";
import { useEvent } from "../common/use-event.ts";
import { useLinkTarget } from "../common/use-link-target.ts";

interface LinkedEvent {
  readonly target: ReturnType<typeof useLinkTarget>;
  readonly note: DocumentId;
  /** Undefined unless the note is listed there. */
  readonly space: Space | undefined;
  readonly found: ReturnType<typeof useEvent>;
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
