/** The commands that an event's card, its note and the agenda share. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import type { CalendarEvent, EventChange } from "../../model/events/event.ts";
import { Cell } from "../../platform/observable.ts";
import type { Space } from "../../engine/space.ts";
import { showNotice } from "../../ui/notices.tsx";

/** The occurrence that the user chose last, which its note then shows. */
export const wantedOccurrence = new Cell<{ note: DocumentId; key: string } | undefined>(undefined);

export const notSaved = t("That could not be saved on this device. Please try again.");
export const notPosted = t("The event could not be posted in that chat.");
export const notExported = t("The calendar file could not be created.");

/** Resolves with a sentence if nothing was saved. */
export async function saveChange(
  space: Space,
  note: DocumentId,
  change: EventChange,
): Promise<string | undefined> {
  switch (await (await space.events()).change(note, change)) {
    case "saved":
      return undefined;
    case "unannounced":
      showNotice(t("The change is saved, but those who are going could not be told."));
      return undefined;
    case "gone":
      return t("This event was just changed or deleted, so nothing was saved.");
    case "refused":
      return t("This note is locked, or read-only on this device.");
    case "overlaps":
      return t("Choose a day after the previous event of this series.");
  }
}

/** Like `saveChange`, outside a form. */
export const saveOrNotify = (...change: Parameters<typeof saveChange>): Promise<void> =>
  saveChange(...change)
    .catch(() => notSaved)
    .then((problem) => void (problem && showNotice(problem)));

/** Downloads events as an ICS file. */
export async function saveCalendar(
  space: Space,
  events: Iterable<readonly [DocumentId, CalendarEvent]>,
  name: string,
): Promise<void> {
  const { entriesOf, saveEntries } = await import("./calendar-export.ts");
  await saveEntries(await entriesOf(space, events), name);
}
