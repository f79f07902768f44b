/** Collects events with their titles and descriptions, and saves them as an ICS file. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Space } from "../../engine/space.ts";
import type { CalendarEvent } from "../../model/events/event.ts";
import { type CalendarEntry, writeCalendar } from "../../model/events/ics/write-calendar.ts";
import { digestOf } from "../../model/events/import-record.ts";
import { isAsImported } from "../../model/events/imported-twins.ts";
import { plainName } from "../../model/files/file-label.ts";
import { shownTitle } from "../../model/note/note-labels.ts";
import { clock } from "../../platform/clock.ts";
import type { NoteAudience } from "../../runtime/audiences/api.ts";
import { saveBlob } from "../files/save-blob.ts";

/**
 * Records in the user's settings that an imported event is exported with changes. Returns whether
 * that has happened before.
 */
function recordExport({ engine }: Space, event: CalendarEvent): boolean {
  if (event.uid === undefined || event.imported === undefined) return false;
  const key = `exported/${digestOf("uid", event.uid)}`;
  if (engine.settings.get()?.get(key) === "1") return true;
  // Neither a full disk nor a revoked device may prevent an export.
  if (!isAsImported(event)) engine.setSetting(key, "1").catch(() => {});
  return false;
}

export async function entriesOf(
  space: Space,
  events: Iterable<readonly [DocumentId, CalendarEvent]>,
): Promise<CalendarEntry[]> {
  const source = await space.events();
  const entries = [];
  for (const [note, event] of events) {
    const title = shownTitle(space.catalog.tree.get().get(note)?.title);
    const description = await source.description(note);
    entries.push({ note, title, event, description, wasRevised: recordExport(space, event) });
  }
  return entries;
}

/** All events of these audiences. Those that are not shared with a whole space are marked private. */
export async function agendaEntries(audiences: readonly NoteAudience[]): Promise<CalendarEntry[]> {
  const all: CalendarEntry[] = [];
  for (const { kind, space } of audiences) {
    const { eventsByNote, state } = await (await space.events()).read();
    // Untranslated: an error for developers.
    if (state === "failed") throw new Error("The notes could not be read.");
    for (const entry of await entriesOf(space, eventsByNote))
      all.push({ ...entry, isPrivate: kind !== "space" });
  }
  return all;
}

/** @param calendar the name of the whole calendar, unless the entries are only a part of one. */
export async function saveEntries(
  entries: readonly CalendarEntry[],
  fileName: string,
  calendar?: string,
): Promise<void> {
  const file = new Blob([writeCalendar(entries, clock.now(), calendar)], { type: "text/calendar" });
  saveBlob(file, `${plainName(fileName)}.ics`);
}
