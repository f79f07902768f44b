/** Reads the event in a note, and updates when it changes. */
import { useCallback } from "react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { CalendarEvent } from "../../model/events/event.ts";
import type { Space } from "../../engine/space.ts";
import { useMaybeObservable } from "../../ui/observable.ts";
import { useOpen } from "../../ui/use-open.ts";

const leaveOpen = (): void => {};

export function useEvent(
  space: Space | undefined,
  note: DocumentId,
): CalendarEvent | "reading" | "none" | "failed" {
  const watch = useCallback(async () => space && (await space.events()).watch(note), [space, note]);
  const opening = useOpen(watch, leaveOpen);
  const event = useMaybeObservable(opening.kind === "open" ? opening.value : undefined);
  if (opening.kind === "failed") return "failed";
  return space === undefined ? "none" : (event ?? "reading");
}
