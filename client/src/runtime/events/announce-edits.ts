/** Tells those who are going about changes that did not come from an event's form. Loads Yjs. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { type Content, plainText } from "../../model/content/content.ts";
import { isProperties } from "../../model/content/merge-properties.ts";
import type { CalendarEvent } from "../../model/events/event.ts";
import { readEvent } from "../../model/events/event-properties.ts";
import { dayOf } from "../../model/events/event-time.ts";
import { successorOf } from "../../model/events/moved-keys.ts";
import type { Space } from "../../engine/space.ts";
import { readTasks } from "../tasks/read-tasks.ts";
import { announceChange } from "./announce.ts";

const cancelled = (event: CalendarEvent): CalendarEvent => ({ ...event, isCancelled: true });

/** Unreadable properties could not record the cancellation that was announced for them. */
const untold = (event: CalendarEvent): CalendarEvent => ({
  ...event,
  invitations: event.invitations?.map((card) => ({ ...card, told: undefined })),
});

/** Call once the notes have entered or left the trash. Returns false if a reply was refused. */
export async function announceTrash(
  space: Space,
  notes: readonly DocumentId[],
  isTrashed: boolean,
): Promise<boolean> {
  let isTold = true;
  for (const note of notes) {
    const event = (await readTasks(space.core, note))?.[3];
    if (event?.invitations === undefined) continue;
    const [before, after] = isTrashed ? [event, cancelled(event)] : [cancelled(event), event];
    isTold = (await announceChange(space, note, { before, after })) && isTold;
  }
  return isTold;
}

/** Call after an edit of a note's properties, which may hold an event. False if a reply was refused. */
export async function announceProperties(
  space: Space,
  note: DocumentId,
  [oldYaml, newYaml]: readonly [before: string, after: string],
): Promise<boolean> {
  if (oldYaml === newYaml) return true;
  const [was, is] = [readEvent(oldYaml), readEvent(newYaml)];
  // Missing or unreadable properties take an event off the agenda, until they are corrected.
  const before = was ?? (is && untold(cancelled(is)));
  if (before?.invitations === undefined) return true;
  const after = is ?? cancelled(before);
  // Unlike the form, such an edit does not move the cards along with a series.
  const invitations = before.invitations.map((card) => ({
    ...card,
    keys: card.keys.map((key) => successorOf(after, key, before, dayOf(after.when.start))),
  }));
  return announceChange(space, note, { before, after: { ...after, invitations } });
}

const propertiesIn = (content: Content): string =>
  plainText(content.filter(isProperties).slice(0, 1));

/** Call after a program has changed a note's text. */
export async function announceEdit(
  space: Space,
  note: DocumentId,
  [before, after]: readonly [before: Content, after: Content],
): Promise<void> {
  // A new note may be a copy of an event's file.
  if (before.length > 0)
    await announceProperties(space, note, [propertiesIn(before), propertiesIn(after)]);
}
